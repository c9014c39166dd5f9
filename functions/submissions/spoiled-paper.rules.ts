import { listRepeatedProposals } from "#functions/nominations/eligibility/duplicates.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isDuplicate } from "#schemas/rules/blocks.rules.ts";
import { proposedAward } from "#schemas/rules/registry/cluster.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { canBeSubmitted } from "#schemas/submissions/unsubmitted.ts";

/** A double click may already have put this submission on its dossiers. */
export const selectUnrecorded = ({ id }: ProvinceSubmission, listed: readonly Nomination[]): Nomination[] =>
  listed.filter(({ provinceSubmission }) => provinceSubmission?.id !== id);

/**
 * Lists the dossiers that keep a drawn paper from being recorded. A nomination for a national award that ended after
 * the drawing stays on the signed list. Any other paper would get an award for it, so all its dossiers must still wait.
 */
export function listSpoilingDossiers(submission: ProvinceSubmission, dossiers: readonly Nomination[]): Nomination[] {
  const listed = selectUnrecorded(submission, dossiers);
  const open = listed.filter(({ state }) => state !== "closed");
  const versions = new Map(submission.entries.map((entry) => [entry.nominationId, entry.dossierVersion]));
  // A paper of an earlier release may list a nominee twice.
  const repeated = listRepeatedProposals(open.map((one) => ({ ...one, award: proposedAward(one) })));
  const duplicateIds = new Set([...open.filter(isDuplicate), ...repeated].map(({ id }) => id));
  const hasChanged = (one: Nomination) =>
    submission.kind
      ? !canBeSubmitted(one) || versions.get(one.id) !== one.dossierVersion
      : one.provinceSubmission !== undefined || open.length === 0;
  return listed.filter((one) => hasChanged(one) || duplicateIds.has(one.id));
}
