import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import { type Organisation, RoleName } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { isListed } from "../../platform/pure/listed.ts";
import { deskSeat, seatOf } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry.ts";
import { filterOpenProposals } from "../proposal-state.ts";
import { secondVoices } from "../second-word.ts";
import { openTasks, seesSetup } from "./open-tasks.rules.ts";
import {
  fitsRoleFilter,
  type HandedOver,
  type ListedRole,
  readRoleFilter,
  type RegistryView,
  type RoleFilter,
} from "./registry-view.rules.ts";
import { FoundRolesPage, RegistryPage } from "./registry.page.tsx";

const dependencies = [providers.clock, providers.registry, providers.seatChanges];

/** The registry as the desk reads it; an administrator also finds the way to hand roles over. */
export const showRegistry =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query }: SignedInVisit): Promise<Reply> => {
    if (!deskSeat(viewer)) throw new Forbidden("desk");
    const { registry, clock } = world;
    const day = dayOf(clock.now());
    const filter = readRoleFilter(query);
    const mayHandOver = seatOf(viewer, ["administrator"]) !== undefined;
    if (filter.search.trim() !== "" || filter.role !== "") {
      const { roles, moreRoles } = await readRoles(registry, filter, day);
      return show(FoundRolesPage({ frame, roles, moreRoles, filter, mayHandOver }));
    }
    const thisYear = Number(day.slice(0, 4));
    const year = /^20\d\d$/.test(query.get("year") ?? "") ? Number(query.get("year")) : thisYear;
    const isBegun = year !== thisYear || !seesSetup(frame);
    const [[seasons, campaigns], proposals, held, clusters, before, regulations, anyOfficer] =
      await Promise.all([
        seasonsOf(registry),
        waitingProposals(world),
        readRoles(registry, filter, day),
        registry.clusters(year),
        registry.clusters(year - 1),
        registry.regulations(),
        isBegun || registry.everHeld("officer"),
      ]);
    const { roles, moreRoles, office, bodies } = held;
    // Units register for a year before it begins, and its clusters are asked.
    const known = [thisYear + 1, thisYear, year, ...seasons.map((season) => season.year)];
    const years = [...new Set(known)].toSorted((one, two) => two - one);
    const notYet = before.filter(({ id }) => !clusters.some((cluster) => cluster.id === id));
    const latest = clusters.length > 0 ? clusters : before;
    const members = latest.flatMap((cluster) => cluster.members);
    const setup = isBegun
      ? []
      : openTasks(frame, {
          today: day,
          holders: office,
          anyOfficer,
          clusters: latest,
          seasons,
          alliances: bodies.filter(({ id }) => members.includes(id)),
        });
    return show(
      RegistryPage({
        frame,
        day,
        roles,
        moreRoles,
        filter,
        mayHandOver,
        year,
        years,
        clusters,
        notYet,
        bodies,
        seasons,
        campaigns,
        regulations,
        setup,
        said: (["appointed", "corrected", "days", "ended", "season", "withdrawn"] as const).find(
          (one) => one === query.get("said"),
        ),
        handedOver: await handedOverIn(world, query),
        proposals,
        proposed: await askedAbout(world, proposals, query.get("proposed")),
      }),
    );
  };

/** What the address says of a hand-over just done; the name comes from the registry, not from it. */
const handedOverIn = async (
  { registry }: Pick<World, "registry">,
  query: URLSearchParams,
): Promise<HandedOver | undefined> => {
  const to = query.get("to");
  const person = to === null ? undefined : await registry.person(to);
  const count = (name: string) => {
    const text = query.get(name) ?? "";
    return /^\d{1,4}$/.test(text) ? Number(text) : 0;
  };
  if (!person) return undefined;
  return { name: person.name, asked: count("asked"), left: count("left") };
};

const seasonsOf = async (registry: World["registry"]) => {
  const seasons = await registry.seasons();
  return [seasons, await registry.campaignsOf(seasons)] as const;
};

const waitingProposals = async (
  world: DepsFrom<typeof dependencies>,
): Promise<RegistryView["proposals"]> => {
  const { registry, seatChanges } = world;
  const open = await filterOpenProposals(world, await seatChanges.waiting());
  const people = await registry.people(open.flatMap(({ from = [] }) => from));
  return open.map((proposal) => {
    const { from } = proposal;
    const fromName = people.find(({ id }) => id === from)?.name ?? from;
    return from === undefined ? { proposal } : { proposal, fromName };
  });
};

/** Who may agree to the proposal that the address names. */
const askedAbout = async (
  world: Pick<World, "clock" | "registry">,
  proposals: RegistryView["proposals"],
  id: string | null,
): Promise<string[] | undefined> => {
  const named = proposals.find(({ proposal }) => proposal.id === id);
  if (!named) return undefined;
  return (await secondVoices(world)(named.proposal)).map(({ person }) => person.name);
};

/**
 * Who holds which role today, with the bodies where they do. Of officers there are tens of thousands: they are
 * found by a name.
 */
const readRoles = async (registry: World["registry"], filter: RoleFilter, day: LocalDate) => {
  const { role, search } = filter;
  const named = (role === "" || role === "officer") && search.trim() !== "";
  const [office, officers, alliances, national] = await Promise.all([
    role === "officer" ? [] : registry.holdersOfOffice(day),
    named ? registry.officersNamed(search, day) : { found: [], more: false },
    registry.alliances(),
    registry.organisations([nationalAllianceId]),
  ]);
  const holders = [...office, ...officers.found];
  const known = [...alliances, ...national];
  const others = holders
    .map(({ role: { organisationId } }) => organisationId)
    .filter((id) => !known.some((one) => one.id === id));
  const more = others.length > 0 ? await registry.organisations(others) : [];
  const bodies = [...known, ...more];
  const roles = listedRoles(holders, bodies, filter);
  return { office, bodies, roles, moreRoles: officers.more };
};

/** Who holds which role, in the order of roles, then of bodies. */
const listedRoles = (
  holders: readonly SeatHolder[],
  bodies: readonly Organisation[],
  filter: RoleFilter,
): ListedRole[] => {
  const names = new Map(bodies.map(({ id, name }) => [id, name]));
  const asking = new Set(bodies.filter((body) => !isListed(body)).map(({ id }) => id));
  return holders
    .filter(({ role }) => !asking.has(role.organisationId))
    .map(({ person, role }) => ({
      role: role.role,
      organisationId: role.organisationId,
      organisation: names.get(role.organisationId) ?? "",
      personId: person.id,
      person: person.name,
      email: person.email,
      from: role.from,
      signsAs: role.signsAs,
    }))
    .filter((listed) => fitsRoleFilter(listed, filter))
    .toSorted(
      (one, two) =>
        RoleName.options.indexOf(two.role) - RoleName.options.indexOf(one.role) ||
        one.organisation.localeCompare(two.organisation, "vi"),
    );
};

export const handler = page({
  name: "show-registry",
  for: "signed-in",
  run: inject(dependencies, showRegistry),
});
