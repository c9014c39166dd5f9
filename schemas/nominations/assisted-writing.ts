import * as z from "zod";
import { Digest, Instant, Slug } from "../primitives.ts";

/** A part of a dossier written on a cooperative's behalf that its officer confirms separately. */
export const FactName = z.enum(["nominee", "achievements", "earlierAwards", "papers"]);
export type FactName = z.infer<typeof FactName>;

/** An officer's confirmation or dispute of one fact. It is valid only while the fact still matches `digest`. */
export const CheckedFact = z.object({
  digest: Digest,
  personId: Slug,
  at: Instant,
  /** The officer's objection. Absent if the fact was confirmed. */
  wrong: z.string().optional(),
  /** Somebody in the province's office confirmed it, as a copy of the unit's signed papers. */
  onPaper: z.literal(true).optional(),
  /** Set by a comparison after appraisal. It also covers the merit line and the scores, which are in no fact. */
  textDigest: z.string().optional(),
});
export type CheckedFact = z.infer<typeof CheckedFact>;

/**
 * Records that a provincial reviewer or the desk wrote a dossier on a cooperative's behalf, with its officers'
 * confirmations.
 */
export const AssistedWriting = z.object({
  personId: Slug,
  checked: z.partialRecord(FactName, CheckedFact),
});
export type AssistedWriting = z.infer<typeof AssistedWriting>;

/** Whether a dossier rests on the office's declaration that it copies the unit's signed papers. */
export const isPaperDossier = ({ writing }: { readonly writing?: AssistedWriting | undefined }): boolean =>
  Object.values(writing?.checked ?? {}).some(({ onPaper }) => onPaper);
