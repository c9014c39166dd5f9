import { Seat } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, IllegalMove, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { actorIn, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { endSeat } from "../end-seat.ts";
import { keptOrganisation } from "../kept-provinces.ts";
import { proposeChange } from "../propose-change.ts";
import { isGuarded } from "../../../schemas/rules/seat-log.rules.ts";
import { needsSecondWord, secondVoices } from "../second-word.ts";
import { EndRolePage } from "./end-role.page.tsx";
import { endsLastAdministrator } from "./ends-last-administrator.ts";
import { lackingAfter, readEnd, typedEnd } from "./end-role.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
];

/**
 * Ends the role of somebody whom nobody follows: an administrator anybody's, whoever keeps a cooperative its
 * officers'. Where the role decides or votes, a second person has to agree.
 */
export const endRole =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const { registry, clock } = world;
    const asked = { role: params["role"], organisationId: params["organisation"] };
    const { data: seat } = Seat.safeParse(asked);
    if (!seat) throw new NotFound("role");
    const { role, organisationId } = seat;
    const administrator = seatOf(viewer, ["administrator"]);
    const keeper = role === "officer" ? seatOf(viewer, ["desk", "reviewer"]) : undefined;
    const by = administrator ?? keeper;
    if (!by) throw new Forbidden("administrator");
    const today = dayOf(clock.now());
    const { person } = viewer;
    const proposing = { seat, by: { ...person, personId: person.id } };
    const [body, atBody, second, voices, { version }] = await Promise.all([
      keptOrganisation(world)(viewer, organisationId),
      registry.holdersAt(organisationId, today),
      needsSecondWord(world)(seat, person),
      isGuarded(seat) ? secondVoices(world)(proposing) : [],
      world.seatChanges.end(),
    ]);
    const holders = atBody.filter((one) => one.role.role === role);
    const typed = typedEnd(form);
    const back = administrator ? "/registry" : `/registry/organisations/${organisationId}`;
    const done = seeOther(`${back}?said=ended`);
    const shown = {
      frame,
      seat,
      organisation: body.name,
      back,
      mayHandOver: administrator !== undefined,
      holders: holders.map((one) => one.person),
      form: { ...typed, until: method === "GET" ? today : typed.until },
      lacking: lackingAfter(role, atBody),
      shown: form.get("shown") ?? String(version),
      voices: second ? voices.map((voice) => voice.person.name) : undefined,
    };
    if (method === "GET") return show(EndRolePage(shown));
    // The same form, sent before, has ended it.
    const all = await registry.seatsAt(organisationId);
    const isOver = all.some(
      (one) => one.role === role && one.personId === typed.from && one.until !== undefined,
    );
    if (isOver && !holders.some((one) => one.person.id === typed.from)) return done;
    const refuseLast = () => show(EndRolePage({ ...shown, lacking: "administrator" }), 409);
    if (shown.lacking === "administrator") return refuseLast();
    const read = readEnd(typed, holders, today);
    if (read.outcome === "incomplete")
      return show(EndRolePage({ ...shown, errors: read.errors }), 422);

    const { from, until, reason } = read;
    const isLast = async () =>
      role === "administrator" && endsLastAdministrator(world, { personId: from.person.id, until });
    if (await isLast()) return refuseLast();
    if (!second) {
      const precondition = async () => {
        if (await isLast()) throw new StaleWrite("Another administrator's seat ended meanwhile");
      };
      try {
        await endSeat(world)({ holding: from, until, reason, actor: actorIn(by), precondition });
      } catch (error) {
        // It ends by then already.
        if (!(error instanceof IllegalMove)) throw error;
      }
      return done;
    }
    const proposed = await proposeChange(world)({
      by: { person, seat: by },
      seat,
      leaving: from.person,
      next: from.person,
      signsAs: undefined,
      reason,
      shown: shown.shown,
      ends: until,
    });
    return proposed.outcome === "proposed"
      ? seeOther(`/registry?proposed=${proposed.proposal.id}#proposals`)
      : show(EndRolePage({ ...shown, voices: [] }), 409);
  };

export const handler = page({
  name: "end-role",
  for: "signed-in",
  run: inject(dependencies, endRole),
});
