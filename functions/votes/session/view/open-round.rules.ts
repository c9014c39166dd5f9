import type { Session } from "#schemas/votes/session.ts";

/** The value of `data-open-round`, by which the demonstration's host finds a vote that it can finish. */
export const labelOpenRound = ({ id, round, state }: Session): string | undefined =>
  state === "open" ? `${id} ${round}` : undefined;
