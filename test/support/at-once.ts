import { StaleWrite, Unavailable } from "../../functions/platform/pure/errors.ts";
import { seeded } from "../../infra/local/faults/seeded.ts";
import { type Ports, through } from "./faulty.ts";

/** Lets a call happen when it is its turn. */
type Turn = (work: () => unknown) => Promise<unknown>;

/** How often an act is done again that was told that somebody else was faster, as its workflow or a person would. */
const tries = 4;

/**
 * Lets acts happen at once, their calls mixed in so many ways, each time from the same beginning. The answer is what
 * `look` found after each.
 */
export const atOnce = async <Of extends Ports, Subject, Found>(
  world: Of & { readonly keep: () => () => void },
  ways: number,
  prepare: () => Promise<Subject>,
  acts: readonly ((world: Of, subject: Subject) => Promise<unknown>)[],
  look: (subject: Subject) => Promise<Found>,
): Promise<Found[]> => {
  const subject = await prepare();
  const begin = world.keep();
  const found: Found[] = [];
  for (let way = 1; way <= ways; way += 1) {
    await inTurns(
      way,
      acts.map((act) => (turn) => {
        // Whatever calls back does so within its own turn, and would wait for itself.
        const own = through(world, (_name, work, values) =>
          values.some((value) => typeof value === "function")
            ? Promise.resolve(work())
            : turn(work),
        );
        return act(own, subject);
      }),
    );
    found.push(await look(subject));
    begin();
  }
  return found;
};

/** One call is let through at a time, whichever the seed says. */
const inTurns = async (seed: number, acts: readonly ((turn: Turn) => Promise<unknown>)[]) => {
  const random = seeded(seed);
  // The first numbers of neighbouring seeds are alike.
  for (let skipped = 0; skipped < 5; skipped += 1) random();
  const waiting: (() => Promise<unknown>)[] = [];
  const turn: Turn = (work) => {
    const { promise, resolve } = Promise.withResolvers<unknown>();
    waiting.push(async () => {
      const done = Promise.resolve().then(work);
      resolve(done);
      await done.catch(() => undefined);
    });
    return promise;
  };
  const done = async (act: (typeof acts)[number], left = tries): Promise<unknown> => {
    try {
      return await act(turn);
    } catch (error) {
      const isLate = error instanceof StaleWrite || error instanceof Unavailable;
      if (!isLate || left === 1) throw error;
      return done(act, left - 1);
    }
  };
  let ended = 0;
  const playing = Promise.allSettled(
    acts.map((act) =>
      done(act).finally(() => {
        ended += 1;
      }),
    ),
  );
  while (ended < acts.length) {
    // Whatever goes on without a call has come to its next one by then.
    await new Promise((idle) => setTimeout(idle, 0));
    const [next] = waiting.splice(Math.floor(random() * waiting.length), 1);
    await next?.();
  }
  for (const one of await playing) if (one.status === "rejected") throw one.reason;
};
