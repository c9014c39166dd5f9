import type { Id } from "../../../schemas/primitives.ts";
import type { CastSeals } from "../../ports/ballots.ts";
import { s3LockedMarks, type Stamping } from "./s3-locked-marks.ts";

/** That somebody has voted, stamped by what casts. */
export const s3CastSeals = (bucket: string, stamping: Stamping): CastSeals => {
  const marks = s3LockedMarks(bucket, stamping);
  const voted = (sessionId: Id, round: number) => ({
    folder: `casts/${sessionId}/${round}/`,
    of: { sessionId, round },
  });
  return {
    add: (sessionId, round, personId, at) => marks.add(voted(sessionId, round), personId, at),
    all: (sessionId, round) => marks.all(voted(sessionId, round)),
  };
};
