import type { Deps } from "#functions/ports/deps.ts";
import type { RegisterRow } from "#schemas/registry/register-row.ts";
import { awardRowStanding } from "#schemas/rules/award-standing.rules.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { normalisePersonName } from "#schemas/values/normalise-text.ts";

/**
 * Loads the posts of the people who have no mark, but stand beside a namesake who has one, by nomination id. Of two
 * people of one name only the later is marked, and a row holds no other post.
 */
export async function loadUnmarkedPosts(
  { nominations }: Pick<Deps, "nominations">,
  rows: readonly RegisterRow[],
): Promise<ReadonlyMap<string, string | undefined>> {
  const toKey = (row: RegisterRow) => `${row.organisationId} ${normalisePersonName(awardRowStanding(row).name)}`;
  const markedKeys = new Set(rows.filter(({ namesake }) => namesake !== undefined).map(toKey));
  const ids = rows.flatMap((row) => {
    const isUnmarked = row.namesake === undefined && markedKeys.has(toKey(row));
    return isUnmarked && "dossier" in row && row.dossier ? row.dossier.id : [];
  });

  const dossiers = ids.length === 0 ? [] : await nominations.findMany(ids);
  return new Map(dossiers.map((dossier) => [dossier.id, printedNominee(dossier).position]));
}
