import * as z from "zod";
import { Digest, Instant, Slug, PositiveInt } from "../primitives.ts";
import { RoleName } from "../registry/registry.ts";

/** The action that an emailed link authorises. */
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

/**
 * The purposes of the emailed links that stand for a task of their own. Such links are indexed by address, so adding an
 * existing purpose needs a migration that runs `indexLinks`.
 */
export const linkedTaskKinds = [
  "ballot",
  "chair",
  "seat",
  "facts",
  "scores",
  "report",
  "question",
  "office",
  "pledge",
] as const satisfies readonly LinkPurpose[];

/** Why an emailed link was revoked. Shown to a recipient who still opens it. */
export const LinkVoidReason = z.enum([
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
export type LinkVoidReason = z.infer<typeof LinkVoidReason>;

/** A stored emailed link that authorises one action. Its key is the SHA-256 of its 256-bit random token. */
export const Link = z.object({
  hash: Digest,
  purpose: LinkPurpose,
  /**
   * The id of the nomination, session, decision, seat change or cooperative. For a review link, the id of the reviewer.
   */
  subjectId: Slug,
  /** The stage sequence number, the session's round, or the version of a request or draft. Always 1 for a decision. */
  occasion: PositiveInt,
  personId: Slug,
  /** The member for whom a deputy votes. `role` and `organisationId` are that member's. */
  deputyFor: Slug.optional(),
  role: RoleName,
  organisationId: Slug,
  email: z.email(),
  dossierHash: Digest.optional(),
  /** Only links from before format 20 have it. It is unused, but their signatures cover the parsed record. */
  soleReview: z.string().optional(),
  issuedAt: Instant,
  expires: Instant,
  void: LinkVoidReason.optional(),
  /** The system's signature. A link written directly into the table lacks it. */
  stamp: z.string().optional(),
});
export type Link = z.infer<typeof Link>;

export const NewLink = Link.omit({ hash: true, issuedAt: true, void: true, stamp: true });
export type NewLink = z.infer<typeof NewLink>;

/** Returns the input for a new link with the rights of an earlier one. */
export const copyLink = ({ hash: _hash, issuedAt: _issuedAt, void: _void, stamp: _stamp, ...link }: Link): NewLink =>
  link;

/** Links that one signed-in person may have issued by a button. It keeps an account from filling the table. */
export const maxOpenedLinksPerHour = 60;
