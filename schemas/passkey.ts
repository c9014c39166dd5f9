import * as z from "zod";
import { Instant, Slug } from "./primitives.ts";

/** A registered WebAuthn credential. Only the public key is stored. */
export const Passkey = z.object({
  /** The credential id, in base64url. */
  id: z.string().regex(/^[\w-]{16,1400}$/),
  personId: Slug,
  /** The name that its owner gave it. */
  name: z.string().min(1),
  publicKey: z.string(),
  counter: z.int().nonnegative(),
  addedAt: Instant,
  removedAt: Instant.optional(),
});
export type Passkey = z.infer<typeof Passkey>;
