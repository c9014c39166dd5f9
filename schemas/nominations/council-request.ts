import * as z from "zod";
import { DossierFile } from "../files/dossier.ts";
import { Id, Instant, NonNegativeInt, PositiveInt } from "../primitives.ts";

/** Nothing records who asked, so the limit applies to the nominee and not to the member. */
export const maxOpenRequests = 5;

/**
 * The council's requests about one nominee in one session. It repeats what the nomination's events say, so that a
 * ballot or a decision needs one query for all its nominees.
 */
export const RequestCount = z.object({
  sessionId: Id,
  nominationId: Id,
  asked: PositiveInt,
  open: NonNegativeInt,
  lastAnsweredAt: Instant.optional(),
});
export type RequestCount = z.infer<typeof RequestCount>;

/** A file of a unit's answer. The answer's event holds it, so the audit chain covers its hash. */
export const AddendumFile = DossierFile.options[0].pick({
  id: true,
  name: true,
  size: true,
  type: true,
  mediaType: true,
  sha256: true,
  pages: true,
  key: true,
  versionId: true,
});
export type AddendumFile = z.infer<typeof AddendumFile>;
