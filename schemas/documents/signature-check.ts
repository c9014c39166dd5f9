import * as z from "zod";

/** An office's paper is signed by its head, and then for the seal, number, day and month. Initials add more. */
export const maxSignatures = 16;

/** Why nobody may file a digitally signed PDF. */
export const SignatureProblem = z.enum([
  /** A signature does not match the bytes that it covers. */
  "broken",
  /** A program rewrote the file after a signature, which broke that signature and hid it. */
  "hidden-signature",
  /** The signatures are intact, but a page or an annotation changed after the first one. */
  "edited",
  /** The system cannot tell whether the file was changed, or not within its limits. */
  "unsupported",
]);
export type SignatureProblem = z.infer<typeof SignatureProblem>;

/** Why a PDF that is unchanged since its signing is still not confirmed as the signed, drawn paper. */
export const SignatureDoubt = z.enum([
  /** Its pages are not the drawn ones, or it is one of several files. */
  "not-compared",
  "sha1",
  /** RSA's DigestInfo lacks its NULL parameter. */
  "nonstandard-encoding",
  /** Data follows the last signature, and changes no page. */
  "saved-again",
]);
export type SignatureDoubt = z.infer<typeof SignatureDoubt>;

/** Lists each doubt once, in a fixed order. */
export const listDoubts = (found: readonly (SignatureDoubt | undefined)[]): SignatureDoubt[] =>
  SignatureDoubt.options.filter((doubt) => found.includes(doubt));
