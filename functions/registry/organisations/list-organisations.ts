import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { keptProvinces } from "../kept-provinces.ts";
import { type Asking, mostShown, OrganisationsPage } from "./organisations.page.tsx";

const dependencies = [providers.clock, providers.registry];

/**
 * The units of one province that somebody keeps: page by page, or those of a name with or without marks. Before
 * them stand those that ask to be on record, in all the provinces that are kept.
 */
export const listOrganisations =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query }: SignedInVisit): Promise<Reply> => {
    const search = (query.get("q") ?? "").trim().slice(0, 80);
    const asked = query.get("province") ?? "";
    const after = query.get("after") ?? undefined;
    const askedAfter = query.get("asking") ?? undefined;
    const provinces = await keptProvinces(world)(viewer);
    const province = provinces.find((one) => one === asked) ?? provinces[0] ?? "";
    const [asking, units] = await Promise.all([
      askingIn(world, deskSeat(viewer) ? undefined : provinces, askedAfter),
      search === "" ? listed(world, province, after) : named(world, province, search),
    ]);
    return show(OrganisationsPage({ frame, provinces, province, search, asking, ...units }));
  };

const listed = async (
  { registry, clock }: DepsFrom<typeof dependencies>,
  province: string,
  after: string | undefined,
) => {
  const { items, next } = await registry.organisationsFrom(province, dayOf(clock.now()), after);
  return { found: items, next, later: after !== undefined };
};

const named = async (
  { registry, clock }: DepsFrom<typeof dependencies>,
  province: string,
  search: string,
) => {
  const today = dayOf(clock.now());
  const { names, all } = await registry.unitsNamed(province, today, search);
  const inOrder = names.toSorted((one, two) => (one.name < two.name ? -1 : 1));
  const units = await registry.organisations(inOrder.slice(0, mostShown).map(({ id }) => id));
  return { found: units.toSorted((one, two) => one.name.localeCompare(two.name, "vi")), all };
};

/** Who waits for an answer, the longest first. */
const askingIn = async (
  { registry }: Pick<World, "registry">,
  provinces: readonly string[] | undefined,
  after: string | undefined,
): Promise<Asking> => {
  const { items, next } = await registry.asking(provinces, after);
  const waiting = items.flatMap((unit) => (unit.joining ? [{ ...unit.joining, unit }] : []));
  const people = await registry.people(waiting.map(({ personId }) => personId));
  const units = waiting.map(({ unit, personId, at, due }) => {
    const asker = people.find(({ id }) => id === personId);
    return { unit, asker: asker?.name ?? "", at, due };
  });
  return { units, next, later: after !== undefined };
};

export const handler = page({
  name: "list-organisations",
  for: "signed-in",
  run: inject(dependencies, listOrganisations),
});
