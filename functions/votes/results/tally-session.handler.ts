import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import { step } from "#functions/serving/step.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import { TallySessionInput, TallySessionOutput } from "#schemas/runtime/steps.ts";
import { addSeconds, secondsBetween } from "#schemas/values/dates.ts";
import { deadlineInWorkingHours } from "#schemas/values/working-days.ts";
import type { Session, SessionResult } from "#schemas/votes/session.ts";
import { extendForDowntime } from "../session/manage/extend-for-downtime.ts";
import { finalizeCancellation } from "../session/update-session.ts";
import { castWrittenOpinions } from "./cast-written-opinions.ts";
import { countRound } from "./count-round.ts";
import { extendForUnreachedVoters } from "./extend-for-unreached.ts";
import { mustCountWait } from "./postpone-count.ts";
import { findFinalTie } from "./results.rules.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.ballotKeys,
  providers.ballotEncryptor,
  providers.clock,
  providers.hasher,
  providers.mailRecords,
  providers.nominations,
  providers.operation,
  providers.random,
  providers.registry,
  providers.seating,
  providers.sessions,
];
type TallyDeps = DepsFrom<typeof dependencies>;

/** An extension wakes the workflow sooner. */
const postponementSeconds = 3600;

/**
 * Workflow step that counts a round. Idempotent: a retry returns the same outcome from the stored result. An extended
 * round stays open, and a cancelled one is never decrypted.
 */
export async function tallySession(
  deps: TallyDeps,
  { sessionId, round }: TallySessionInput,
): Promise<TallySessionOutput> {
  const session = await deps.sessions.find(sessionId);
  if (!session) throw new NotFound(`Session ${sessionId} was not found`);
  if (session.state === "cancelled") return { outcome: "final" };

  const isAlreadyCounted = session.results.some((result) => result.round === round);
  if (isAlreadyCounted) return toStepOutput(session, round, deps.clock.now());

  if (await mustCountWait(deps, session)) return { outcome: "extended", round, secondsToAnswer: postponementSeconds };

  const wasExtendedForDowntime = await extendForDowntime(deps, session);
  if (!wasExtendedForDowntime) await extendForUnreachedVoters(deps, session);

  // The box settles a race with a cancellation or an extension: it closes only if neither came first.
  const box = await deps.ballotBoxes.close(sessionId, round, deps.clock.now());
  if (box.state === "cancelled") {
    await finalizeCancellation(deps, session);
    return { outcome: "final" };
  }
  if (box.state === "open") {
    return { outcome: "extended", round, secondsToAnswer: secondsBetween(deps.clock.now(), box.closesAt) };
  }

  const counted = await countAndSave(deps, session, round);
  return toStepOutput(counted, round, deps.clock.now());
}

/** Casts the agreed written opinions, counts the closed box, and returns the session as saved with the result. */
async function countAndSave(deps: TallyDeps, session: Session, round: number): Promise<Session> {
  const key = session.keys.find((roundKey) => roundKey.round === round);
  if (!key) throw new IllegalMove(`Round ${round} of session ${session.id} has no ballot key`);

  const opinions = await castWrittenOpinions(deps, session, key);
  const result = await countRound(deps, session, round, opinions);
  return deps.sessions.save(withRoundResult(session, result, deps.clock.now()));
}

/** Returns the session with a round's result applied: moved to the next round, counted or tied. */
function withRoundResult({ taskToken: _taskToken, ...session }: Session, result: SessionResult, now: Instant): Session {
  const results = [...session.results, result];

  const needsSecondRound = result.candidates.some(({ outcome }) => outcome === "second-round");
  if (needsSecondRound) {
    const closesAt = deadlineInWorkingHours(addSeconds(now, session.secondsToAnswer));
    return { ...session, results, round: result.round + 1, closesAt };
  }

  // A round in which everyone has voted is counted before its scheduled closing time.
  const closedAt = session.closesAt < now ? session.closesAt : now;
  const isTied = findFinalTie({ ...session, results }) !== undefined;
  return { ...session, results, closesAt: closedAt, state: isTied ? "tied" : "counted" };
}

/** Returns the step output that tells the workflow how to continue after a count. */
function toStepOutput({ state, round, closesAt }: Session, countedRound: number, now: Instant): TallySessionOutput {
  if (round > countedRound) return { outcome: "second-round", round, secondsToAnswer: secondsBetween(now, closesAt) };
  if (state === "tied") return { outcome: "tied", secondsToAnswer: sessionRules.secondsForChair };
  return { outcome: "final" };
}

export const handler = step({
  name: "tally-session",
  input: TallySessionInput,
  output: TallySessionOutput,
  run: inject(dependencies, tallySession),
});
