/**
 * Removes steps for as long as the run still fails in the same way, in ever smaller chunks (delta
 * debugging). `replay` returns the steps up to the failure, or undefined if there is none. A replay
 * is slow, so it starts from the first of the `guesses` that fails.
 */
export async function shrink<Step>(
  failing: readonly Step[],
  replay: (steps: readonly Step[]) => Promise<readonly Step[] | undefined>,
  { guesses, hasTime }: { guesses: readonly ((step: Step) => boolean)[]; hasTime: () => boolean },
): Promise<readonly Step[]> {
  let best = failing;
  const attempt = async (keeps: (step: Step, index: number) => boolean) => {
    // The last step shows the failure.
    const candidate = best.filter((step, index) => index === best.length - 1 || keeps(step, index));
    const shorter = candidate.length < best.length && hasTime() ? await replay(candidate) : undefined;
    best = shorter ?? best;
    return shorter !== undefined;
  };
  for (const keeps of guesses) if (await attempt(keeps)) break;
  for (let size = Math.ceil(best.length / 2); hasTime(); size = Math.ceil(size / 2)) {
    const lengthBefore = best.length;
    // From the end, because a later step more often needs an earlier one than the other way round.
    for (let end = best.length - 1; end > 0; end = Math.min(end - size, best.length - 1))
      await attempt((_, index) => index < end - size || index >= end);
    if (size === 1 && best.length === lengthBefore) break;
  }
  return best;
}
