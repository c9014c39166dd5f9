import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { FormerName } from "#schemas/nominations/former-name.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { getPresentRowName } from "#schemas/rules/award-standing.rules.ts";
import { findAmendedLine } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { findNewNameAnswer } from "#schemas/rules/former-names.rules.ts";
import { isSamePosition } from "#schemas/rules/registry/namesakes.rules.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";
import { listMergedUnits, type YearTitles } from "./title-histories.rules.ts";

type NewNameAnswer = NonNullable<FormerName["newName"]>;

/** Loads the post that an award's decision states today. */
export type PostLoader = (award: PastAward) => Promise<string | undefined>;

/**
 * The answer that two people bear a corrected name marks only the corrected award. Her other awards, in the unit or in
 * those of its mergers, may lack the mark. This repeats the answer on each that has her post, or she would be paid twice.
 */
export async function loadTitlesMarkedByPost(loadPost: PostLoader, { rows, units }: YearTitles): Promise<PastAward[]> {
  const answered = Map.groupBy(
    rows.filter((row) => listAnswer(row).length > 0),
    ({ organisationId }) => organisationId,
  );
  if (answered.size === 0) return [...rows];

  const listAnswers = (row: PastAward) =>
    listJoinedUnitIds(row.organisationId, units)
      .flatMap((id) => answered.get(id) ?? [])
      .flatMap(listAnswer)
      .filter(({ name }) => isSameName(name, getPresentRowName(row)));

  return mapInBatches(rows, async (row) => {
    const candidates = isUnmarked(row) ? listAnswers(row) : [];
    const post = candidates.length > 0 ? await loadPost(row) : undefined;
    const answer = candidates.find(({ mark }) => isSamePosition(mark, post));
    return answer ? withNewNameAnswer(row, answer) : row;
  });
}

/** Includes a successor's other predecessors, so that all titles which count together get the same answers. */
function listJoinedUnitIds(unitId: string, units: YearTitles["units"]): string[] {
  const joined = listMergedUnits(unitId, units).flatMap(({ id }) => listMergedUnits(id, units));
  return [...new Set(joined.map(({ id }) => id))];
}

function listAnswer(row: PastAward): NewNameAnswer[] {
  const answer = findNewNameAnswer(row.formerNames, getPresentRowName(row));
  return answer?.whose === "another" ? [answer] : [];
}

/** A title with an answer of its own keeps that answer. */
const isUnmarked = (title: PastAward): boolean =>
  title.namesake === undefined && findNewNameAnswer(title.formerNames, getPresentRowName(title)) === undefined;

/** Marks only the present name. `namesake` would also mark the former ones, and part the awards that still bear them. */
const withNewNameAnswer = (row: PastAward, newName: NewNameAnswer): PastAward => ({
  ...row,
  formerNames: [...(row.formerNames ?? []), { name: newName.name, whose: "own", newName }],
});

/** Reads each decision once. `decision` is already loaded, and may be a draft. */
export function createPostLoader({ decisions }: Pick<Deps, "decisions">, decision: Decision): PostLoader {
  const grants = new Map<string, Promise<Decision | undefined>>([[decision.id, Promise.resolve(decision)]]);
  return async ({ dossier }) => {
    if (!dossier) return undefined;
    const grant = await grants.getOrInsertComputed(dossier.decisionId, (id) => decisions.find(id));
    const awardee = grant?.awardees.find(({ nominationId }) => nominationId === dossier.id);
    if (!grant || !awardee) return undefined;
    return findAmendedLine(grant, awardee.nominationId)?.kind?.to ?? awardee.nominee.position;
  };
}
