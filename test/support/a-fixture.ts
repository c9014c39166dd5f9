import type { World } from "../../functions/ports/deps.ts";

/** What a test gives of the world; of a part, only what the act under test should touch. */
export type Given = {
  readonly [Part in keyof World]?: World[Part] extends Callable
    ? World[Part]
    : Partial<World[Part]>;
};
type Callable = (...given: never[]) => unknown;

/** A world of these parts alone: touching anything else fails the test, and says what was missing. */
export const aWorld = (given: Given): World =>
  guarded(
    "world",
    Object.fromEntries(
      Object.entries(given).map(([name, part]) => [
        name,
        typeof part === "object" ? guarded(`world.${name}`, part) : part,
      ]),
    ),
  ) as World;

const guarded = (name: string, parts: object): object =>
  new Proxy(parts, {
    get: (all, asked) => {
      // Awaiting a thing asks whether it is a promise; symbols are asked for by whoever prints it.
      if (typeof asked === "symbol" || asked === "then" || asked in all) {
        return Reflect.get(all, asked) as unknown;
      }
      throw new Error(`the test's ${name} has no ${asked}`);
    },
  });
