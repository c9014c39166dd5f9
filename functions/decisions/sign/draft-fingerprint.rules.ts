import type { DecisionDocument } from "#schemas/documents/document.ts";
import type { Digest } from "#schemas/primitives.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";

/** The sections of a draft that are named to the signer when they change. */
export type DraftPart = "list" | "bases" | "head" | "signature" | "recipients";

/** Hashes of the draft that a page showed, small enough for a hidden form field. */
type DraftFingerprint = {
  /** SHA-256 of the whole draft. */
  readonly digest: Digest;
  readonly parts: Readonly<Record<DraftPart, string>>;
};

/** Hashes a draft as a whole and section by section, so that later changes can be detected. */
export function fingerprintDraft(paper: DecisionDocument, sha256: (text: string) => string): DraftFingerprint {
  const { articles, appendix, bases, signature, recipients, ...head } = paper;
  const shortHash = (part: unknown) => sha256(canonicalJson(part)).slice(0, partHashChars);
  return {
    digest: sha256(canonicalJson(paper)),
    parts: {
      list: shortHash({ articles, appendix }),
      bases: shortHash(bases),
      head: shortHash(head),
      signature: shortHash(signature),
      recipients: shortHash(recipients),
    },
  };
}

export const serializeDraftFingerprint = ({ digest, parts }: DraftFingerprint): string =>
  [digest, ...partNames.map((name) => parts[name])].join(".");

/** Parses a serialised draft fingerprint. Returns undefined if it is malformed. */
export function parseDraftFingerprint(text: string): DraftFingerprint | undefined {
  if (!fingerprintPattern.test(text)) return undefined;
  const [digest = "", list = "", bases = "", head = "", signature = "", recipients = ""] = text.split(".");
  return { digest, parts: { list, bases, head, signature, recipients } };
}

/** Returns the sections that differ between two draft fingerprints, or all sections if no section hash differs. */
export function changedDraftParts(shown: DraftFingerprint, current: DraftFingerprint): readonly DraftPart[] {
  const changed = partNames.filter((name) => shown.parts[name] !== current.parts[name]);
  return changed.length > 0 ? changed : partNames;
}

const partHashChars = 8;
const partNames = ["list", "bases", "head", "signature", "recipients"] as const;
const fingerprintPattern = /^[0-9a-f]{64}(?:\.[0-9a-f]{8}){5}$/u;
