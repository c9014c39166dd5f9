import { StartFailure } from "#infra/local/errors.ts";
import {
  allianceAsNominator,
  allianceUsers,
  type EmulationGroups,
  type Nominator,
  inventedName,
  nationalUsers,
  slugify,
} from "./clusters.ts";
import { seasonRounds, type SeasonPlan } from "./plan-season.ts";

const national = "lien-minh-htx-viet-nam";
const seatsFrom = "2021-01-01";

/** The submission period of every round. */
const opens = "2021-04-01";
const closes = "2021-04-29";

/** Officials' name numbers start here, so that they differ from the nominees'. */
const firstOfficial = 5000;

type Seat = { readonly email: string; readonly role: string; readonly organisationId: string };

export const nationalSeats: readonly Seat[] = [
  { email: nationalUsers.desk, role: "desk", organisationId: national },
  { email: nationalUsers.chairman, role: "chairman", organisationId: national },
  ...nationalUsers.council.map((email, index) => ({
    email,
    role: index === 0 ? "council-chair" : "council-member",
    organisationId: national,
  })),
];

const personIdOf = ({ email }: Seat) => `p-${slugify(email.replace(".example", ""))}`;

/** Builds the people and roles of a registry file: one invented person per seat. */
export const inventHolders = (seats: readonly Seat[], from: string) => ({
  people: seats.map((seat, index) => ({
    id: personIdOf(seat),
    name: inventedName(firstOfficial + index),
    email: seat.email,
  })),
  roles: seats.map((seat) => ({
    role: seat.role,
    organisationId: seat.organisationId,
    personId: personIdOf(seat),
    from,
  })),
});

/**
 * Builds the `LoadRegistry` input of a simulated season: organisations, people, roles, clusters, rounds and past
 * awards.
 */
export function buildSeasonRegistry(plan: SeasonPlan, { clusters }: EmulationGroups) {
  const alliances = clusters.flatMap(({ members }) => members);
  const invented = plan.nominators.filter(({ kind }) => kind !== "provincial-alliance");
  const seats: Seat[] = [
    ...[...alliances.map(allianceAsNominator), ...invented].map(officerOf),
    ...alliances.flatMap(({ id, province }) => [
      { email: allianceUsers({ province }).reviewer, role: "reviewer", organisationId: id },
      { email: allianceUsers({ province }).voter, role: "cluster-voter", organisationId: id },
    ]),
    ...nationalSeats,
    { email: nationalUsers.administrator, role: "administrator", organisationId: national },
  ];
  return {
    organisations: invented.map(({ id, kind, name, province }) => ({
      id,
      kind,
      name,
      province,
      from: "2013-07-01",
      sample: true,
    })),
    ...inventHolders(seats, seatsFrom),
    clusters: clusters.map(({ id, name, members }) => ({
      id,
      name,
      year: 2021,
      leader: members[0]?.id,
      members: members.map((member) => member.id),
    })),
    seasons: seasonRounds.map(({ id, name, kind, awards }) => ({
      id,
      name,
      kind,
      awards,
      year: 2021,
      campaignId: "kinh-te-tap-the-2021-2025",
      opens,
      closes,
      flagsPerCluster: plan.flagsPerCluster,
    })),
    pastAwards: plan.nominations.flatMap(requiredPastAwards),
  };
}

const officerOf = ({ id, officer }: Nominator): Seat => ({
  email: officer,
  role: "officer",
  organisationId: id,
});

/** FIGHTER_SECTOR requires FIGHTER_BASE in each of the three preceding years. */
const requiredPastAwards = ({ award, nominator, name }: SeasonPlan["nominations"][number]) =>
  award === "FIGHTER_SECTOR"
    ? [2017, 2018, 2019].map((year) => ({
        organisationId: nominator.id,
        award: "FIGHTER_BASE",
        nominee: name,
        year,
      }))
    : [];

/** Loads a simulated season's people and rounds by invoking `LoadRegistry`, as an operator would. */
export async function loadRegistry(baseUrl: string, registry: object): Promise<void> {
  const response = await fetch(`${baseUrl}/2015-03-31/functions/LoadRegistry/invocations`, {
    method: "POST",
    body: JSON.stringify(registry),
  });
  const text = await response.text();
  if (!response.ok || response.headers.has("x-amz-function-error")) {
    throw new StartFailure(`the people of the season could not be loaded: ${text}`);
  }
}
