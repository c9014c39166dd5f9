import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { log } from "#functions/platform/logger.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { recordMetric, reportFailure } from "#functions/platform/report-failure.ts";
import { step } from "#functions/serving/step.ts";
import { notifyDeputiesOfWithdrawals } from "#functions/votes/results/record-withdrawals.ts";
import {
  cutOffOutages,
  listLostPeriods,
  listOutages,
  recordReachability,
  sumOutageSeconds,
} from "#functions/votes/session/manage/downtime.rules.ts";
import { extendForDowntime } from "#functions/votes/session/manage/extend-for-downtime.ts";
import { wakeSession } from "#functions/votes/session/manage/wake-session.ts";
import { isRepeatOf } from "#functions/votes/session/meeting/repeat.rules.ts";
import { countWarnedExtensions, findSilence, isTimeToWarn, silenceOf } from "#functions/votes/turnout/silence.rules.ts";
import { loadOrganisers, warnOfSilence } from "#functions/votes/turnout/warn-of-silence.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { type Outage, type SilentVote, WatchOperationInput, WatchOperationOutput } from "#schemas/runtime/operation.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { recordLostWork } from "./lost-work/record-lost-work.ts";
import { watchCertificate } from "./watch-certificate.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.certificateExpiry,
  providers.clock,
  providers.executions,
  providers.lastCheck,
  providers.lostWork,
  providers.mailer,
  providers.mailRecords,
  providers.operation,
  providers.probeVotingKeys,
  providers.publicUrl,
  providers.registry,
  providers.seating,
  providers.sessions,
];

type WatchDeps = DepsFrom<typeof dependencies>;

/** How long the desk's page names a vote that closed without a ballot. */
const closedNoticeSeconds = 7 * 86_400;

/** Allows for the clocks of two concurrent checks. */
const maxSkewSeconds = 60;

/**
 * Looks for failures that raise no error: time in which voting was impossible, votes that nobody answers, and emails
 * that stay unsent. Also notes what a restore lost, and declares a restored copy live. Idempotent.
 */
export async function watchOperation(deps: WatchDeps, input: WatchOperationInput): Promise<WatchOperationOutput> {
  // The embedded host restores both tables together and reports that itself.
  const previous = input.outages ? undefined : await deps.lastCheck.load().catch(reportLastCheckFailure);
  const backupAt = readReportedBackupTime(input, deps.clock.now()) ?? (await findRolledBackCheck(deps, previous));
  if (backupAt !== undefined) await recordLostWork(deps, backupAt);

  const open = (await deps.sessions.listUnfinished()).filter(({ state }) => state === "open");
  const isVotingPossible = await probeVoting(deps, open[0]);
  const wasUnreachable = open.length > 0 && (await deps.operation.load()).unreachableSince !== undefined;
  const recorded = await recordCheck(deps, input, previous, isVotingPossible);
  const { isHeld, silentVotes: known } = recorded;

  // Voters get one email, when the outage is over. Only a copy's first check extends, for the time since its backup.
  const isUnreachable = input.lineDownSince !== undefined || (isHeld && wasUnreachable);
  const extended = isVotingPossible && !isUnreachable ? await mapInBatches(open, ({ id }) => extend(deps, id)) : [];
  await mapInBatches(open, ({ id }) => notifyDeputies(deps, id));
  const silentVotes = await findSilentVotes(deps, open, known);
  if (open.length + known.length > 0) await deps.operation.update((status) => ({ ...status, silentVotes }));

  const result = {
    sending: isHeld ? "held" : "live",
    isVotingPossible,
    hasOpenVote: open.length > 0,
    extendedVotes: extended.filter(Boolean).length,
    silentVotes: countAlarmingVotes(silentVotes, deps.clock.now()),
    oldestUnsentMailSeconds: await measureOldestUnsentMail(deps, input.outages ? recorded.outages : []),
  } as const;
  recordMetric("OldestUnsentMailAge", result.oldestUnsentMailSeconds);
  recordMetric("SilentVotes", result.silentVotes);
  recordMetric("VotingOutages", isVotingPossible ? result.extendedVotes : 1);
  recordMetric("SendingHeld", Number(isHeld));

  const certificateExpiresAt = await watchCertificate(deps, recorded.certificateExpiresAt).catch((error: unknown) => {
    reportFailure(error, { metric: "FollowUpFailures", operation: "Check certificate" });
    return recorded.certificateExpiresAt;
  });
  return { ...result, certificateExpiresAt };
}

