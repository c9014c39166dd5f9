import * as z from "zod";
import { Id, Instant, Slug, NonNegativeInt, PositiveInt, NonEmptyString } from "../primitives.ts";
import { SignedBallot } from "./ballot-box.ts";
import { Ballot } from "./ballot.ts";
import { PinnedScan } from "./opinion.ts";

/** The votes that one person transcribed from a written opinion. */
export const OpinionTranscription = z.object({ answers: Ballot.shape.answers });
export type OpinionTranscription = z.infer<typeof OpinionTranscription>;

/** A stored transcription, encrypted so that only those who may see the scan can read it. */
const StoredTranscription = z.object({ by: Slug, at: Instant, sealed: z.string() });

/**
 * The ballot from two matching transcriptions, with its member's id. It is stored encrypted until the round closes, so
 * that table access is not enough to reuse it for another member or recognise it in the box.
 */
export const AgreedBallot = z.object({
  personId: Slug,
  enteredBy: Slug,
  comparedBy: Slug,
  ballot: SignedBallot,
});
export type AgreedBallot = z.infer<typeof AgreedBallot>;

/**
 * An absent member's written vote for one round, transcribed independently by two people. It becomes a ballot only when
 * both transcriptions match, and a ballot that the member casts takes precedence.
 */
export const WrittenOpinion = z.object({
  sessionId: Id,
  round: PositiveInt,
  personId: Slug,
  scan: PinnedScan,
  /** The first transcription, by the person who runs the session. */
  entered: StoredTranscription,
  /** Everybody who was named to read it second, oldest first. Only the last may. Absent before data format 20. */
  secondReaders: z.array(z.object({ personId: Slug, namedBy: Slug, at: Instant })).optional(),
  /** The second transcription, by a person who has not seen the first. Dropped once both match. */
  compared: StoredTranscription.optional(),
  /** Nominees on which the two transcriptions differ. */
  differing: z.array(Id).optional(),
  /** The encrypted `AgreedBallot`, which is cast when the round closes. */
  ready: NonEmptyString.optional(),
  version: NonNegativeInt,
});
export type WrittenOpinion = z.infer<typeof WrittenOpinion>;
