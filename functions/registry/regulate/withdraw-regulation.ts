import { Line } from "../../../schemas/primitives.ts";
import type { SeatProposal } from "../../../schemas/seat-change.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { actorIn, deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { regulationWithdrawn } from "../regulation.mails.ts";
import { mayWithdraw, regulationFacts } from "./regulation.rules.ts";
import { WithdrawRegulationPage } from "./withdraw-regulation.page.tsx";

const dependencies = [
  providers.clock,
  providers.mailer,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

/**
 * Shows a regulation that was entered by hand, and takes it back before it is in force, whether or not a second
 * person has agreed: then all stays as it is, so one person may, and whoever had a part in it is told.
 */
export const withdrawRegulation =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const { registry, clock, mailer, seatChanges } = world;
    const found = await findEntered(world, params["regulation"] ?? "");
    // The same form, sent before, has withdrawn it.
    if (!found && method === "POST") return seeOther("/registry?said=withdrawn");
    if (!found) throw new NotFound("regulation");

    const { regulation, proposal } = found;
    const reason = Line.parse(form.get("reason") ?? "");
    const inForce = proposal.answer && !mayWithdraw(regulation, dayOf(clock.now()));
    const shown = { frame, regulation, proposal, inForce: inForce === true, reason };
    if (method === "GET") return show(WithdrawRegulationPage(shown));
    if (inForce) return show(WithdrawRegulationPage(shown), 409);
    if (reason.length < 5 || reason.length > 500)
      return show(WithdrawRegulationPage({ ...shown, mistaken: true }), 422);
    const called = await calledBy(world, regulation);
    if (called.length > 0) return show(WithdrawRegulationPage({ ...shown, called }), 409);

    const { by, answer } = proposal;
    const ids = [by.personId, ...(answer ? [answer.by.personId] : [])];
    const told = await registry.people(ids);
    const { id: personId, name } = viewer.person;
    const mails = told.map((one) => regulationWithdrawn({ proposal }, reason, one, name));
    const actor = actorIn(seat);
    const { regulates = "", ...facts } = regulationFacts(regulation);
    if (answer) {
      const withdrawn = { ...regulation, withdrawn: true } as const;
      await registry.regulate(withdrawn, { actor, facts: { ...facts, regulates, reason }, mails });
    } else {
      const at = clock.now();
      const refused = { given: "refused", by: { personId, name }, at } as const;
      const event = { kind: "withdrawn", at, actor, facts: { regulates, reason } } as const;
      try {
        await seatChanges.save({ ...proposal, answer: refused }, event, mails);
      } catch (error) {
        // Somebody answered at the same moment: the registry says what stands.
        if (!(error instanceof StaleWrite)) throw error;
        return seeOther("/registry#regulations");
      }
    }
    await mailer.send(...mails);
    return seeOther("/registry?said=withdrawn");
  };

/** A regulation that counts, or will, by its own id; one that nobody has agreed to yet by that of its proposal. */
const findEntered = async (
  { registry, seatChanges }: Pick<World, "registry" | "seatChanges">,
  asked: string,
): Promise<{ regulation: VoteRegulation; proposal: SeatProposal } | undefined> => {
  const regulation = (await registry.regulations()).find(({ id }) => id === asked);
  const proposal = regulation
    ? await seatChanges.find(regulation.proposal ?? "")
    : (await seatChanges.waiting()).find(({ id }) => id === asked);
  return proposal?.regulates && { regulation: regulation ?? proposal.regulates, proposal };
};

/** Sessions that open on or after its day, whose lists were fixed by it. */
const calledBy = async (
  { sessions }: Pick<World, "sessions">,
  { id, bodies }: VoteRegulation,
): Promise<string[]> => {
  const heads = (await sessions.unfinished()).filter(
    ({ state, body }) => state === "open" && bodies.includes(body),
  );
  const open = await fewAtOnce(heads, (head) => sessions.find(head.id));
  return open.flatMap((session) =>
    session?.regulations?.some((one) => one.id === id) ? [session.title] : [],
  );
};

export const handler = page({
  name: "withdraw-regulation",
  for: "signed-in",
  run: inject(dependencies, withdrawRegulation),
});
