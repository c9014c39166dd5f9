import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation, Person, RoleName } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { actorIn, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { keptOrganisation } from "../kept-provinces.ts";
import { askNewcomer } from "../ask-newcomer.ts";
import { giveRoles } from "../give-roles.ts";
import { knownPerson } from "../known-person.ts";
import { proposeChange } from "../propose-change.ts";
import { isGuarded } from "../../../schemas/rules/seat-log.rules.ts";
import { needsSecondWord } from "../second-word.ts";
import { type Unfit, unfitFor } from "../unfit.rules.ts";
import { AppointPage } from "./appoint.page.tsx";
import { type AppointError, readAppoint, rolesAt, typedAppoint } from "./appoint.rules.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

type Appointing = DepsFrom<typeof dependencies>;

/**
 * Gives somebody roles that nobody has to leave. One that decides or votes takes the word of a second person;
 * only whoever sets up a new system does without.
 */
export const appointPerson =
  (world: Appointing) =>
  async ({ frame, viewer, method, params, query, form }: SignedInVisit): Promise<Reply> => {
    const organisation = await keptOrganisation(world)(viewer, params["organisation"] ?? "");
    const administrator = seatOf(viewer, ["administrator"]);
    const roles = rolesAt(organisation, administrator !== undefined);
    const by = administrator ?? seatOf(viewer, ["desk", "reviewer"]);
    if (!by || roles.length === 0) throw new Forbidden("administrator");
    const typed = typedAppoint(method === "GET" ? query : form);
    const fromList =
      administrator !== undefined && (query.has("role") || form.get("to") === "registry");
    const deciding = roles.find((role) => isGuarded({ role }));
    const second =
      deciding !== undefined && (await needsSecondWord(world)({ role: deciding }, viewer.person));
    const shown = { frame, organisation, roles, form: typed, fromList, second };
    if (method === "GET") return show(AppointPage(shown));
    const refuse = (errors: readonly AppointError[], unfit?: Unfit) =>
      show(AppointPage({ ...shown, errors, unfit }), 422);
    const read = readAppoint(typed, roles);
    if (read.outcome === "incomplete") return refuse(read.errors);

    const { reason } = read;
    const today = dayOf(world.clock.now());
    const next = await knownPerson(world)(read);
    const unfit = unfitFor(next, read.name, await world.registry.seatsOf(next.id, today), {
      organisation,
      roles: read.roles,
    });
    if (unfit) return refuse([], unfit);
    const wanted = await rolesLeft(world, organisation, read.roles, next, today);
    if (wanted === "held") return refuse([{ field: "role", problem: wanted }]);
    const toAsk = wanted.filter((role) => second && isGuarded({ role }));
    if (toAsk.length > 0 && reason === "") return refuse([{ field: "reason", problem: "reason" }]);
    let proposed: string | undefined;
    for (const role of toAsk) {
      const asked = await proposeChange(world)({
        by: { person: viewer.person, seat: by },
        next,
        reason,
        signsAs: undefined,
        seat: { role, organisationId: organisation.id },
        shown: today,
      });
      if (asked.outcome === "nobody") return refuse([{ field: "email", problem: "nobody" }]);
      proposed = asked.proposal.id;
    }
    await giveRoles(world)({
      organisationId: organisation.id,
      roles: wanted.filter((role) => !toAsk.includes(role)),
      next,
      actor: actorIn(by),
      givenBy: [viewer.person.id],
      reason,
    });
    await askNewcomer(world)(organisation.id, read.roles, next);
    if (proposed !== undefined) return seeOther(`/registry?proposed=${proposed}#proposals`);
    return seeOther(
      fromList
        ? "/registry?said=appointed"
        : `/registry/organisations/${organisation.id}?said=appointed`,
    );
  };

/** Those of the roles that the person does not hold yet: of the same form, sent before, there are none. */
const rolesLeft = async (
  { registry }: Pick<World, "registry">,
  { id: organisationId }: Organisation,
  roles: readonly RoleName[],
  person: Person,
  today: LocalDate,
): Promise<readonly RoleName[] | "held"> => {
  const held = await fewAtOnce(roles, (role) =>
    registry.holdersOf({ role, organisationId }, today),
  );
  const left = roles.filter((_role, at) => !held[at]?.some((one) => one.person.id === person.id));
  // An alliance has one vote in its cluster.
  const voters = held[roles.indexOf("cluster-voter")] ?? [];
  return left.includes("cluster-voter") && voters.length > 0 ? "held" : left;
};

export const handler = page({
  name: "appoint-person",
  for: "signed-in",
  run: inject(dependencies, appointPerson),
});
