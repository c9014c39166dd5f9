/**
 * Runs the actions in rotation `times` times after a warm-up. Returns each action's durations in
 * milliseconds.
 */
export const timeInterleaved = async (
  times: number,
  acts: readonly (() => unknown)[],
  warmUp = Math.ceil(times / 5),
): Promise<number[][]> => {
  const durations = acts.map((): number[] => []);
  for (let turn = -warmUp; turn < times; turn += 1) {
    for (const [at, act] of acts.entries()) {
      const begun = performance.now();
      await act();
      if (turn >= 0) durations[at]?.push(performance.now() - begun);
    }
  }
  return durations;
};

/** Runs an action `times` times after a warm-up. Returns the durations in milliseconds. */
export const timeRuns = async (times: number, act: () => unknown, warmUp = Math.ceil(times / 5)): Promise<number[]> =>
  (await timeInterleaved(times, [act], warmUp))[0] ?? [];
