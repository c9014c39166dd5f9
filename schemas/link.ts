import * as z from "zod";
import { Digest, Instant, Slug } from "./primitives.ts";
import { RoleName } from "./registry.ts";

/** What a link lets its holder do. */
export const LinkPurpose = z.enum([
  "review",
  "ballot",
  "chair",
  "sign",
  "seat",
  "unit",
  "facts",
  "pledge",
  "scores",
  "report",
  "question",
  "office",
]);
export type LinkPurpose = z.infer<typeof LinkPurpose>;

/** Why a link no longer works; shown to whoever still follows it. */
export const VoidReason = z.enum([
  "resent",
  "reassigned",
  "address-changed",
  "recused",
  "withdrawn",
  "new-version",
  "role-passed",
  "superseded",
  "cancelled",
  "mandate-ended",
]);
export type VoidReason = z.infer<typeof VoidReason>;

/** A link as the store keeps it: by the SHA-256 of its 256 random bits, bound to one act. */
export const Link = z.object({
  hash: Digest,
  purpose: LinkPurpose,
  /**
   * The nomination, session, decision, change of a seat or cooperative it is about; of a review the person for whom
   * reviews wait.
   */
  subjectId: Slug,
  /** The visit of a nomination's stage, or the round of a session; 1 for a decision; the version of a request or a draft. */
  occasion: z.int().positive(),
  personId: Slug,
  /** The member for whom a deputy votes; seat and organisation are that member's. */
  deputyFor: Slug.optional(),
  role: RoleName,
  organisationId: Slug,
  email: z.email(),
  dossierHash: Digest.optional(),
  /** `{nomination}/{visit}-{dossier hash}`, when a link to a reviewer's list was emailed about one review only. */
  soleReview: z.string().optional(),
  issuedAt: Instant,
  expires: Instant,
  void: VoidReason.optional(),
  /** By which it is known that this system made it; missing in one that somebody wrote into the table. */
  stamp: z.string().optional(),
});
export type Link = z.infer<typeof Link>;

/** A link that is still to be made. */
export const NewLink = Link.omit({ hash: true, issuedAt: true, void: true, stamp: true });
export type NewLink = z.infer<typeof NewLink>;
