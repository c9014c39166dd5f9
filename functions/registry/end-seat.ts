import type { Actor } from "../../schemas/event.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import type { SeatProposal } from "../../schemas/seat-change.ts";
import { dayBefore, dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import type { SeatHolder } from "../ports/registry.ts";
import type { Precondition } from "../ports/seat-log.ts";
import { seatEnded } from "./ending.mails.ts";

type Ending = {
  readonly holding: SeatHolder;
  /** The last day, or a past one for whoever leaves at once. */
  readonly until: LocalDate;
  readonly reason: string;
  readonly actor: Actor;
  readonly proposal?: SeatProposal;
  readonly precondition?: Precondition;
};

/**
 * Writes that somebody leaves a seat whom nobody follows, and tells that person. What was done until now stays
 * done by right. Throws `IllegalMove` when the seat has ended or passed on before.
 */
export const endSeat =
  ({ registry, clock, mailer }: Pick<World, "clock" | "mailer" | "registry">) =>
  async ({ holding, until, reason, actor, proposal, precondition }: Ending): Promise<void> => {
    const { person, role } = holding;
    const yesterday = dayBefore(dayOf(clock.now()));
    const last = until < yesterday ? yesterday : until;
    const body = await registry.organisation(role.organisationId);
    const mails = [seatEnded(role, body?.name ?? role.organisationId, person, last)];
    const facts = {
      role: role.role,
      organisation: role.organisationId,
      from: person.id,
      fromName: person.name,
      until: last,
      reason,
      ...(proposal && { proposal: proposal.id, proposedBy: proposal.by.name }),
    };
    await registry.endSeat(
      { ...role, until: last },
      { actor, facts, proposal, mails, precondition },
    );
    await mailer.sendWritten(...mails);
  };
