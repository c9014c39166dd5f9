import type { Instant } from "#schemas/primitives.ts";
import type { Cluster, Organisation, Person, Season, SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { belongsToProvince } from "#schemas/rules/registry/national-unit.rules.ts";
import { appointPath } from "#schemas/work/obligation.ts";
import {
  buildOwnNameTask,
  buildSeasonTask,
  buildSettingTasks,
  type SetupState,
  type SetupTask,
} from "./setup.rules.ts";

/** What the checklist of a system that serves one province needs besides `SetupState`. */
export type ProvinceSetup = {
  readonly now: Instant;
  readonly alliance: Organisation;
  /** Everyone who holds a seat other than an officer's. */
  readonly holders: readonly SeatHolder[];
  readonly blocs: readonly Cluster[];
  readonly seasons: readonly Season[];
};

/** A province needs no desk, chairman, council, cluster or seal. */
export function buildProvinceTasks(state: SetupState, province: ProvinceSetup): readonly SetupTask[] {
  const { day, officers, administrator } = state;
  const { now, alliance, holders, blocs, seasons } = province;

  const reviewers = holders.filter(({ role }) => role.role === "reviewer" && role.organisationId === alliance.id);
  const checkers = [
    ...reviewers,
    ...holders.filter(({ role }) => role.role === "desk" || role.role === "administrator"),
  ];
  const hasSecondPerson = ({ person }: { readonly person: Person }) =>
    checkers.some((other) => areIndependent(person, other.person, now));

  // Only a reviewer can open the pages of blocs and seasons.
  const isReviewer = reviewers.some(({ person }) => person.id === administrator.id);
  const reviewerHref = (path: string) => (isReviewer ? `${path}?alliance=${alliance.id}` : undefined);
  const appointReviewer = appointPath(alliance.id, "reviewer");

  return [
    buildOwnNameTask(state),
    { name: "reviewer", done: reviewers.length > 0, href: appointReviewer },
    {
      name: "second-person",
      done: reviewers.length > 0 && reviewers.every(hasSecondPerson),
      href: appointReviewer,
    },
    {
      name: "list",
      done:
        officers === "many" ||
        officers.some((unit) => isListedOrganisation(unit) && belongsToProvince(unit, alliance.province)),
      href: routes.registryUpload(),
    },
    {
      name: "blocs",
      done: blocs.some(({ dissolved }) => !dissolved),
      href: reviewerHref(routes.blocs()),
    },
    ...buildSettingTasks(state, routes.registryProvince()),
    {
      ...buildSeasonTask({ day, seasons }),
      name: "province-season",
      href: reviewerHref(routes.provinceSeasons()),
    },
  ];
}
