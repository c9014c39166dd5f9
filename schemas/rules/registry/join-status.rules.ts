import type { LocalDate } from "../../primitives.ts";
import type { JoinRecord } from "../../registry/joining.ts";
import type { Organisation, PersonRole } from "../../registry/registry.ts";
import { isCurrentOrFuture } from "../../values/dates.ts";

/**
 * Whether an organisation is in the registry: it needed no join request, or its request was confirmed and is not a
 * duplicate.
 */
export const isListedOrganisation = ({ joining }: Pick<Organisation, "joining">): boolean =>
  joining === undefined || (joining.answer?.given === "confirmed" && joining.answer.knownAs === undefined);

/** Whether a join request still awaits an answer or the processing of that answer. */
export const isJoinRequestPending = ({ answer }: Pick<JoinRecord, "answer">): boolean => answer?.settled !== true;

/**
 * Lists the current and future terms. An applicant stays the officer of a refused or duplicate request, but that seat
 * has no work, and is left out.
 */
export const listLiveTerms = (
  terms: readonly PersonRole[],
  organisations: readonly Organisation[],
  today: LocalDate,
): PersonRole[] =>
  terms.filter((term) => {
    const unit = organisations.find(({ id }) => id === term.organisationId);
    if (unit?.joining?.answer?.settled && !isListedOrganisation(unit)) return false;
    return isCurrentOrFuture(term, today);
  });
