import * as z from "zod";
import { NonEmptyString, PositiveInt } from "../primitives.ts";

/** A round's ballot encryption key pair: the public key (SPKI) and the wrapped private key, both base64. */
export const RoundKey = z.object({
  round: PositiveInt,
  publicKey: NonEmptyString,
  wrappedKey: NonEmptyString,
});
export type RoundKey = z.infer<typeof RoundKey>;
