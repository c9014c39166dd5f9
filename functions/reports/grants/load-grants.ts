import type { Deps } from "#functions/ports/deps.ts";
import { isStateAward } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { Id, LocalDate } from "#schemas/primitives.ts";
import { type AnsweredSubmission, listRecordedGrants, type OutsideGrant } from "./outside-grant.rules.ts";

/** Leaves out a grant whose entry in the unit's history was refused or withdrawn as a mistake. */
export async function loadValidGrants(
  { earlierAwards }: Pick<Deps, "earlierAwards">,
  answered: readonly AnsweredSubmission[],
): Promise<{ readonly grants: OutsideGrant[]; readonly voidedIds: ReadonlySet<Id> }> {
  const grants = answered.flatMap(listRecordedGrants);
  const entries = await earlierAwards.findMany(
    grants.map(({ organisationId, earlierAwardId }) => ({ organisationId, id: earlierAwardId })),
  );
  const voidedIds = new Set(entries.filter(isVoided).map(({ id }) => id));
  return { grants: grants.filter(({ earlierAwardId }) => !voidedIds.has(earlierAwardId)), voidedIds };
}

/** Loads the State awards that the national Alliance proposed, by the date of their decisions. */
export async function loadStateAwards(
  deps: Pick<Deps, "earlierAwards" | "submissions">,
  from: LocalDate,
  until: LocalDate,
): Promise<OutsideGrant[]> {
  const answers = await deps.submissions.listAnswersByDate(nationalAllianceId, from, until);
  const bySubmission = Map.groupBy(answers, ({ submissionId }) => submissionId);
  const submissions = await Promise.all([...bySubmission.keys()].map(deps.submissions.find));
  const { grants } = await loadValidGrants(
    deps,
    submissions.flatMap((submission) =>
      submission ? { submission, answers: bySubmission.get(submission.id) ?? [] } : [],
    ),
  );
  return grants.filter(({ award }) => isStateAward(award));
}
