import * as z from "zod";
import { AwardCodeSchema } from "../catalogue-codes.ts";
import { Id, Instant, Slug } from "../primitives.ts";
import { Seat } from "../registry/registry.ts";

/** A press of "Submit" on a dossier or a people list that is not carried out yet. Deadlines are judged at `at`. */
export const SubmitAttempt = z.object({
  at: Instant,
  seat: Seat.extend({ personId: Slug }),
  /** Of a dossier's text and scores. Without it, any later edit counts as a change. */
  textDigest: z.string().optional(),
  /** The files and uploads that were there. An upload already has the id of its file. */
  fileIds: z.array(Id),
  /** The uploads that it waits for. */
  uploadIds: z.array(Id),
  /** To the reasons for a return. */
  reply: z.string().optional(),
  /** Somebody has since removed a file or an upload. */
  hasRemoval: z.literal(true).optional(),
  /** When it was cancelled or failed. For a day, a further attempt of the same content still has its time. */
  stoppedAt: Instant.optional(),
});
export type SubmitAttempt = z.infer<typeof SubmitAttempt>;

/** A dossier or a list whose attempt the sweep has to follow. */
export const WaitingSubmitAttempt = z.object({ id: Id, seasonId: Slug, award: AwardCodeSchema, press: SubmitAttempt });
export type WaitingSubmitAttempt = z.infer<typeof WaitingSubmitAttempt>;

export const isWaiting = (press: SubmitAttempt | undefined): boolean =>
  press !== undefined && press.stoppedAt === undefined;
