import { Unavailable } from "../../functions/platform/pure/errors.ts";

/** What an act is given to work with. */
export type Ports = Readonly<Record<string, unknown>>;

/** Where a call of a port is to fail: the how-manieth, and on which side of its work. */
export type Fault = { readonly call: number; readonly side: "before" | "after" };

/** Calls that change nothing: an answer that is lost is then the same as a refusal. */
const questions = new Set([
  "all",
  "deputy",
  "events",
  "find",
  "findMany",
  "has",
  "holdersOf",
  "inStage",
  "opinions",
  "organisation",
  "organisations",
  "person",
  "sealed",
  "season",
  "seatsAt",
  "seatsOf",
  "stage",
  "tookPart",
]);

/** Clock, chance and digests are no calls of anything: nothing can come between. */
const pure = new Set(["clock", "digester", "publicUrl", "mode", "random", "ballotSealer"]);

/** The same ports, each call of which goes through `pass`. */
export const through = <Of extends Ports>(
  world: Of,
  pass: (name: string, work: () => unknown, values: readonly unknown[]) => Promise<unknown>,
): Of => {
  const passing =
    (name: string, work: (...values: unknown[]) => unknown) =>
    (...values: unknown[]): Promise<unknown> =>
      pass(name, () => work(...values), values);
  const wrapped = Object.entries(world).map(([name, port]) => {
    if (pure.has(name)) return [name, port];
    if (typeof port === "function") return [name, passing(name, port as () => unknown)];
    return [
      name,
      Object.fromEntries(
        Object.entries(port as Ports).map(([method, work]) => [
          method,
          passing(method, work as () => unknown),
        ]),
      ),
    ];
  });
  return Object.fromEntries(wrapped) as Of;
};

/**
 * The same ports, one call of which fails once: before it did its work, or after, when the answer is
 * lost. `struck` names that call, if there was one.
 */
export const faulty = <Of extends Ports>(world: Of, { call, side }: Fault) => {
  let calls = 0;
  let struck: string | undefined;
  const failing = through(world, async (name, work) => {
    calls += 1;
    const fails = calls === call;
    if (fails) struck = name;
    if (fails && side === "before") throw new Unavailable("injected before");
    const answer = await work();
    if (fails) throw new Unavailable("injected after");
    return answer;
  });
  return { world: failing, struck: () => struck };
};

/**
 * Runs a step with a fault at each of its calls in turn, each time from the same beginning, repeating it as
 * its workflow would.
 */
export const withEveryFault = async <Of extends Ports, Subject>(
  world: Of & { readonly keep: () => () => void },
  prepare: () => Promise<Subject>,
  run: (world: Of, subject: Subject) => Promise<unknown>,
  check: (subject: Subject, fault: Fault) => Promise<void>,
): Promise<number> => {
  const struck: string[] = [];
  const subject = await prepare();
  const begin = world.keep();
  const strike = async (fault: Fault) => {
    begin();
    const once = faulty(world, fault);
    try {
      await run(once.world, subject);
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      await run(world, subject);
    }
    if (once.struck() !== undefined) await check(subject, fault);
    return once.struck();
  };
  for (let call = 1; ; call += 1) {
    const name = await strike({ call, side: "before" });
    if (name === undefined) break;
    struck.push(name);
  }
  const lost = struck.flatMap((name, at) => (questions.has(name) ? [] : [at + 1]));
  for (const call of lost) await strike({ call, side: "after" });
  return struck.length + lost.length;
};
