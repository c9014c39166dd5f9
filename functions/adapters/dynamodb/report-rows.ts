import type { Nomination } from "#schemas/nominations/nomination.ts";
import { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import { isDuplicate } from "#schemas/rules/blocks.rules.ts";
import { canBeSubmitted, UnsubmittedNomination } from "#schemas/submissions/unsubmitted.ts";
import { indexPartitions } from "./index-partitions.ts";
import { keys } from "./keys.ts";
import { buildReviewQueueKeys } from "./nominations/review-queue.ts";
import { buildNominationSumWrites } from "./report-sums.ts";
import type { TableWrite } from "./table-writes.ts";

/**
 * Returns what a report row holds while its nomination awaits a submission. The nomination's own item has no index left
 * for that list.
 */
export function buildUnsubmittedFields(nomination: Nomination) {
  if (!canBeSubmitted(nomination)) return undefined;

  // A page reads hundreds of these rows, and needs only one of the notes.
  const { noted: _noted, ...fields } = UnsubmittedNomination.parse(nomination);
  return {
    placePK: indexPartitions.placeOfUnsubmitted(nomination.allianceId),
    placeSK: `${nomination.createdAt}#${nomination.id}`,
    ...fields,
    ...(isDuplicate(nomination) && { noted: [{ kind: "duplicate" }] }),
  };
}

const buildListFields = (nomination: Nomination) => ({
  ...buildUnsubmittedFields(nomination),
  ...buildReviewQueueKeys(nomination),
});

/** Builds the writes for a nomination's report row and totals, on first submission and whenever the row changes. */
export function buildReportWrites(before: Nomination | undefined, after: Nomination): TableWrite[] {
  if (after.dossierVersion === 0) return [];
  const entry = ReportedNomination.parse(after);
  const previous = before && before.dossierVersion > 0 ? ReportedNomination.parse(before) : undefined;
  const listed = buildListFields(after);
  const isSameEntry = JSON.stringify(entry) === JSON.stringify(previous);
  const wasListed = before && buildListFields(before);
  if (isSameEntry && JSON.stringify(listed) === JSON.stringify(wasListed)) return [];
  return [
    {
      put: {
        ...keys.nominated(after.seasonId, after.id),
        ...listed,
        ...entry,
      },
    },
    ...(isSameEntry ? [] : buildNominationSumWrites(previous, entry)),
  ];
}
