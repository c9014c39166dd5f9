import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { buildMissingPledgeInvitations, listPledgeInvitees } from "#functions/campaigns/pledge-invitations.ts";
import { followConfirmerSeats } from "#functions/decisions/external/signing-steps.ts";
import { isUnsigned } from "#functions/decisions/external/signing.rules.ts";
import { hasBlockedAwardee } from "#functions/decisions/record/listed-nominations.ts";
import { loadOpenReplacements } from "#functions/decisions/replace/load-replacements.ts";
import { alignSignatureDeadline } from "#functions/decisions/sign/align-signature-deadline.ts";
import { confirmationWork } from "#functions/nominations/achievement-report/head-confirmation/confirmation-work.rules.ts";
import { withHeadMailbox } from "#functions/nominations/achievement-report/head-confirmation/head-mailbox.ts";
import { loadIndexedNominations } from "#functions/nominations/dossier/season-nominations.ts";
import { isAwardHeld } from "#functions/nominations/eligibility/is-award-held.ts";
import { withListSubmitAttempts } from "#functions/nominations/submit/list-submit-attempts.ts";
import { findLateSubmitEnd } from "#functions/nominations/submit/submit-work.rules.ts";
import { groupObjections } from "#functions/objections/answer/objection-work.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { completeUnitJoin } from "#functions/registry/join/complete-unit-join.ts";
import { loadJoinRecord } from "#functions/registry/join/join-approval.ts";
import { markFreeFlags } from "#functions/votes/session/early/free-flags.ts";
import { listNoticeRecipients } from "#functions/votes/session/notice-recipients.rules.ts";
import { findPlacesLeft } from "#functions/votes/session/open/places-left.ts";
import { listWork } from "#functions/work/kinds.rules.ts";
import type { Nomination, NominationSummary } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { countDueReminders, deadlineFacts } from "#schemas/rules/deadline.rules.ts";
import { endOfIntake } from "#schemas/rules/intake.rules.ts";
import { addSeconds, endOfDay, toLocalDate } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { isWorkingHour, workingDaysBetween } from "#schemas/values/working-days.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import type { SweepSteps } from "../sweep-steps.ts";
import { loadDraftProgress } from "./draft-mails.ts";
import { type Findings, followUp } from "./follow-up.ts";
import type { ReminderDeps } from "./reminder-round.ts";
import { sendNewMails } from "./send-new-mails.ts";

/** The sweep's steps that list records and follow up their work. Each returns the number of emails. */
export const workSources = [
  ["Remind of join requests", followUpJoinRequests],
  ["Remind of pledges", followUpPledges],
  ["Remind of votes", followUpVotes],
  ["Remind of earlier awards", followUpEarlierAwards],
  ["Remind of drafts", followUpDrafts],
  ["Remind of signatures", followUpSignatures],
  ["Remind of objections", followUpObjections],
] as const;

type SourceRun = Omit<SweepSteps, "attempt"> & { readonly findings: Findings };

/** Also completes the requests that were answered. */
async function followUpJoinRequests(deps: ReminderDeps, { findings, attemptEach }: SourceRun) {
  const units = await deps.registry.listOpenJoinRequests();
  const sent = await attemptEach("Follow up join request", units, async (unit) => {
    if (unit.joining && !unit.joining.answer) {
      const record = await loadJoinRecord(deps, unit);
      return followUp(deps, findings, { type: "join", id: unit.id, record });
    }
    await completeUnitJoin(deps, unit);
    return 0;
  });
  return sum(sent);
}

/** Only the alliances of the year's clusters are invited and reminded. */
async function followUpPledges(deps: ReminderDeps, { findings, attemptEach }: SourceRun) {
  const today = toLocalDate(deps.clock.now());
  const years = (await deps.registry.listCampaignYears()).filter(({ until }) => today <= until);
  const perYear = await attemptEach("Follow up pledges", years, async (year) => {
    const invitees = await listPledgeInvitees(deps, year);
    const records = invitees.map(({ unit, role: seat }) => ({
      type: "pledge" as const,
      id: unit.id,
      record: { year, seat, pledge: undefined },
    }));
    const reminded = await attemptEach("Remind of pledge", records, (one) => followUp(deps, findings, one));
    // After the reminders, which carry a link too.
    const missing = await buildMissingPledgeInvitations(deps, year, invitees);
    return sum(reminded) + (await sendNewMails(deps, missing));
  });
  return sum(perYear);
}

