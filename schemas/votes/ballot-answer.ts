import * as z from "zod";
import { sessionRules } from "../catalogue/votes/session-rules.ts";
import { Id, StoredProse } from "../primitives.ts";

/** A voter's options for one nominee. */
export const VoteChoice = z.enum(["agree", "disagree", "return", "abstain"]);
export type VoteChoice = z.infer<typeof VoteChoice>;

/** A voter's choice for one nominee. A return needs a reason. */
export const BallotAnswer = z.discriminatedUnion("choice", [
  z.object({ nominationId: Id, choice: z.literal("agree") }),
  z.object({ nominationId: Id, choice: z.literal("disagree") }),
  z.object({ nominationId: Id, choice: z.literal("abstain") }),
  z.object({
    nominationId: Id,
    choice: z.literal("return"),
    reason: StoredProse.pipe(z.string().min(1).max(sessionRules.maxReasonLength)),
  }),
]);
export type BallotAnswer = z.infer<typeof BallotAnswer>;
