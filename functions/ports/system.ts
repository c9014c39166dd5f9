import type { Id, Instant } from "../../schemas/primitives.ts";

/** Now. The only source of time. */
export type Clock = { readonly now: () => Instant };

/** The only source of chance. */
export type Random = {
  /** A new identifier: `n` nomination, `f` file, `s` session, `d` decision, `l` list, `h` hook. */
  readonly id: (kind: "n" | "f" | "s" | "d" | "l" | "h") => Id;
  /** 256 random bits, base64url. */
  readonly token: () => string;
  /** Eight digits that somebody types from a mail. */
  readonly code: () => string;
  /** Sixteen characters of a receipt that can be read aloud. */
  readonly receipt: () => string;
  /** The same things in an order that tells nothing. */
  readonly shuffled: <Thing>(things: readonly Thing[]) => Thing[];
};

/** SHA-256 of a text, in hexadecimal. */
export type Digester = (text: string) => string;
