import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Session, SessionResult } from "../../../schemas/session.ts";
import { TallySessionInput, TallySessionOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { after, secondsBetween } from "../../../schemas/values/dates.ts";
import { IllegalMove, NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";
import { endCancelled } from "../alter-session.ts";
import { lastTie } from "../results.rules.ts";
import { countRound } from "./count-round.ts";
import { putOpinionsIn } from "./put-opinions-in.ts";
import { waitForUnreached } from "./wait-for-unreached.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.ballotKeys,
  providers.ballotSealer,
  providers.clock,
  providers.digester,
  providers.mailRecords,
  providers.nominations,
  providers.random,
  providers.seating,
  providers.sessions,
];

/**
 * Counts a round once. A repeat finds the stored result and answers as the first time; a round whose
 * closing was moved goes on, and one that was cancelled is never opened.
 */
export const tallySession =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ sessionId, round }: TallySessionInput): Promise<TallySessionOutput> => {
    const session = await world.sessions.find(sessionId);
    if (!session) throw new NotFound(sessionId);
    if (session.state === "cancelled") return { outcome: "final" };
    if (session.results.some((result) => result.round === round)) {
      return next(session, round, world.clock.now());
    }
    await waitForUnreached(world)(session);
    const box = await world.ballotBoxes.close(sessionId, round, world.clock.now());
    if (box.state === "cancelled") {
      await endCancelled(world)(session);
      return { outcome: "final" };
    }
    if (box.state === "open") {
      const secondsToAnswer = secondsBetween(world.clock.now(), box.closesAt);
      return { outcome: "extended", round, secondsToAnswer };
    }
    const key = session.keys.find((one) => one.round === round);
    if (!key) throw new IllegalMove("the round has no key");
    const opinions = await putOpinionsIn(world)(session, key);
    const result = await countRound(world)(session, round, opinions);
    const saved = await world.sessions.save(counted(session, result, world.clock.now()));
    return next(saved, round, world.clock.now());
  };

/** A session after a round was counted: before the next one, over, or tied. */
const counted = (
  { taskToken: _taskToken, ...session }: Session,
  result: SessionResult,
  now: Instant,
): Session => {
  const results = [...session.results, result];
  if (result.candidates.some(({ outcome }) => outcome === "second-round")) {
    const closesAt = after(now, session.secondsToAnswer);
    return { ...session, results, round: result.round + 1, closesAt };
  }
  return {
    ...session,
    results,
    // A round in which everybody has voted is counted before the time that was set.
    closesAt: session.closesAt < now ? session.closesAt : now,
    state: lastTie({ ...session, results }) === undefined ? "counted" : "tied",
  };
};

/** What the workflow does after a counted round. */
const next = (
  { state, round, closesAt }: Session,
  countedRound: number,
  now: Instant,
): TallySessionOutput => {
  if (round > countedRound) {
    return { outcome: "second-round", round, secondsToAnswer: secondsBetween(now, closesAt) };
  }
  return state === "tied"
    ? { outcome: "tied", secondsToAnswer: sessionRules.secondsForChair }
    : { outcome: "final" };
};

export const handler = step({
  name: "tally-session",
  input: TallySessionInput,
  output: TallySessionOutput,
  run: inject(dependencies, tallySession),
});
