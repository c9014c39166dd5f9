import { refreshConcerns, type RefreshDeps } from "#functions/nominations/concerns/refresh-concerns.ts";
import { listRepeatedProposals, proposalKey } from "#functions/nominations/eligibility/duplicates.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { holdsAward } from "#schemas/rules/award-claims.rules.ts";
import { isDuplicate } from "#schemas/rules/blocks.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { UnsubmittedNomination } from "#schemas/submissions/unsubmitted.ts";
import { loadStandingPapers } from "./load-standing-papers.ts";

/**
 * Finds a nominee whom a paper would propose for one award a second time, by itself or after a sent one. A flag's
 * runner-up may have a dossier for the certificate too, which no claim shows.
 */
export async function findRepeatedProposal(
  deps: RefreshDeps & Pick<Deps, "submissions">,
  listed: readonly UnsubmittedNomination[],
  papers: readonly ProvinceSubmission[],
): Promise<UnsubmittedNomination | undefined> {
  const current = await refreshConcerns(deps, await deps.nominations.findMany(listed.map(({ id }) => id)));
  const [repeated] = [...current.filter(isDuplicate), ...listRepeatedProposals(listed)];
  if (repeated) return repeated;

  const sent = papers.filter(({ issue, seasonId }) => issue && listed.some((one) => one.seasonId === seasonId));
  const unitIds = listed.map(({ nominee }) => nominee.organisationId);
  const byKey = new Map(listed.map((one) => [proposalKey(one), one]));
  for (const { paper, lines } of await loadStandingPapers(deps, sent, unitIds)) {
    for (const { nominationId, award, nominee, name } of lines) {
      const again = award && nominee && byKey.get(proposalKey({ award, nominee: { ...nominee, name } }));
      if (again?.seasonId !== paper.seasonId || nominationId === undefined || nominationId === again.id) continue;
      const first = await deps.nominations.find(nominationId);
      if (first && holdsAward(first, again.award)) return again;
    }
  }
  return undefined;
}
