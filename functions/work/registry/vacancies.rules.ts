import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Cluster, Organisation, PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";

/** Who holds which seat on a day, and which alliances need holders. */
export type Staffing = {
  readonly day: LocalDate;
  /** The seats held on `day`, except those of officers, who number in the tens of thousands. */
  readonly seats: readonly PersonRole[];
  readonly clusters: readonly Cluster[];
  readonly alliances: readonly Organisation[];
  /** Set if the system serves one province, which needs only its reviewer. */
  readonly ownProvince?: string | undefined;
};

/** An organisation and the roles that nobody holds there. The national alliance has no `name`. */
export type Vacancy = {
  readonly id: string;
  readonly name?: string;
  readonly roles: readonly RoleName[];
};

export const isSeatHeld = (seats: Staffing["seats"], role: RoleName, organisationId: string): boolean =>
  seats.some((seat) => seat.role === role && seat.organisationId === organisationId);

/** Finds the clusters' members that lack a reviewer or a voter. */
export const findUnstaffedAlliances = ({ day, seats, clusters, alliances }: Staffing): Required<Vacancy>[] =>
  alliances
    .filter((alliance) => isInForce(alliance, day) && clusters.some(({ members }) => members.includes(alliance.id)))
    .map(({ id, name }) => ({
      id,
      name,
      roles: (["reviewer", "cluster-voter"] as const).filter((role) => !isSeatHeld(seats, role, id)),
    }))
    .filter(({ roles }) => roles.length > 0);

export const findOwnAlliance = (
  alliances: readonly Organisation[],
  ownProvince: string | undefined,
  day: LocalDate,
): Organisation | undefined => alliances.find((one) => one.province === ownProvince && isInForce(one, day));

const nationalRoles = ["desk", "chairman", "council-chair", "council-member"] as const;

/** Finds the empty seats that a dossier has to pass, the national ones first. */
export function findVacancies(staffing: Staffing): Vacancy[] {
  const { day, seats, alliances, ownProvince } = staffing;
  const own = findOwnAlliance(alliances, ownProvince, day);
  if (own) return isSeatHeld(seats, "reviewer", own.id) ? [] : [{ id: own.id, name: own.name, roles: ["reviewer"] }];
  const roles = nationalRoles.filter((role) => !isSeatHeld(seats, role, nationalAllianceId));
  return [...(roles.length > 0 ? [{ id: nationalAllianceId, roles }] : []), ...findUnstaffedAlliances(staffing)];
}

export const countVacantSeats = (vacancies: readonly Vacancy[]): number =>
  vacancies.reduce((sum, { roles }) => sum + roles.length, 0);
