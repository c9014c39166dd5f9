import * as z from "zod";
import { AwardCodeSchema } from "../catalogue-codes.ts";
import { TableNote } from "../documents/table.ts";
import { Id, Instant, Slug, NonNegativeInt, PositiveInt, StoredLine, StoredProse } from "../primitives.ts";
import { Merit } from "./merit.ts";
import { Nominee } from "./nomination.ts";
import { SubmitAttempt } from "./submit-attempt.ts";

/** One nominee of an uploaded list, with the number of their spreadsheet row. */
export const ListedPerson = z.object({
  nomineeName: StoredLine.pipe(z.string().max(200)),
  position: StoredLine.pipe(z.string().max(200)),
  achievements: StoredProse.pipe(z.string().max(8000)),
  earlierAwards: StoredProse.pipe(z.string().max(4000)),
  row: PositiveInt,
  merit: Merit.optional(),
  salutation: Nominee.shape.salutation,
  namesake: Nominee.shape.namesake,
  /** Which of the unit's people of this name the row says it is, as typed. */
  whichPerson: z.string().optional(),
});
export type ListedPerson = z.infer<typeof ListedPerson>;

/** Only an unconfirmed list expires. Once it has nominations, their pages and reviews need it. */
export const unconfirmedListDays = 180;

/** A bulk nomination: people uploaded in one spreadsheet for the same award and season. */
export const PeopleList = z.object({
  id: Id,
  /** The nominating organisation. Its officers can see the list. */
  ownerId: Slug,
  seasonId: Slug,
  award: AwardCodeSchema,
  at: Instant,
  people: PositiveInt,
  /** Names that occur more than once and may be duplicates. */
  namesakes: z.array(z.string()),
  /** What the reader quoted, skipped or converted. Confirming clears it, because a remark may tell of an illness. */
  notes: z.array(TableNote).readonly().optional(),
  /** The target state for every row: only validated, a draft each, a submitted dossier each, or withdrawn. */
  state: z.enum(["checked", "drafted", "submitted", "discarded"]),
  /** How many rows, in order, have reached that state. */
  done: NonNegativeInt,
  /** Set while a submission waits for a scan, and until every row is submitted or discarded. */
  press: SubmitAttempt.optional(),
  /** The `textDigest` of each row at that attempt, by row number. */
  rowDigests: z.record(z.string(), z.string()).optional(),
  /** Written only by release 0.7.0: when "Submit" was last pressed on the season's closing day. */
  pressedAt: Instant.optional(),
  version: NonNegativeInt,
});
export type PeopleList = z.infer<typeof PeopleList>;
