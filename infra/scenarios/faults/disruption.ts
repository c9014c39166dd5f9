import * as z from "zod";
import type { DisruptedHost } from "./disrupted-host.ts";

/** What a disruption gets when it is played. */
export type DisruptionContext = {
  readonly disrupted: DisruptedHost;
  readonly seconds: number;
  /** Plays the scene that an `around` disruption encloses. */
  readonly playScene: () => Promise<void>;
};

/** One kind of disruption, such as a paused database or a flood of sign-in requests. */
export type DisruptionKind = {
  readonly service: string;
  readonly what: string;
  /** Relative to its scene. An `around` disruption has the scene to itself; `last` follows the season. */
  readonly timing: "before" | "during" | "around" | "last";
  /** Whether it can be played at a scene, given as its Vietnam time. By default, at any. */
  readonly fitsScene?: (at: string) => boolean;
  /** Turns a random number in [0, 1) into its duration in virtual seconds. */
  readonly duration?: (random: number) => number;
  /** Runs before the season begins. */
  readonly prepare?: (disrupted: DisruptedHost) => Promise<void>;
  /** Acts until the host is to be killed. `play` then runs in the next process. Only for the timing `before`. */
  readonly untilKill?: (disrupted: DisruptedHost) => Promise<void>;
  /** Returns the alarms and pages that named the disruption. Throws if the product mishandled it. */
  readonly play: (context: DisruptionContext) => Promise<readonly string[]>;
};

/** Returns the name by which a kind is printed and selected, such as `dynamodb-paused`. */
export const kindName = ({ service, what }: Pick<DisruptionKind, "service" | "what">): string => `${service}-${what}`;

/** A disruption in a season's plan. A `during` disruption starts after that many service requests. */
export const PlannedDisruption = z.object({
  id: z.number(),
  kind: z.string(),
  scene: z.string(),
  seconds: z.number(),
  afterRequests: z.number(),
});
export type PlannedDisruption = z.infer<typeof PlannedDisruption>;

/** A line that the season's process prints for its parent. */
export const SeasonMessage = z.discriminatedUnion("event", [
  z.object({
    event: z.literal("played"),
    id: z.number(),
    namedBy: z.array(z.string()),
    problem: z.string().optional(),
  }),
  z.object({ event: z.literal("kill"), id: z.number() }),
  z.object({ event: z.literal("finished") }),
]);
export type SeasonMessage = z.infer<typeof SeasonMessage>;

/** Throws `problem` unless the product behaved as expected. */
export function ensure(isAsExpected: boolean, problem: string): void {
  if (!isAsExpected) throw new Error(problem);
}
