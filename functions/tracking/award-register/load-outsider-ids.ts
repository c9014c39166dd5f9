import type { Deps } from "#functions/ports/deps.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Id } from "#schemas/primitives.ts";
import type { RegisterRow } from "#schemas/registry/register-row.ts";
import type { Organisation } from "#schemas/registry/registry.ts";

/** Finds the rows that are filed under an alliance only because their awardee has no unit. Only her paper says so. */
export async function loadOutsiderIds(
  deps: Pick<Deps, "earlierAwards" | "submissions">,
  rows: readonly RegisterRow[],
  alliances: readonly Organisation[],
): Promise<ReadonlySet<Id>> {
  const keys = rows.flatMap((row) =>
    "issuer" in row && alliances.some(({ id }) => id === row.organisationId) ? row : [],
  );
  if (keys.length === 0) return new Set();

  const entries = await deps.earlierAwards.findMany(keys);
  const verdicts = await Promise.all(entries.map((entry) => isOutsiders(deps, entry)));
  return new Set(entries.filter((_, index) => verdicts[index]).map(({ id }) => id));
}

async function isOutsiders({ submissions }: Pick<Deps, "submissions">, { id, source }: EarlierAward): Promise<boolean> {
  if (!source) return false;

  const [paper, answer] = await Promise.all([
    submissions.find(source.submissionId),
    submissions.findAnswer(source.submissionId, source.answerId),
  ]);
  const outcome = answer?.outcomes.find(({ granted }) => granted?.earlierAwardId === id);
  return outcome !== undefined && paper?.entries[outcome.entry]?.isOutsider === true;
}
