import type { Session } from "#schemas/votes/session.ts";

/**
 * Minutes are drawn at each download, and signed ones must not change. So a vote that was opened before data format 23,
 * whose candidates lack `printedPost`, keeps the wording of its time.
 */
export const keepsOlderWording = ({ candidates }: Pick<Session, "candidates">): boolean =>
  candidates.every(({ printedPost }) => printedPost === undefined);