/** The sweep has no access to the ballot boxes, so neither its emails nor its log can show who voted. */
async function followUpVotes(deps: ReminderDeps, { findings, attemptEach }: SourceRun) {
  const now = deps.clock.now();
  const closing = (await deps.sessions.listUnfinished()).filter((session) =>
    listWork("session", { session, voters: [] }, now).some(({ deadline }) =>
      deadline?.reminders?.some((at) => at <= now),
    ),
  );
  const sent = await attemptEach("Remind voters", closing, async ({ id }) => {
    const session = await deps.sessions.find(id);
    if (!session) return 0;
    const voters = listNoticeRecipients(session).members.map(({ personId }) => ({ personId }));
    const roundStartedAt = session.results.at(-1)?.countedAt ?? session.opensAt;
    return followUp(deps, findings, {
      type: "session",
      id,
      record: { session, voters, roundStartedAt },
    });
  });
  return sum(sent);
}

async function followUpEarlierAwards(deps: ReminderDeps, { findings, attemptEach }: SourceRun) {
  const entries = await deps.earlierAwards.listByState("waiting");
  const sent = await attemptEach("Remind of earlier award", entries, async (entry) => {
    const unit = await deps.registry.findOrganisation(entry.organisationId);
    if (!unit) return 0;
    await deps.earlierAwards.followProvince(entry);
    const record = {
      entry,
      unit,
      allianceId: (await findResponsibleAlliance(deps, unit))?.allianceId,
    };
    return followUp(deps, findings, {
      type: "earlierAward",
      id: entry.id,
      unitId: unit.id,
      record,
    });
  });
  return sum(sent);
}

async function followUpSignatures(deps: ReminderDeps, { findings, attemptEach }: SourceRun) {
  const waiting = (await deps.decisions.listUnfinished()).filter(isUnsigned);
  const sent = await attemptEach("Remind of signature", waiting, async ({ id }) => {
    const decision = await alignSignatureDeadline(deps, id);
    if (!decision) return 0;
    await followConfirmerSeats(deps, decision);
    const isBlocked = await hasBlockedAwardee(deps, decision);
    return followUp(deps, findings, { type: "decision", id, record: { decision, isBlocked } });
  });
  const open = (await loadOpenReplacements(deps)).map((record) => ({ id: record.decision.id, record }));
  const reminded = await attemptEach("Remind of replacement", open, (one) =>
    followUp(deps, findings, { type: "replacement", ...one }),
  );
  return sum([...sent, ...reminded]);
}

async function followUpObjections(deps: ReminderDeps, { findings, attemptEach }: SourceRun) {
  const open = groupObjections(await deps.nominations.listOpenObjections());
  const records = open.map((objections) => ({ id: objections[0].nominationId, objections }));
  const sent = await attemptEach("Remind of objection", records, async ({ id, objections }) => {
    const nomination = await deps.nominations.find(id);
    const season = nomination && (await deps.registry.findSeason(nomination.seasonId));
    return followUp(deps, findings, { type: "objection", id, record: { objections, nomination, season } });
  });
  return sum(sent);
}

/** Working days after the end of a season's intake in which its drafts are still read, to allow for an outage. */
const followUpWorkingDays = 3;
/** No season that closes further from today than this is reminded of. */
const endingWindowSeconds = 90 * 86_400;
const draftPageSize = 200;
/** Keeps a season's list of missed drafts small, since every page of the desk reads it. */
const maxMissedDrafts = 30;

/** Drafts are read only around the end of their season. Those that were finished but missed it are stored. */
async function followUpDrafts(deps: ReminderDeps, run: SourceRun): Promise<number> {
  const now = deps.clock.now();
  if (!isWorkingHour(now)) return 0;

  let sent = 0;
  for (const season of await loadEndingSeasons(deps, now)) sent += await followUpSeasonDrafts(deps, run, season, now);
  return sent;
}

