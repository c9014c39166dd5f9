import { parseWorkerCounts } from "#functions/nominations/achievement-report/reported-figures.rules.ts";
import { loadConcerns } from "#functions/nominations/concerns/load-concerns.ts";
import type { NomineeConcerns } from "#functions/nominations/concerns/roster.page.tsx";
import { loadAwaitingScore } from "#functions/nominations/scores/correction/load-correction.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { Cluster, Organisation, Season } from "#schemas/registry/registry.ts";
import { listConcerns } from "#schemas/rules/concerns.rules.ts";
import { competitorIn, overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { nameNominee } from "#schemas/rules/registry/nominee-name.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import { findEarlierCancellations } from "../session/cancellation.rules.ts";
import { loadEarlyVote } from "../session/early/load-early-vote.ts";
import { loadEarlierProposals } from "../session/open/earlier-proposals.ts";
import { findNomineeExclusion, type IneligibleNomination, listIneligible } from "../session/open/eligibility.rules.ts";
import { remainingBlocPlaces } from "../session/places.rules.ts";
import { type WaitingListWithHistory, loadWaitingListWithHistory } from "../session/session-nominations.ts";
import { findBallotObstacle } from "./ballot-obstacle.rules.ts";
import type { MeetingObstacle } from "./bloc-meeting.messages.ts";
import type { MeetingChoices } from "./bloc-meeting.rules.ts";
import { loadBallotOnlyIds } from "./cancelled-ballots.ts";
import type { ConferenceChoices } from "./conference-form.rules.ts";

export type BlocInSeason = { readonly season: Season; readonly bloc: Cluster };

/** Loads a bloc and a province's season, or a cluster and a national one. The caller checks the viewer's seat. */
export async function loadBlocInSeason(
  { registry }: Pick<Deps, "registry">,
  seasonId: string,
  clusterId: string,
): Promise<BlocInSeason> {
  const season = await registry.findSeason(seasonId);
  const bloc = season && (await registry.findCluster(clusterId, season.year));
  if (!season || !bloc || (bloc.allianceId === undefined) !== (season.allianceId === undefined))
    throw new NotFound("The requested bloc or its season was not found");
  return { season, bloc };
}

/** What a meeting's result is entered against, with the history that its confirmation checks. */
export type MeetingContext = MeetingChoices &
  Pick<BlocMeeting, "cancelledBefore"> &
  Pick<WaitingListWithHistory, "clusterYear" | "meetings" | "openings"> & {
    /** Set if a cancelled ballot on one of the nominees must be repeated, so that a meeting cannot decide. */
    readonly ballotObstacle: MeetingObstacle | undefined;
    /** The nominations whose corrected score the meeting must wait for. Read after `openings`, which a later one raises. */
    readonly awaitingScore: readonly ListedNomination[];
    readonly memberUnits: readonly Organisation[];
    readonly listed: readonly ListedNomination[];
    readonly ineligible: readonly IneligibleNomination[];
  };

export async function loadMeetingChoices(
  deps: Pick<Deps, "clock" | "nominations" | "registry" | "sessions" | "submissions">,
  { season, bloc }: BlocInSeason,
): Promise<MeetingContext> {
  const now = deps.clock.now();
  const today = toLocalDate(now);
  const [waiting, units] = await Promise.all([
    loadWaitingListWithHistory(deps, season, { kind: "cluster", cluster: bloc }),
    deps.registry.findOrganisations(bloc.members),
  ]);

  const members = units.filter((unit) => isStillMember(unit, bloc, waiting, today)).toSorted(compareByName);
  const { listed, ineligible } = splitByEligibility(waiting, now);
  const nominees = await loadNominees(deps, bloc, listed);

  const places = remainingBlocPlaces(season, waiting.ofYear);
  const hasContest = places.flags + places.merits > 0 && listed.length > 0;
  const listedIds = listed.map(({ id }) => id);
  const early = hasContest ? await loadEarlyVote(deps, { season, cluster: bloc, listedIds, waiting }) : undefined;

  const conference = isCluster(bloc)
    ? {
        season,
        clusterId: bloc.id,
        alliances: members,
        regulations: await deps.registry.listRegulations(),
        ofYear: waiting.ofYear,
        freePlaces: places.flags,
        standings: listed.map(toStanding),
      }
    : undefined;
  const earlierProposals = await loadEarlierProposals(deps, waiting);
  const ballotOnlyIds = await loadBallotOnlyIds(deps, bloc, waiting);
  const ballotOnly = listed.filter(({ id }) => ballotOnlyIds.includes(id));

  return {
    season,
    early,
    members: members.length,
    memberUnits: members,
    conference,
    listed,
    ineligible,
    awaitingScore: await loadAwaitingScore(deps, waiting.nominations),
    ballotObstacle: findBallotObstacle(ballotOnly, conference, today),
    ...findEarlierCancellations(waiting.earlier, new Set(listedIds)),
    proposals: { waiting: listed, earlier: earlierProposals },
    nominees,
    places: isCluster(bloc) ? { ...places, merits: 0 } : places,
    today,
    meetings: waiting.meetings,
    openings: waiting.openings,
    clusterYear: waiting.clusterYear,
  };
}

/** A bloc belongs to a province's alliance, and a national cluster to none. */
function isCluster({ allianceId }: Cluster): boolean {
  return allianceId === undefined;
}

/**
 * As on a ballot, a unit that has merged or was dissolved is no longer a member. One that submitted before its last day
 * counts until it has a result, or no member might be left.
 */
function isStillMember(unit: Organisation, bloc: Cluster, waiting: WaitingListWithHistory, today: LocalDate): boolean {
  return isInForce(unit, today) || waiting.nominations.some((one) => competitorIn(bloc, one) === unit.id);
}

/** A ballot has further reasons to exclude a nominee. They depend on the meeting's day and voters, not yet entered. */
function splitByEligibility(
  waiting: WaitingListWithHistory,
  now: Instant,
): Pick<MeetingContext, "ineligible" | "listed"> {
  const day = toLocalDate(now);
  const ineligible = listIneligible(waiting, (one) =>
    findNomineeExclusion({ concerns: listConcerns(one, { now }), published: one.published, day }),
  );
  const listed = waiting.nominations.filter((one) => !ineligible.some(({ nomination }) => nomination === one));
  return { listed, ineligible };
}

/** Loads the entries of the meeting's list, under the nominees' present names and sorted by them. */
async function loadNominees(
  { registry }: Pick<Deps, "registry">,
  bloc: Cluster,
  listed: readonly ListedNomination[],
): Promise<MeetingChoices["nominees"]> {
  const units = await registry.findOrganisations(listed.map(({ nominee }) => nominee.organisationId));

  const entries = listed.map(({ id, visit, nominee, award, allianceId }): MeetingChoices["nominees"][number] => {
    const unit = units.find((one) => one.id === nominee.organisationId);
    const entry = { nominationId: id, visit, name: nameNominee(nominee, unit).name, award };
    if (!isCluster(bloc)) return entry;

    const placeKind = bloc.members.includes(nominee.organisationId) ? "alliance" : "cooperative";
    return { ...entry, allianceId, placeKind };
  });
  return entries.toSorted(compareByName);
}

function toStanding({ id, appraisedScore, report }: ListedNomination): ConferenceChoices["standings"][number] {
  return { nominationId: id, appraisedScore, workers: parseWorkerCounts(report?.figures ?? {}) };
}

function compareByName(a: { readonly name: string }, b: { readonly name: string }): number {
  return compareUnitNames(a.name, b.name);
}

export async function loadNomineeConcerns(
  deps: Pick<Deps, "clock" | "registry">,
  nominations: readonly ListedNomination[],
): Promise<NomineeConcerns[]> {
  const concerns = await loadConcerns(deps, nominations);
  return nominations
    .map(({ id, nominee }) => ({ name: nominee.name, concerns: concerns.get(id) ?? [] }))
    .toSorted(compareByName);
}

/**
 * Whether these nominees wait in the very stages that the meeting will answer. A resubmitted dossier is listed before
 * its stage opens, and a result for its answered revision would be lost.
 */
export async function areVotesOpen(
  { nominations }: Pick<Deps, "nominations">,
  { entries }: BlocMeeting,
  nominees: readonly Nomination[],
): Promise<boolean> {
  const stages = await nominations.findCurrentStages(nominees);
  return nominees.every(({ id }) => {
    const stage = stages.find(({ nominationId }) => nominationId === id);
    const entry = entries.find(({ nominationId }) => nominationId === id);
    return stage !== undefined && !stage.answer && stage.visit === entry?.visit;
  });
}

/** Whether anybody could confirm what these people wrote. */
export async function hasConfirmer(
  deps: Pick<Deps, "clock" | "registry">,
  bloc: Cluster,
  authorIds: readonly string[],
): Promise<boolean> {
  const authors = await deps.registry.findPeople(authorIds);
  const found = await findSecondPersons(deps, overseerSeat(bloc), authors, {
    barredUnitIds: bloc.members,
  });
  return found !== undefined;
}

export const noConfirmerIn = ({ allianceId }: Cluster): MeetingObstacle =>
  allianceId === undefined ? "noDesk" : "alone";
