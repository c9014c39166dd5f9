import * as z from "zod";
import { Instant, Slug, NonNegativeInt, NonEmptyString } from "../primitives.ts";

/** A registered WebAuthn credential. Only the public key is stored. */
export const Passkey = z.object({
  /** The credential id, in base64url. */
  id: z.string().regex(/^[\w-]{16,1400}$/),
  personId: Slug,
  /** The name that its owner gave it. */
  name: NonEmptyString,
  publicKey: z.string(),
  counter: NonNegativeInt,
  addedAt: Instant,
  removedAt: Instant.optional(),
});
export type Passkey = z.infer<typeof Passkey>;