function readReportedBackupTime({ lost, outages }: WatchOperationInput, now: Instant): Instant | undefined {
  if (lost === undefined) return undefined;
  const backupAt = new Date(lost).toISOString();
  if (backupAt <= now) return backupAt;

  // The embedded host must start even if its clock was ahead at the backup.
  if (outages) return now;
  throw new InvalidInput(`"lost" is in the future: ${lost}. Give the backup's time with its offset, such as +07:00`);
}

/** A restored work table's last check dates its backup to within a few minutes, without the operator's word. */
async function findRolledBackCheck(deps: WatchDeps, previous: Instant | undefined): Promise<Instant | undefined> {
  if (previous === undefined) return undefined;
  const { checkedAt } = await deps.operation.load();
  return isRolledBack(checkedAt, previous) ? checkedAt : undefined;
}

/** Counts the open votes that nobody answers, and those that were found closed without ballots in the last day. */
function countAlarmingVotes(votes: readonly SilentVote[], now: Instant): number {
  const yesterday = addSeconds(now, -86_400);
  return votes.filter((vote) => (vote.closed ? vote.since > yesterday : silenceOf(vote) === "open")).length;
}

/** Returns whether the services that a ballot needs respond. Without an open vote none is asked. */
async function probeVoting(
  { ballotBoxes, probeVotingKeys }: WatchDeps,
  vote: { readonly id: Id; readonly round: number } | undefined,
): Promise<boolean> {
  try {
    if (vote) await Promise.all([ballotBoxes.find(vote.id, vote.round), probeVotingKeys()]);
    return true;
  } catch (error) {
    log("error", "Voting is impossible", { metric: "VotingOutages" }, error);
    return false;
  }
}

/** Records the check. A work table that lacks the previous check was restored, so it is held. */
async function recordCheck(
  { clock, lastCheck, operation }: WatchDeps,
  { sending, outages: reported, lineDownSince }: WatchOperationInput,
  previous: Instant | undefined,
  isVotingPossible: boolean,
) {
  const recorded = await operation.update((status) => {
    const now = clock.now();
    const checkedAt = isVotingPossible ? now : status.checkedAt;
    const wasHeld = status.isHeld || isRolledBack(status.checkedAt, previous);
    const isHeld = sending === undefined ? wasHeld : sending === "held";
    return {
      ...status,
      ...recordReachability(status, isHeld ? now : lineDownSince, now),
      isHeld,
      liveSince: sending === "live" && wasHeld ? now : status.liveSince,
      checkedAt: reported ? undefined : checkedAt,
      outages: cutOffOutages(reported ? [...status.outages, ...reported] : listOutages(status, now), now),
    };
  });
  if (recorded.checkedAt !== undefined) await lastCheck.save(recorded.checkedAt).catch(reportLastCheckFailure);
  return recorded;
}

const isRolledBack = (stored: Instant | undefined, previous: Instant | undefined): boolean =>
  stored !== undefined && previous !== undefined && addSeconds(stored, maxSkewSeconds) < previous;

/** The check continues, because it must record an outage of the ballot table. */
function reportLastCheckFailure(error: unknown): undefined {
  reportFailure(error, { metric: "FollowUpFailures", operation: "Check for a restored table" });
}

/** Extends a vote for downtime, and wakes its workflow so that it tells the voters. */
async function extend(deps: WatchDeps, id: Id): Promise<boolean> {
  try {
    if (listLostPeriods(await deps.operation.load(), deps.clock.now()).length === 0) return false;
    const session = await deps.sessions.find(id);
    const extended = session && (await extendForDowntime(deps, session));
    if (!extended) return false;
    log("warn", "Vote extended for downtime", { recordId: id, metric: "VotingOutages" });
    await wakeSession(deps, extended);
    return true;
  } catch (error) {
    // The sweep wakes the workflow, and the count makes up for a missing extension.
    reportFailure(error, { metric: "FollowUpFailures", operation: "Extend vote", recordId: id });
    return false;
  }
}