async function loadEndingSeasons({ registry }: ReminderDeps, now: Instant): Promise<Season[]> {
  const firstDay = toLocalDate(addSeconds(now, -endingWindowSeconds));
  const lastDay = toLocalDate(addSeconds(now, endingWindowSeconds));
  const seasons = await Promise.all([registry.listSeasons(), registry.listProvincialSeasonsClosing(firstDay, lastDay)]);
  return seasons.flat().filter((season) => isEnding(season, now));
}

async function followUpSeasonDrafts(
  deps: ReminderDeps,
  { findings, attemptEach, isOutOfTime }: SourceRun,
  season: Season,
  now: Instant,
): Promise<number> {
  const due = endOfDay(season.closes);
  const missedIds: string[] = [];
  const followUpDraft = async (nomination: Nomination, listed: readonly NominationSummary[] | undefined) => {
    if (nomination.state !== "draft") return 0;
    const owner = await deps.registry.findOrganisation(nomination.ownerId);
    if (await isAwardHeld(deps, { nomination, season, owner })) return 0;

    // Its page says that no place is left, and the reminders resume if one is added.
    if ((await findPlacesLeft(deps, nomination))?.isFull) return 0;

    const hasMissed = due < now && findLateSubmitEnd(nomination, season, now) === undefined;
    const wasFinished = hasMissed && (await loadDraftProgress(deps, nomination, listed)) !== "incomplete";
    if (wasFinished) missedIds.push(nomination.id);
    return followUpDossier(deps, findings, { nomination, season, owner, wasFinished });
  };

  let sent = 0;
  let cursor: string | undefined;
  do {
    const { drafts, next } = await loadDraftPage(deps, season, cursor);
    const byOwner = due < now ? await loadNominationsOfListOwners(deps, season, drafts) : undefined;
    const counts = await attemptEach("Remind of draft", drafts, (one) => followUpDraft(one, byOwner?.get(one.ownerId)));
    sent += sum(counts);
    cursor = next;
  } while (cursor !== undefined && !isOutOfTime());

  const nominationIds = missedIds.toSorted().slice(0, maxMissedDrafts);
  const isNational = season.allianceId === undefined;
  if (isNational && missedIds.length > 0)
    await deps.stalls.saveMissedDrafts({ seasonId: season.id, due, nominationIds });
  return sent;
}

async function loadDraftPage(deps: ReminderDeps, season: Season, cursor: string | undefined) {
  const { items, next } = await deps.nominations.listByStage(season.id, "draft", { limit: draftPageSize, cursor });
  const found = await deps.nominations.findMany(items.map(({ id }) => id));
  return { drafts: await withListSubmitAttempts(deps, found), next };
}

/** Each row of a people list is checked against all its unit's nominations, which are too many to read for each row. */
async function loadNominationsOfListOwners(
  deps: ReminderDeps,
  season: Season,
  drafts: readonly Nomination[],
): Promise<ReadonlyMap<string, readonly NominationSummary[]>> {
  const ownerIds = new Set(drafts.filter(({ listId }) => listId !== undefined).map(({ ownerId }) => ownerId));
  const loadEntry = async (ownerId: string) => [ownerId, await loadIndexedNominations(deps, season, ownerId)] as const;
  return new Map(await mapInBatches([...ownerIds], loadEntry));
}

function isEnding(season: Season, now: Instant): boolean {
  const due = endOfDay(season.closes);
  // Counting working days is slow across years.
  if (Math.abs(Date.parse(due) - Date.parse(now)) > endingWindowSeconds * 1000) return false;
  const hasBegun = (["head", "officer"] as const).some(
    (party) => countDueReminders(deadlineFacts({ party, since: "", due }, now), now) > 0,
  );
  return hasBegun && workingDaysBetween(endOfDay(endOfIntake(season)), now) <= followUpWorkingDays;
}

/** Only the history says since when a head has been asked. */
export async function followUpDossier(deps: ReminderDeps, findings: Findings, dossier: DossierRecord): Promise<number> {
  const { id } = dossier.nomination;
  const now = deps.clock.now();
  const asksHead = isWorkingHour(now) && confirmationWork(dossier, now).length > 0;
  const [nomination, events] = asksHead
    ? await Promise.all([withHeadMailbox(deps, dossier.nomination), deps.nominations.listEvents(id)])
    : [dossier.nomination];
  const [marked] = await markFreeFlags(deps, [dossier]);
  return followUp(deps, findings, { type: "dossier", id, record: { ...marked, nomination, events } });
}
