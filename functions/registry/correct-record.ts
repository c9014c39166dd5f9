import type { Person } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { Telling } from "../nominations/tell-today.ts";
import { inviteAtNewAddress } from "../votes/invite-at-new-address.ts";
import type { World } from "../ports/deps.ts";
import type { SeatWord } from "../ports/seat-log.ts";
import { passWorkOn } from "./pass-work-on.ts";
import { recordCorrected } from "./people.mails.ts";

/** What the registry said of somebody and shall say; `occasion` is the same for a repeat. */
export type Correction = {
  readonly was: Pick<Person, "email" | "name">;
  readonly now: Person;
  readonly by: string;
  readonly reason: string;
  readonly occasion: string;
};

/** Writes a correction, with the mails that tell of it at the address of before and at a new one. */
export const writeCorrection =
  ({ registry }: Pick<World, "registry">) =>
  (
    correction: Correction,
    word: Pick<SeatWord, "actor" | "precondition" | "proposal">,
  ): Promise<void> => {
    const { was, now, reason } = correction;
    const facts = {
      person: now.id,
      fromName: was.name,
      fromEmail: was.email,
      toName: now.name,
      email: now.email,
      reason,
      ...(word.proposal && { proposal: word.proposal.id }),
    };
    const mails = recordCorrected(correction);
    return registry.keep({ people: [now] }, { kind: "corrected", facts, mails, ...word });
  };

/**
 * Sends those mails, and asks again at a new address for all that waits: links that went to the one of
 * before are void. Safe to repeat.
 */
export const followCorrection =
  (world: Telling & Pick<World, "decisions">) =>
  async (correction: Correction): Promise<void> => {
    const { was, now, occasion } = correction;
    await world.mailer.sendWritten(...recordCorrected(correction));
    if (was.email === now.email) return;
    for (const seat of await world.registry.seatsOf(now.id, dayOf(world.clock.now())))
      await passWorkOn(world)(seat, now, `c${occasion}`);
    await inviteAtNewAddress(world)(now, occasion);
  };
