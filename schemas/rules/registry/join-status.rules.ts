import type { JoinRecord } from "../../registry/joining.ts";
import type { Organisation } from "../../registry/registry.ts";

/**
 * Whether an organisation is in the registry: it needed no join request, or its request was confirmed and is not a
 * duplicate.
 */
export const isListedOrganisation = ({ joining }: Pick<Organisation, "joining">): boolean =>
  joining === undefined || (joining.answer?.given === "confirmed" && joining.answer.knownAs === undefined);

/** Whether a join request still awaits an answer or the processing of that answer. */
export const isJoinRequestPending = ({ answer }: Pick<JoinRecord, "answer">): boolean => answer?.settled !== true;
