import { parseWorkerCounts } from "#functions/nominations/achievement-report/reported-figures.rules.ts";
import { loadConcerns } from "#functions/nominations/concerns/load-concerns.ts";
import { sumScoreColumn } from "#functions/nominations/scores/scores.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation, PersonRole, Season } from "#schemas/registry/registry.ts";
import { listConcerns } from "#schemas/rules/concerns.rules.ts";
import { nameNominee } from "#schemas/rules/registry/nominee-name.rules.ts";
import { findRecusals } from "#schemas/rules/votes/current-voters.rules.ts";
import { regulationAppliesTo } from "#schemas/rules/votes/regulation-scope.rules.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import { compareNominees } from "#schemas/values/name-order.ts";
import type { Candidate, Session, Voter } from "#schemas/votes/session.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { resolveVoteRule, resolveSessionRules } from "../applicable-rule.rules.ts";
import type { SessionBody } from "../session-body.rules.ts";
import type { WaitingList } from "../session-nominations.ts";
import { loadBlocVoters } from "./bloc-voters.ts";
import { findIneligibilityReason, type IneligibleNomination, listIneligible } from "./eligibility.rules.ts";
import { loadRecusedPeople } from "./recused-people.ts";

/** The nominations that a new session may and may not vote on, with its electorate and rules. */
export type SessionEligibility = {
  readonly eligible: readonly Candidate[];
  readonly ineligible: readonly IneligibleNomination[];
  /** The members of the body, with their recusals among the waiting nominations. */
  readonly electorate: readonly Voter[];
  /** The names of a bloc's units that have no officer of their own to vote. */
  readonly unrepresented: readonly string[];
  /** The manually entered regulations that apply to the body on that day. */
  readonly regulations: readonly VoteRegulation[];
  /** The voting rule of each award among the eligible nominations. */
  readonly rules: NonNullable<Session["rules"]>;
};

/**
 * The session's day and the selected nomination ids. Unit names and concerns are loaded only for selected nominations.
 * Until some are selected, recusals consider only the members' offices, not their seats as officers of units.
 */
type EligibilityOptions = { readonly day: LocalDate; readonly selectedIds: readonly string[] };

/** Checks which waiting nominations a session on a given day may vote on, and builds its electorate and rules. */
export async function checkSessionEligibility(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  season: Season,
  body: SessionBody,
  { nominations, elsewhere }: WaitingList,
  { day, selectedIds }: EligibilityOptions,
): Promise<SessionEligibility> {
  const { allianceId } = season;
  const bloc =
    body.kind === "cluster" && allianceId !== undefined ? await loadBlocVoters(deps, body.cluster, day) : undefined;
  const [offices, entered] = await Promise.all([
    allianceId === undefined ? deps.registry.listNonOfficerSeats(day) : [],
    allianceId === undefined ? deps.registry.listRegulations() : [],
  ]);

  // Until nominations are selected, the members' other seats are not read.
  const onlyOffices = bloc || selectedIds.length > 0 ? undefined : offices;
  const [candidates, members] = await Promise.all([
    buildCandidates(deps, body, nominations, selectedIds),
    loadMembersWithUnits(deps, bloc?.seats ?? selectMembers(body, offices), day, onlyOffices),
  ]);
  const electorate = members.map(({ units, ...member }) => ({
    ...member,
    recusedFrom: findRecusals(member, units, candidates, season),
  }));

  const votingBody = {
    allianceId,
    body: body.kind,
    clusterId: body.kind === "cluster" ? body.cluster.id : undefined,
  };
  const regulations = entered.filter((item) => regulationAppliesTo(item, votingBody) && item.from <= day);
  const ineligible = listIneligible({ nominations, elsewhere }, (nomination) =>
    findIneligibilityReason({
      candidate: { nominationId: nomination.id },
      concerns: listConcerns(nomination, { now: deps.clock.now() }),
      published: nomination.published,
      electorate,
      rule: resolveVoteRule(votingBody, nomination.award, day, regulations),
      day,
    }),
  );

  const ineligibleIds = new Set(ineligible.map(({ nomination }) => nomination.id));
  const eligible = candidates.filter(({ nominationId }) => !ineligibleIds.has(nominationId)).toSorted(compareNominees);
  return {
    eligible,
    ineligible,
    electorate,
    unrepresented: bloc?.unrepresented ?? [],
    regulations,
    rules: resolveSessionRules(votingBody, eligible, day, regulations),
  };
}

