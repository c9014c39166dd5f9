import * as z from "zod";
import { LocalDate } from "../primitives.ts";
import { CertificateClaims } from "../submissions/submission-reference.ts";
import { SignatureDoubt, SignatureProblem } from "./signature-check.ts";

/** The certificate of a signature that verifies. Nothing says who holds it, who issued it, or whether it was revoked. */
const SignerFacts = z.object({
  claims: CertificateClaims,
  validFrom: LocalDate,
  allowsSigning: z.boolean(),
  /** Its signature has no doubt. */
  isConfirmed: z.boolean(),
});
export type SignerFacts = z.infer<typeof SignerFacts>;

/** What the check of an uploaded PDF found. Each route's rule decides from these facts, without the file. */
export const SignedCopyFacts = z.object({
  /** If it is set, the check has ended early, and the other facts may be incomplete. */
  problem: SignatureProblem.optional(),
  signers: z.array(SignerFacts),
  /** A signature states the content's digest, but its algorithm or certificate cannot be checked. */
  hasUnverifiedSigner: z.boolean(),
  doubts: z.array(SignatureDoubt),
  /** Set if this system drew the file. `drawn-list` names the same awardees as the drawn paper. */
  embedded: z.enum(["drawn-list", "minutes", "other"]).optional(),
  /**
   * Set if there is a drawn paper to compare with. `filled-in` means that only the letterhead differs, which the office
   * completes on a blank paper.
   */
  pages: z.enum(["same", "filled-in", "scan", "other"]).optional(),
});
export type SignedCopyFacts = z.infer<typeof SignedCopyFacts>;

/** The days on which a paper can have been signed. The time that a signer claims is the signer's choice. */
export type SigningDays = { readonly from: LocalDate; readonly until: LocalDate };

export const wasValidDuring = ({ validFrom, claims }: SignerFacts, { from, until }: SigningDays): boolean =>
  validFrom <= until && claims.validUntil >= from;

export const isSigned = ({ signers, hasUnverifiedSigner }: SignedCopyFacts): boolean =>
  signers.length > 0 || hasUnverifiedSigner;
