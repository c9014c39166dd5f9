import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation, PersonRole, Season } from "../../../schemas/registry.ts";
import type { Candidate, Session, Voter } from "../../../schemas/session.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { workersIn } from "../../nominations/describe/reported-figures.rules.ts";
import { restsSince } from "../../nominations/freeze.rules.ts";
import { totalOf } from "../../nominations/scores/scores.rules.ts";
import type { World } from "../../ports/deps.ts";
import { appliesTo } from "../../../schemas/rules/regulation-scope.rules.ts";
import { ruleFor, rulesForList } from "../applicable-rule.rules.ts";
import { hasPlaces } from "../../../schemas/rules/rounds.rules.ts";
import { recusedFrom } from "../../../schemas/rules/current-voters.rules.ts";
import type { SessionBody } from "../session-body.rules.ts";
import type { Listing } from "../session-nominations.ts";
import { whyNotListed, type WhyNotListed } from "./why-not-listed.rules.ts";

/** A nomination that waits and cannot be voted on now. */
type LeftOut = { readonly nomination: ListedNomination; readonly why: WhyNotListed };

/** What a session could vote on, what it could not and why, and who would vote. */
export type CheckedList = {
  readonly fit: readonly Candidate[];
  readonly leftOut: readonly LeftOut[];
  /** The members of the body, with every recusal among the nominations that wait. */
  readonly electorate: readonly Voter[];
  /** Those entered by hand that hold for the body on that day. */
  readonly regulations: readonly VoteRegulation[];
  /** The rule of each award among the nominations that are fit. */
  readonly rules: NonNullable<Session["rules"]>;
};

/**
 * The day of a session, and who was ticked for it. Only of them it is read what their organisations
 * are called; before anybody was, members count by their offices, and not yet as officers of units.
 */
type Looking = { readonly day: LocalDate; readonly ticked: readonly string[] };

/** Looks at each nomination that waits as a session on a day would have to. */
export const checkList =
  (world: Pick<World, "registry">) =>
  async (
    season: Season,
    body: SessionBody,
    { nominations, elsewhere }: Listing,
    { day, ticked }: Looking,
  ): Promise<CheckedList> => {
    const [offices, entered] = await Promise.all([
      world.registry.offices(day),
      world.registry.regulations(),
    ]);
    const [candidates, members, campaign] = await Promise.all([
      candidatesFrom(world)(nominations, ticked),
      membersWithUnits(world)(body, offices, day, ticked.length > 0),
      world.registry.campaign(season.campaignId),
    ]);
    const electorate = members.map(({ units, ...member }) => ({
      ...member,
      recusedFrom: recusedFrom(units, candidates),
    }));
    const voting = {
      body: body.kind,
      clusterId: body.kind === "cluster" ? body.cluster.id : undefined,
    };
    const regulations = entered.filter((one) => appliesTo(one, voting) && one.from <= day);
    const unfit = nominations.flatMap((nomination) => {
      const rest = restsSince(nomination);
      const why = whyNotListed({
        candidate: { nominationId: nomination.id },
        frozen: rest === undefined ? undefined : { at: rest },
        published: nomination.published,
        campaign,
        electorate,
        rule: ruleFor(voting, nomination.award, day, regulations),
        day,
      });
      return why ? [{ nomination, why }] : [];
    });
    const out = new Set(unfit.map(({ nomination }) => nomination.id));
    const fit = candidates.filter(({ nominationId }) => !out.has(nominationId));
    return {
      fit,
      leftOut: [
        ...unfit,
        ...elsewhere.map(({ nomination, title }) => ({
          nomination,
          why: { kind: "on-another-list", title } as const,
        })),
      ],
      electorate,
      regulations,
      rules: rulesForList(voting, fit, day, regulations),
    };
  };

/** The nominees of a list, fixed as their nominations stand now. */
const candidatesFrom =
  ({ registry }: Pick<World, "registry">) =>
  async (
    nominations: readonly ListedNomination[],
    ticked: readonly string[],
  ): Promise<Candidate[]> => {
    const ids = nominations
      .filter(({ id }) => ticked.includes(id))
      .map(({ nominee }) => nominee.organisationId);
    const organisations = await registry.organisations([...new Set(ids)]);
    const nameOf = (id: string) => organisations.find((one) => one.id === id)?.name ?? id;
    return nominations.flatMap(({ id, nominee, award, province, visit, ...nomination }) =>
      nomination.dossierHash === undefined || nomination.dossierVersion === 0
        ? []
        : [
            {
              nominationId: id,
              kind: nominee.kind,
              name: nominee.name,
              award,
              organisationId: nominee.organisationId,
              organisationName: nameOf(nominee.organisationId),
              province,
              visit,
              dossierVersion: nomination.dossierVersion,
              dossierHash: nomination.dossierHash,
              ...(nomination.against !== undefined && { against: nomination.against }),
              ...scoresOf(nomination),
              ...workersOf(nomination, award),
            },
          ],
    );
  };

const scoresOf = ({
  appraisedScore,
  scoreSheet,
}: Pick<ListedNomination, "appraisedScore" | "scoreSheet">) => {
  const ownScore = totalOf(scoreSheet?.lines ?? [], "self");
  const checkedScore = totalOf(scoreSheet?.lines ?? [], "checked");
  return {
    ...(appraisedScore !== undefined && { appraisedScore }),
    ...(ownScore !== undefined && { ownScore }),
    ...(checkedScore !== undefined && { checkedScore }),
  };
};

/** Only where there are places that it can decide about. */
const workersOf = ({ report }: Pick<ListedNomination, "report">, award: AwardCode) => {
  const workers = hasPlaces({ award }) ? workersIn(report?.figures ?? {}) : undefined;
  return workers && { workers };
};

type Member = Omit<Voter, "recusedFrom"> & { readonly units: readonly Organisation[] };

/** The members of a body on a day, each with the organisations on whose nominees they may not vote. */
const membersWithUnits =
  ({ registry }: Pick<World, "registry">) =>
  async (
    body: SessionBody,
    offices: readonly PersonRole[],
    day: LocalDate,
    asOfficers: boolean,
  ): Promise<Member[]> => {
    const members = await Promise.all(
      membersOf(body, offices).map(async ({ personId, role, organisationId }) => {
        const seats = asOfficers
          ? await registry.seatsOf(personId, day)
          : offices.filter((one) => one.personId === personId);
        const ids = [organisationId, ...seats.map((seat) => seat.organisationId)];
        const [person, units] = await Promise.all([
          registry.person(personId),
          registry.organisations([...new Set(ids)]),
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
  };

const membersOf = (body: SessionBody, offices: readonly PersonRole[]): PersonRole[] => {
  const members =
    body.kind === "council"
      ? (["council-chair", "council-member"] as const).flatMap((wanted) =>
          offices.filter(({ role }) => role === wanted),
        )
      : body.cluster.members.flatMap((member) =>
          offices.filter(
            ({ role, organisationId }) => role === "cluster-voter" && organisationId === member,
          ),
        );
  const seen = new Set<string>();
  return members.filter(({ personId }) => !seen.has(personId) && seen.add(personId));
};