/** Converts nominations to session candidates, pinned to their current dossier version. */
async function buildCandidates(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  body: SessionBody,
  nominations: readonly ListedNomination[],
  ticked: readonly string[],
): Promise<Candidate[]> {
  const selected = nominations.filter(({ id }) => ticked.includes(id));
  const ids = selected.map(({ nominee }) => nominee.organisationId);
  const [organisations, concerns, recusedPeople] = await Promise.all([
    deps.registry.findOrganisations([...new Set(ids)]),
    loadConcerns(deps, selected),
    loadRecusedPeople(deps, body.kind === "council" ? nominations : []),
  ]);
  const units = new Map(organisations.map((unit) => [unit.id, unit]));
  const named = nominations.map((one) => ({
    ...one,
    nominee: nameNominee(one.nominee, units.get(one.nominee.organisationId)),
  }));
  return named.flatMap(({ id, nominee, award, province, visit, ...nomination }) =>
    nomination.dossierHash === undefined || nomination.dossierVersion === 0
      ? []
      : [
          {
            nominationId: id,
            ...(nomination.reference !== undefined && { reference: nomination.reference }),
            kind: nominee.kind,
            name: nominee.name,
            ...(nominee.position !== undefined && { position: nominee.position }),
            ...(nominee.namesake !== undefined && { namesake: nominee.namesake }),
            award,
            organisationId: nominee.organisationId,
            organisationName: units.get(nominee.organisationId)?.name ?? nominee.organisationId,
            province,
            visit,
            dossierVersion: nomination.dossierVersion,
            dossierHash: nomination.dossierHash,
            concerns: [...(concerns.get(id) ?? [])],
            ...(nomination.merit !== undefined && { merit: nomination.merit }),
            ...(nomination.clusterVotes && { clusterVotes: nomination.clusterVotes }),
            ...(recusedPeople.has(id) && { recusedPeople: recusedPeople.get(id) }),
            ...scoreFields(nomination),
            ...workforceField(nomination, award),
          },
        ],
  );
}

function scoreFields({ appraisedScore, scoreSheet }: Pick<ListedNomination, "appraisedScore" | "scoreSheet">) {
  const ownScore = sumScoreColumn(scoreSheet?.lines ?? [], "self");
  const checkedScore = sumScoreColumn(scoreSheet?.lines ?? [], "checked");
  return {
    ...(appraisedScore !== undefined && { appraisedScore }),
    ...(ownScore !== undefined && { ownScore }),
    ...(checkedScore !== undefined && { checkedScore }),
  };
}

/** Workforce figures are needed only for awards with limited places, where they can break a tie. */
function workforceField({ report }: Pick<ListedNomination, "report">, award: AwardCode) {
  const workers = hasLimitedPlaces({ award }) ? parseWorkerCounts(report?.figures ?? {}) : undefined;
  return workers && { workers };
}

type Member = Omit<Voter, "recusedFrom"> & { readonly units: readonly Organisation[] };

/** Loads a body's members on a day, each with the organisations whose nominees they are recused from. */
async function loadMembersWithUnits(
  { registry }: Pick<Deps, "registry">,
  voters: readonly PersonRole[],
  day: LocalDate,
  onlyOffices: readonly PersonRole[] | undefined,
): Promise<Member[]> {
  const members = await Promise.all(
    voters.map(async ({ personId, role, organisationId }) => {
      const seats =
        onlyOffices?.filter((item) => item.personId === personId) ?? (await registry.listSeatsByPerson(personId, day));
      const ids = [organisationId, ...seats.map((seat) => seat.organisationId)];
      const [person, units] = await Promise.all([
        registry.findPerson(personId),
        registry.findOrganisations([...new Set(ids)]),
      ]);
      return (
        person && {
          personId,
          name: person.name,
          email: person.email,
          role,
          organisationId,
          units,
        }
      );
    }),
  );
  return members.filter((member) => member !== undefined);
}

function selectMembers(body: SessionBody, offices: readonly PersonRole[]): PersonRole[] {
  const members =
    body.kind === "council"
      ? (["council-chair", "council-member"] as const).flatMap((memberRole) =>
          offices.filter(({ role }) => role === memberRole),
        )
      : body.cluster.members.flatMap((member) =>
          offices.filter(({ role, organisationId }) => role === "cluster-voter" && organisationId === member),
        );
  const seen = new Set<string>();
  return members.filter(({ personId }) => !seen.has(personId) && seen.add(personId));
}