const notifyDeputies = (deps: WatchDeps, id: Id): Promise<void> =>
  notifyDeputiesOfWithdrawals(deps, id).catch((error: unknown) => {
    reportFailure(error, { metric: "FollowUpFailures", operation: "Tell deputies of a withdrawal", recordId: id });
  });

/** Checks the open votes and those that were silent before, and warns of each silence once. */
async function findSilentVotes(
  deps: WatchDeps,
  open: readonly SessionSummary[],
  known: readonly SilentVote[],
): Promise<SilentVote[]> {
  const now = deps.clock.now();
  const ids = new Set([...known.map(({ sessionId }) => sessionId), ...open.map(({ id }) => id)]);
  const checked = await mapInBatches([...ids], async (id) => {
    const before = known.find(({ sessionId }) => sessionId === id);
    try {
      return (await isBeingRepeated(deps, id, open)) ? [] : await checkVote(deps, id, before, now);
    } catch (error) {
      reportFailure(error, { metric: "FollowUpFailures", operation: "Check vote", recordId: id });
      return before ? [before] : [];
    }
  });
  return checked.flat();
}

/** The warning after a vote without ballots asks for another vote, so it ends with that. */
async function isBeingRepeated({ sessions }: WatchDeps, id: Id, open: readonly SessionSummary[]): Promise<boolean> {
  if (open.length === 0 || open.some((vote) => vote.id === id)) return false;

  const ended = await sessions.findHead(id);
  return ended !== undefined && open.some((vote) => isRepeatOf(ended, vote, ended.listedIds ?? []));
}

/** Returns the vote if it is silent, and warns its organisers unless `before` shows that they know. */
async function checkVote(deps: WatchDeps, id: Id, before: SilentVote | undefined, now: Instant): Promise<SilentVote[]> {
  if (before?.closed) return addSeconds(before.since, closedNoticeSeconds) > now ? [before] : [];

  // The lists are most of a session's size, and this runs every few minutes for each open vote.
  const head = await deps.sessions.findHead(id);
  if (head?.state === "open" && !isTimeToWarn(head, now)) return [];

  const session = await deps.sessions.find(id);
  const box = session && (await deps.ballotBoxes.find(id, session.round));
  const silence = session && findSilence(session, box, now);
  if (!silence) return [];

  const { title, closesAt } = session;
  const body = session.body === "council" ? {} : { bodyName: session.bodyName };
  const atRiskUntil = silence === "at-risk" ? closesAt : undefined;
  const organisers = await loadOrganisers(deps, session);
  const isWarned = before && countWarnedExtensions(session, before.since) === countWarnedExtensions(session, now);
  if (isWarned && silenceOf(before) === silence)
    return [{ ...before, ...organisers, ...body, closesAt, ...(atRiskUntil && { atRiskUntil }) }];

  await warnOfSilence(deps, session, organisers, silence);
  const vote = { sessionId: id, title, ...body, since: now, closed: silence === "closed", closesAt, ...organisers };
  if (atRiskUntil !== undefined) return [{ ...vote, atRiskUntil }];

  log("warn", "Almost nobody has voted", { recordId: id, metric: "SilentVotes" });
  return [vote];
}

/** Leaves out the time for which a server was off, or each morning's start would report its queue as failing mail. */
async function measureOldestUnsentMail(
  { clock, mailRecords }: WatchDeps,
  hostOutages: readonly Outage[],
): Promise<number> {
  const dueAt = await mailRecords.findOldestUnsentTime();
  if (dueAt === undefined) return 0;

  const now = clock.now();
  const ageSeconds = (Date.parse(now) - Date.parse(dueAt)) / 1000 - sumOutageSeconds(hostOutages, dueAt, now);
  return Math.max(0, Math.floor(ageSeconds));
}

export const handler = step({
  name: "watch-operation",
  input: WatchOperationInput,
  output: WatchOperationOutput,
  run: inject(dependencies, watchOperation),
});
