import type { Mail } from "../../schemas/mail.ts";
import type { NewSeatEvent, SeatProposal } from "../../schemas/seat-change.ts";

/** Throws to stop a registry write. No other logged change can come between this check and the write. */
export type Precondition = () => Promise<void>;

/** By whose word a seat passes, what the log says of it, and the proposal that is answered with it. */
export type SeatWord = Pick<NewSeatEvent, "actor" | "facts"> & {
  readonly precondition?: Precondition | undefined;
  readonly proposal?: SeatProposal | undefined;
  /** Written together with the change, so that nobody loses or gets a seat unheard. */
  readonly mails?: readonly Mail[];
};
