import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { getPresentRowName } from "#schemas/rules/award-standing.rules.ts";
import { findAmendedLine } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { findNewNameAnswer } from "#schemas/rules/former-names.rules.ts";
import { isSamePosition } from "#schemas/rules/registry/namesakes.rules.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";

type AnsweredMark = { readonly organisationId: string; readonly name: string; readonly mark: string };

/**
 * The answer that two people bear a corrected name marks only the corrected award. Her other title may come from a
 * dossier that was begun before, without a mark. This gives it hers if it has her post, or she would be paid for both.
 */
export async function loadTitlesMarkedByPost(
  deps: Pick<Deps, "decisions">,
  decision: Decision,
  titles: readonly PastAward[],
): Promise<PastAward[]> {
  const answered = Map.groupBy(titles.flatMap(listAnsweredMark), ({ organisationId }) => organisationId);
  const listMarks = (title: PastAward) =>
    (answered.get(title.organisationId) ?? [])
      .filter(({ name }) => isSameName(name, getPresentRowName(title)) && isUnmarked(title))
      .map(({ mark }) => mark);

  const marked = await mapInBatches(
    titles.filter((title) => listMarks(title).length > 0),
    async (title) => {
      const post = await loadPost(deps, decision, title);
      return [title, listMarks(title).find((mark) => isSamePosition(mark, post))] as const;
    },
  );
  const marks = new Map(marked);
  return titles.map((title) => (marks.get(title) === undefined ? title : { ...title, namesake: marks.get(title) }));
}

function listAnsweredMark(title: PastAward): AnsweredMark[] {
  const answer = findNewNameAnswer(title.formerNames, getPresentRowName(title));
  return answer?.whose === "another" ? [{ organisationId: title.organisationId, ...answer }] : [];
}

/** A title with an answer of its own keeps that answer. */
const isUnmarked = (title: PastAward): boolean =>
  title.namesake === undefined && findNewNameAnswer(title.formerNames, getPresentRowName(title)) === undefined;

/** Loads the post that an award's decision states today. `decision` is already loaded, and may be a draft. */
export async function loadPost(
  { decisions }: Pick<Deps, "decisions">,
  decision: Decision,
  { dossier }: PastAward,
): Promise<string | undefined> {
  const grantId = dossier?.decisionId ?? decision.id;
  const grant = grantId === decision.id ? decision : await decisions.find(grantId);
  const awardee = grant?.awardees.find(({ nominationId }) => nominationId === dossier?.id);
  if (!grant || !awardee) return undefined;
  return findAmendedLine(grant, awardee.nominationId)?.kind?.to ?? awardee.nominee.position;
}
