import * as z from "zod";
import { Digest, Instant, Slug } from "./primitives.ts";
import { RoleName, SigningCapacitySchema } from "./registry/registry.ts";

/** The emailed link that authenticated the signer. */
const SigningLink = z.object({
  role: RoleName,
  organisationId: Slug,
  email: z.email(),
  /** SHA-256 of the link's token, which is its key in the link store. */
  hash: Digest,
  mailedAt: Instant,
});
type SigningLink = z.infer<typeof SigningLink>;

/**
 * The signer's approval of a decision: who signed, in what capacity (`own` if absent), how they were authenticated, and
 * which draft they saw.
 */
export const DecisionApproval = z.object({
  personId: Slug,
  name: z.string(),
  signsAs: SigningCapacitySchema.optional(),
  at: Instant,
  by: z.enum(["mailed-link", "passkey"]),
  link: SigningLink,
  /** SHA-256 of the draft that was shown: the whole document except its number and date. */
  draft: Digest,
});
export type DecisionApproval = z.infer<typeof DecisionApproval>;
