import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { plainText } from "../../../schemas/values/plain-text.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { isBusy, keeperOf, keptIn, keptProvinces } from "../kept-provinces.ts";
import { isRegistrationNumber } from "../../../schemas/rules/twin.rules.ts";
import { OrganisationPage } from "./organisation.page.tsx";
import {
  formOf,
  isKept,
  type OrganisationError,
  readOrganisation,
  renamed,
  typedOrganisation,
} from "./organisation.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.nominations,
  providers.registry,
];

type Keeping = DepsFrom<typeof dependencies>;

/** Adds a unit, or corrects or ends one that is known; the same form twice changes nothing more. */
export const keepOrganisation =
  (world: Keeping) =>
  async ({ frame, viewer, method, params, query, form }: SignedInVisit): Promise<Reply> => {
    const { registry } = world;
    const id = params["organisation"] ?? "new";
    const [provinces, found, holders] = await Promise.all([
      keptProvinces(world)(viewer),
      id === "new" ? undefined : registry.organisation(id),
      id === "new" ? [] : registry.holdersAt(id, dayOf(world.clock.now())),
    ]);
    const known = id === "new" ? undefined : keptIn(provinces, viewer, found);
    const people = holders.toSorted((one, two) => (one.role.role < two.role.role ? -1 : 1));
    const heirBefore =
      known?.mergedInto === undefined ? undefined : await registry.organisation(known.mergedInto);
    const shown = { frame, known, people, provinces };
    if (method === "GET") {
      const said = (["added", "appointed", "ended", "kept"] as const).find(
        (one) => one === query.get("said"),
      );
      const form = { ...formOf(known, provinces), heir: heirBefore?.name ?? "" };
      return show(OrganisationPage({ ...shown, said, form }));
    }
    if (known && !isKept(known)) throw new Forbidden("alliance");
    const typed = typedOrganisation(form);
    const refuse = (
      errors: readonly OrganisationError[],
      twin?: Pick<Organisation, "id" | "name">,
    ) => show(OrganisationPage({ ...shown, form: typed, errors, twin }), 422);
    const read = readOrganisation(typed, provinces, known);
    if (read.outcome === "incomplete") return refuse(read.errors);

    const today = dayOf(world.clock.now());
    const { facts, reason } = read;
    const one = known ? corrected(known, facts) : newOrganisation(world, facts, today);
    const [before, twin] = await Promise.all([
      known ? undefined : registry.organisation(one.id),
      registry.twinOf(one, today),
    ]);
    // The same form, sent before.
    if (before) return seeOther(`/registry/organisations/${one.id}?said=added`);
    if (twin) return refuse([{ field: "name", problem: "taken" }], twin);
    const meant = typed.heir.trim();
    const heir = await findHeir(world, { one, meant, today, before: heirBefore });
    if (meant !== "" && !heir) return refuse([{ field: "heir", problem: "heir" }]);
    if (one.until !== undefined && (await isBusy(world)(one.id)))
      return refuse([{ field: "until", problem: "busy" }]);
    const kind = known ? "corrected" : "added";
    await registry.keep(
      { organisations: merged(one, heir, heirBefore) },
      { kind, actor: keeperOf(viewer), facts: { name: one.name, organisation: one.id, reason } },
    );
    return seeOther(`/registry/organisations/${one.id}?said=${known ? "kept" : "added"}`);
  };

type Merging = {
  readonly one: Organisation;
  readonly meant: string;
  readonly today: LocalDate;
  readonly before: Organisation | undefined;
};

/** Which unit of the province is meant by a name or a registration number. */
const findHeir = async (
  { registry }: Pick<World, "registry">,
  { one: { id, until, province }, meant, today, before }: Merging,
): Promise<Organisation | undefined> => {
  if (meant === "" || until === undefined) return undefined;
  // It may have ended itself since it was named.
  if (meant === before?.name) return before;
  const registrationNumber = isRegistrationNumber(meant) ? meant : undefined;
  const asked = { id, province, name: meant, ...(registrationNumber && { registrationNumber }) };
  const named = await registry.twinOf(asked, today);
  const found = named && (await registry.organisation(named.id));
  return found && isKept(found) ? found : undefined;
};

/** A unit with the one that takes its place, if any, and the one that no longer does. */
const merged = (
  one: Organisation,
  heir: Organisation | undefined,
  before: Organisation | undefined,
): Organisation[] => {
  const without = (of: Organisation) => of.predecessors.filter((id) => id !== one.id);
  return [
    { ...one, ...(heir && { mergedInto: heir.id }) },
    ...(before && before.id !== heir?.id ? [{ ...before, predecessors: without(before) }] : []),
    ...(heir ? [{ ...heir, predecessors: [...without(heir), one.id] }] : []),
  ];
};

const corrected = (
  known: Organisation,
  facts: Omit<Organisation, "from" | "id" | "joining" | "predecessors" | "sample">,
): Organisation => {
  const { id, from, predecessors, sample, joining } = known;
  const kept = { id, from, predecessors, sample, ...(joining && { joining }) };
  return { ...kept, ...facts, ...renamed(known, facts.name) };
};

const newOrganisation = (
  { digester }: Pick<World, "digester">,
  facts: Pick<Organisation, "kind" | "name" | "place" | "province" | "registrationNumber">,
  today: string,
): Organisation => {
  const named = [facts.kind, plainText(facts.name), facts.province, today];
  const id = `o-${digester(JSON.stringify(named)).slice(0, 16)}`;
  return { ...facts, id, from: today, predecessors: [], sample: false };
};

export const handler = page({
  name: "keep-organisation",
  for: "signed-in",
  run: inject(dependencies, keepOrganisation),
});
