import * as z from "zod";

/** The record to verify, as the user entered it: a decision number or a record id. */
export const VerifyRecordInput = z.object({ asked: z.string().max(200) });
export type VerifyRecordInput = z.infer<typeof VerifyRecordInput>;

/** One verification check: a sentence that describes it, and one for each mismatch found. */
export const VerificationCheck = z.object({
  checked: z.string(),
  differences: z.array(z.string()),
});
export type VerificationCheck = z.infer<typeof VerificationCheck>;

/** The result of verifying a record. `unreadable`: the input is neither a decision number nor an id. */
export const VerifyRecordOutput = z.discriminatedUnion("outcome", [
  z.object({ outcome: z.literal("unreadable") }),
  z.object({ outcome: z.literal("not-found"), subject: z.string() }),
  z.object({ outcome: z.literal("fits"), subject: z.string(), checks: z.array(VerificationCheck) }),
  z.object({
    outcome: z.literal("differs"),
    subject: z.string(),
    checks: z.array(VerificationCheck),
  }),
]);
export type VerifyRecordOutput = z.infer<typeof VerifyRecordOutput>;
