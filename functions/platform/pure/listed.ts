import type { Joining } from "../../../schemas/joining.ts";
import type { Organisation } from "../../../schemas/registry.ts";

/** Whether an organisation is on record, and not only asks to be. */
export const isListed = ({ joining }: Pick<Organisation, "joining">): boolean =>
  joining === undefined ||
  (joining.answer?.given === "confirmed" && joining.answer.knownAs === undefined);

/** Whether a request waits: for an answer, or for what follows from it. */
export const isWaiting = ({ answer }: Pick<Joining, "answer">): boolean => answer?.settled !== true;
