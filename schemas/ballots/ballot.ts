import * as z from "zod";
import { Id, PositiveInt } from "../primitives.ts";
import { BallotAnswer } from "../votes/ballot-answer.ts";

/** A ballot's secret receipt code, known only to the voter. It reveals how the ballot voted. */
export const BallotReceipt = z.string().regex(/^[0-9A-Z]{16}$/);
export type BallotReceipt = z.infer<typeof BallotReceipt>;

/** The decrypted content of a ballot. */
export const Ballot = z.object({
  sessionId: Id,
  round: PositiveInt,
  receipt: BallotReceipt,
  /** Empty if every nominee on whom the member could vote has withdrawn. */
  answers: z.array(BallotAnswer),
});
export type Ballot = z.infer<typeof Ballot>;
