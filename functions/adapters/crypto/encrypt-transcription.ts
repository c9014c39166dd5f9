import { createCipheriv, createDecipheriv, createHmac, randomBytes } from "node:crypto";
import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { TranscriptionEncryptor } from "#functions/ports/votes/ballots.ts";
import { OpinionTranscription } from "#schemas/ballots/written-opinion.ts";
import { padToBallotSize } from "./encrypt-ballot.ts";

const byteLengths = { nonce: 12, tag: 16 } as const;

/**
 * Derives the key from the scan's bytes, which are stored only in S3. The scan's hash, which is stored in DynamoDB,
 * does not reveal the key.
 */
const deriveKey = (scan: Uint8Array): Buffer => createHmac("sha256", "suy-ton reading").update(scan).digest();

/**
 * Encrypts transcriptions of scanned opinions, padded to one size per session. The key is derived from the scan and
 * never stored.
 */
export const transcriptionEncryptor: TranscriptionEncryptor = {
  encrypt: (reading, scan, candidates) => {
    const nonce = randomBytes(byteLengths.nonce);
    const cipher = createCipheriv("aes-256-gcm", deriveKey(scan), nonce);
    const content = [cipher.update(padToBallotSize(reading, candidates)), cipher.final()];
    return Buffer.concat([nonce, ...content, cipher.getAuthTag()]).toString("base64");
  },

  decrypt: (ciphertext, scan) => {
    const bytes = Buffer.from(ciphertext, "base64");
    try {
      const nonce = bytes.subarray(0, byteLengths.nonce);
      const decipher = createDecipheriv("aes-256-gcm", deriveKey(scan), nonce);
      decipher.setAuthTag(bytes.subarray(-byteLengths.tag));
      const content = decipher.update(bytes.subarray(byteLengths.nonce, -byteLengths.tag));
      const text = Buffer.concat([content, decipher.final()]).toString("utf8");
      return OpinionTranscription.parse(JSON.parse(text));
    } catch (error) {
      throw new IllegalMove("Transcription could not be decrypted: it or its scan was altered", {
        cause: error,
      });
    }
  },
};
