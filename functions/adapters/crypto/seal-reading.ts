import { createCipheriv, createDecipheriv, createHmac, randomBytes } from "node:crypto";
import { PaperReading } from "../../../schemas/ballots/written-opinion.ts";
import { IllegalMove } from "../../platform/pure/errors.ts";
import type { ReadingSealer } from "../../ports/ballots.ts";
import { padded } from "./seal-ballot.ts";

const lengths = { nonce: 12, tag: 16 } as const;

/**
 * The key comes from all the bytes of the paper, which lie in the bucket and not in a table; their
 * digest, which does, does not give it.
 */
const keyOf = (paper: Uint8Array): Buffer =>
  createHmac("sha256", "suy-ton reading").update(paper).digest();

/** Readings of papers, of one size for all in a session, under keys that are nowhere kept. */
export const readingSealer: ReadingSealer = {
  seal: (reading, paper, candidates) => {
    const nonce = randomBytes(lengths.nonce);
    const cipher = createCipheriv("aes-256-gcm", keyOf(paper), nonce);
    const content = [cipher.update(padded(reading, candidates)), cipher.final()];
    return Buffer.concat([nonce, ...content, cipher.getAuthTag()]).toString("base64");
  },

  open: (sealed, paper) => {
    const bytes = Buffer.from(sealed, "base64");
    try {
      const nonce = bytes.subarray(0, lengths.nonce);
      const decipher = createDecipheriv("aes-256-gcm", keyOf(paper), nonce);
      decipher.setAuthTag(bytes.subarray(-lengths.tag));
      const content = decipher.update(bytes.subarray(lengths.nonce, -lengths.tag));
      const text = Buffer.concat([content, decipher.final()]).toString("utf8");
      return PaperReading.parse(JSON.parse(text));
    } catch (error) {
      throw new IllegalMove("a reading was altered, or its paper", { cause: error });
    }
  },
};
