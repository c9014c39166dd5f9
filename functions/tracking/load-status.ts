import { findSignedPledge, findPledgeObstacles } from "#functions/campaigns/find-pledge.ts";
import { loadComparers } from "#functions/nominations/achievement-report/assisted-writing/load-office.ts";
import {
  digestPaperCopy,
  findLastDay,
} from "#functions/nominations/achievement-report/assisted-writing/paper-copy.rules.ts";
import { listConfirmableFacts } from "#functions/nominations/achievement-report/writing.rules.ts";
import { buildChecklist } from "#functions/nominations/dossier/checklist.rules.ts";
import { isEditable } from "#functions/nominations/dossier/editing.rules.ts";
import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { extractAnsweredObjections } from "#functions/nominations/dossier/objections.rules.ts";
import { offersAward, unitObstacles } from "#functions/nominations/eligibility/eligibility.rules.ts";
import { extractConsultations } from "#functions/nominations/questions/offices.rules.ts";
import { extractQuestions } from "#functions/nominations/questions/questions.rules.ts";
import { loadScoringScale } from "#functions/nominations/scores/scoring-scale.ts";
import { getStageRoute } from "#functions/nominations/stages/routes.rules.ts";
import { withListSubmitAttempts } from "#functions/nominations/submit/list-submit-attempts.ts";
import { judgeDossierSubmitAttempt } from "#functions/nominations/submit/timely-attempt.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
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
import { type Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findRevisingOfficeSeat, isAppraisedOfficeDossier } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { workingDaysBetween } from "#schemas/values/working-days.ts";
import { type NominationStatus, buildProgressTrack } from "./status.rules.ts";
import {
  buildNominationTimeline,
  isHistory,
  type NominationTimelineEntry,
  type TimelineNames,
} from "./timeline/timeline.rules.ts";

type StatusDeps = Pick<Deps, "clock" | "decisions" | "hasher" | "mailRecords" | "nominations" | "registry">;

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
    loadStatusOf(deps, viewer, nomination, language),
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

/** Loads the holder, route, checklist, versions and history of a nomination that the viewer may read. */
export async function loadStatusOf(
  deps: StatusDeps,
  viewer: Viewer,
  nomination: Nomination,
  language: Language,
): Promise<NominationStatus> {
  const { nominations, registry, clock } = deps;
  const { id, seasonId, ownerId, award, state } = nomination;
  const holder = findRevisingOfficeSeat(nomination) ?? nomination.holder;
  const otherDeciders = findFreezeSeat(viewer) && (await loadOtherDeciders(deps, nomination, viewer));
  const showsGrounds = findFreezeSeat(viewer) !== undefined && !otherDeciders;
  const now = clock.now();
  const [season, owner, files, events, versions, holders, amended] = await Promise.all([
    registry.findSeason(seasonId),
    registry.findOrganisation(ownerId),
    nominations.listFiles(id),
    nominations.listEvents(id),
    loadRecentVersions(nominations, nomination),
    holder ? registry.listSeatHolders(holder, toLocalDate(now)) : [],
    loadAmendments(deps, nomination),
  ]);
  if (!season || !owner)
    throw new NotFound(`Season ${seasonId} or organisation ${ownerId} of nomination ${id} was not found`);
  const [names, scale, pledge, unpledged, comparers] = await Promise.all([
    loadEventNames(registry)(events, holder ? [holder.organisationId] : []),
    isEditable(nomination) ? loadScoringScale(deps, nomination) : undefined,
    findSignedPledge(deps, season, owner),
    state === "draft" ? findPledgeObstacles(deps, { season, award, owner }) : [],
    isEditable(nomination) && isAppraisedOfficeDossier(nomination) ? loadComparers(deps, nomination) : undefined,
  ]);
  const [pressed = nomination] = await withListSubmitAttempts(deps, [nomination]);
  const press = isEditable(nomination)
    ? judgeDossierSubmitAttempt(deps.hasher, pressed, { files, events }, now)
    : undefined;
  const lastDay = findLastDay(season, award, nomination.writing !== undefined);
  const isSeasonClosed = state === "draft" && lastDay < toLocalDate(now);
  const isUnderAppraisal = state !== "returned" && nomination.route[nomination.current]?.name === "province-review";
  const recusedId = isUnderAppraisal && nomination.writing?.personId;
  const facts = listConfirmableFacts(nomination, files, deps.hasher);
  return {
    nomination,
    season,
    hasMissedSeason:
      (state === "draft" && !offersAward(season, award)) ||
      (isSeasonClosed && !(press?.counts && toLocalDate(press.pressedAt) <= lastDay)),
    press: press && {
      status: press,
      isSeasonClosed,
      submitUrl: pressed === nomination ? routes.nominationSubmit(id) : routes.peopleList(nomination.listId ?? ""),
    },
    owner,
    ownerEnded: isEditable(nomination) ? unitObstacles(owner, toLocalDate(now))[0] : undefined,
    pledge,
    unpledged,
    questions: extractQuestions(events),
    consulted: extractConsultations(events, now),
    objections: extractAnsweredObjections(events),
    holder: holder && {
      organisationName: names.organisations.find((entry) => entry.id === holder.organisationId)?.name ?? "",
      person: holders.find(({ person }) => person.id !== recusedId)?.person.name,
      daysLeft: nomination.due === undefined ? undefined : workingDaysBetween(now, nomination.due),
    },
    trackSteps: buildProgressTrack(
      nomination,
      getStageRoute(nomination, season, owner).map(({ name }) => name),
    ),
    checklist: buildChecklist({ nomination, files, submitted: versions[0], scale }),
    files,
    facts,
    paperDigest: digestPaperCopy(deps.hasher, nomination, facts),
    comparers,
    versions,
    amended,
    showsGrounds,
    otherDeciders,
    frozenBy: names.people.find((entry) => entry.id === nomination.frozen?.by)?.name ?? "",
    holders: holders.map(({ person }) => person),
    events,
    names: { ...names, award },
    history: buildNominationTimeline(events.filter(isHistory), [], { ...names, award }, language, showsGrounds),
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
      ...(facts["organisation"] === undefined ? [] : [facts["organisation"]]),
    ]);
    const [people, organisations] = await Promise.all([
      registry.findPeople([...personIds]),
      registry.findOrganisations([...organisationIds, ...alsoOrganisations]),
    ]);
    return { people, organisations };
  };
