import { findSignedPledge, findPledgeObstacles } from "#functions/campaigns/find-pledge.ts";
import { loadComparers } from "#functions/nominations/achievement-report/assisted-writing/load-office.ts";
import {
  digestPaperCopy,
  findLastDay,
} from "#functions/nominations/achievement-report/assisted-writing/paper-copy.rules.ts";
import { withHeadMailbox } from "#functions/nominations/achievement-report/head-confirmation/head-mailbox.ts";
import { listConfirmableFacts } from "#functions/nominations/achievement-report/writing.rules.ts";
import { loadReturnsElsewhere } from "#functions/nominations/documents/reuse/load-returned-papers.ts";
import { buildChecklist } from "#functions/nominations/dossier/checklist.rules.ts";
import { isEditable } from "#functions/nominations/dossier/editing.rules.ts";
import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { loadNomineeUnit } from "#functions/nominations/dossier/load-nominee-unit.ts";
import { extractAnsweredObjections } from "#functions/nominations/dossier/objections.rules.ts";
import { offersAward, unitObstacles } from "#functions/nominations/eligibility/eligibility.rules.ts";
import { extractConsultations } from "#functions/nominations/questions/offices.rules.ts";
import { extractQuestions } from "#functions/nominations/questions/questions.rules.ts";
import { loadScoringScale } from "#functions/nominations/scores/scoring-scale.ts";
import { getStageRoute } from "#functions/nominations/stages/routes.rules.ts";
import { judgeAttemptToSubmit } from "#functions/nominations/submit/list-submit-attempts.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { nameOffice } from "#functions/platform/pure/own-office.ts";
import type { PageContext, Viewer } from "#functions/platform/pure/page-context.ts";
import { findFreezeSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import { loadOtherDeciders } from "#functions/who-may-act/own-case.ts";
import type { AmendmentSummary } from "#schemas/decision.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isAppraisedOfficeDossier } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { type NominationStatus, buildProgressTrack } from "./status.rules.ts";
import {
  buildNominationTimeline,
  isHistory,
  type NominationTimelineEntry,
  type TimelineNames,
} from "./timeline/timeline.rules.ts";

type StatusDeps = Pick<
  Deps,
  "clock" | "decisions" | "hasher" | "mailRecords" | "nominations" | "peopleLists" | "registry"
>;
type Records = Awaited<ReturnType<typeof loadRecords>>;

/**
 * Loads a nomination's status by its id, with a timeline of every event and email. Throws `NotFound` unless the viewer
 * may read it.
 */
export async function loadNominationStatus(
  deps: StatusDeps,
  viewer: Viewer,
  id: string | undefined,
  language: Language,
): Promise<NominationStatus & { readonly timeline: readonly NominationTimelineEntry[] }> {
  const nomination = await loadReadableNomination(deps, viewer, id);
  const [status, mails] = await Promise.all([
    loadStatusOf(deps, viewer, nomination, { language }),
    loadPastMails(deps, nomination),
  ]);
  return {
    ...status,
    timeline: buildNominationTimeline(status.events, mails, status.names, language, status.showsGrounds),
  };
}

/** Leaves out scheduled reminders, which are stored long before they are sent. */
export async function loadPastMails(
  { clock, mailRecords }: Pick<Deps, "clock" | "mailRecords">,
  { id }: Nomination,
): Promise<MailRecord[]> {
  return (await mailRecords.listBySubject(id)).filter(({ at }) => at <= clock.now());
}

/** Loads the route, checklist, versions and history of a nomination that the viewer may read. */
export async function loadStatusOf(
  deps: StatusDeps,
  viewer: Viewer,
  stored: Nomination,
  { language, ownAlliance }: Pick<PageContext, "language" | "ownAlliance">,
): Promise<NominationStatus> {
  const nomination = await withHeadMailbox(deps, stored);
  const otherDeciders = findFreezeSeat(viewer) && (await loadOtherDeciders(deps, nomination, viewer));
  const showsGrounds = findFreezeSeat(viewer) !== undefined && !otherDeciders;

  const now = deps.clock.now();
  const records = await loadRecords(deps, nomination);
  const { season, owner, nomineeUnit, files, events, versions, amended } = records;
  const [eventNames, { scale, pledge, unpledged, comparers }, returnsElsewhere] = await Promise.all([
    loadEventNames(deps.registry)(events, []),
    loadRequirements(deps, nomination, records),
    isEditable(nomination) ? loadReturnsElsewhere(deps, nomination) : [],
  ]);
  const { hasMissedSeason, press } = await loadTimeliness(deps, nomination, records, now);

  const organisations = eventNames.organisations.map((one) => ({ ...one, name: nameOffice(one, { ownAlliance }) }));
  const names = { ...eventNames, organisations, award: nomination.award };
  const facts = listConfirmableFacts(nomination, files, deps.hasher);
  const stages = getStageRoute(nomination, season, owner);
  return {
    nomination,
    season,
    hasMissedSeason,
    press,
    owner,
    nomineeUnit,
    ownerEnded: isEditable(nomination) ? unitObstacles(owner, toLocalDate(now))[0] : undefined,
    pledge,
    unpledged,
    questions: extractQuestions(events),
    consulted: extractConsultations(events, now),
    objections: extractAnsweredObjections(events),
    trackSteps: buildProgressTrack(nomination, stages),
    checklist: buildChecklist({ nomination, files, submitted: versions[0], scale, returnsElsewhere }),
    files,
    facts,
    paperDigest: digestPaperCopy(deps.hasher, nomination, facts),
    comparers,
    versions,
    amended,
    showsGrounds,
    otherDeciders,
    frozenBy: names.people.find(({ id }) => id === nomination.frozen?.by)?.name ?? "",
    events,
    names,
    history: buildNominationTimeline(events.filter(isHistory), [], names, language, showsGrounds),
  };
}

/** Loads the records that the nomination itself refers to. Throws `NotFound` without its season or its unit. */
async function loadRecords(deps: StatusDeps, nomination: Nomination) {
  const { nominations, registry } = deps;
  const { id, seasonId, ownerId } = nomination;
  const [season, owner, files, events, versions, amended] = await Promise.all([
    registry.findSeason(seasonId),
    registry.findOrganisation(ownerId),
    nominations.listFiles(id),
    nominations.listEvents(id),
    loadRecentVersions(nominations, nomination),
    loadAmendments(deps, nomination),
  ]);

  if (!season || !owner)
    throw new NotFound(`Season ${seasonId} or organisation ${ownerId} of nomination ${id} was not found`);
  const nomineeUnit = await loadNomineeUnit(deps, nomination, owner);
  return { season, owner, nomineeUnit, files, events, versions, amended };
}

/** Loads what a submission depends on: the scoring scale, the unit's pledge, and who may compare a paper copy. */
async function loadRequirements(deps: StatusDeps, nomination: Nomination, { season, owner }: Records) {
  const { state, award } = nomination;
  const [scale, pledge, unpledged, comparers] = await Promise.all([
    isEditable(nomination) ? loadScoringScale(deps, nomination) : undefined,
    findSignedPledge(deps, season, owner),
    state === "draft" ? findPledgeObstacles(deps, { season, award, owner }) : [],
    isEditable(nomination) && isAppraisedOfficeDossier(nomination) ? loadComparers(deps, nomination) : undefined,
  ]);

  return { scale, pledge, unpledged, comparers };
}

/** A draft has not missed its season if its unit tried to submit it in time, alone or with its list. */
async function loadTimeliness(
  deps: StatusDeps,
  nomination: Nomination,
  { season, files, events }: Records,
  now: Instant,
): Promise<Pick<NominationStatus, "hasMissedSeason" | "press">> {
  const { id, state, award, listId } = nomination;
  const judged = isEditable(nomination) ? await judgeAttemptToSubmit(deps, nomination, { files, events }) : undefined;
  const attempt = judged?.status;

  const lastDay = findLastDay(season, award, nomination.writing !== undefined);
  const isSeasonClosed = state === "draft" && lastDay < toLocalDate(now);
  const isAwardDropped = state === "draft" && !offersAward(season, award);
  const wasInTime = attempt?.counts && toLocalDate(attempt.pressedAt) <= lastDay;

  return {
    hasMissedSeason: isAwardDropped || (isSeasonClosed && !wasInTime),
    press: attempt && {
      status: attempt,
      isSeasonClosed,
      submitUrl: judged.isOfList ? routes.peopleList(listId ?? "") : routes.nominationSubmit(id),
    },
  };
}

/** Loads the later decisions that amended this award, in order. */
async function loadAmendments(
  { decisions }: Pick<Deps, "decisions">,
  { id, state, decisionId }: Nomination,
): Promise<readonly AmendmentSummary[]> {
  const decision = state === "closed" && decisionId !== undefined ? await decisions.find(decisionId) : undefined;
  return (decision?.amendedBy ?? []).filter(({ nominationIds }) => nominationIds.includes(id));
}

export async function loadRecentVersions(
  { findDossier }: Pick<NominationStore, "findDossier">,
  { id, dossierVersion }: Nomination,
): Promise<DossierVersion[]> {
  const numbers = Array.from({ length: dossierVersion }, (_, index) => dossierVersion - index);
  const found = await Promise.all(numbers.map((number) => findDossier(id, number)));
  return found.filter((version) => version !== undefined);
}

/** Loads each person and organisation that the events refer to, once. */
export const loadEventNames =
  (registry: Pick<Registry, "findPeople" | "findOrganisations">) =>
  async (events: readonly NominationEvent[], alsoOrganisations: readonly string[]): Promise<TimelineNames> => {
    const personIds = new Set(events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : [])));
    const organisationIds = events.flatMap(({ actor, facts }) => [
      ...(actor.kind === "person" ? [actor.organisationId] : []),
      ...(facts.organisation === undefined ? [] : [facts.organisation]),
    ]);
    const [people, organisations] = await Promise.all([
      registry.findPeople([...personIds]),
      registry.findOrganisations([...organisationIds, ...alsoOrganisations]),
    ]);
    return { people, organisations };
  };
