import type { Deps } from "#functions/ports/deps.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { selectNomineeHistory } from "#schemas/rules/award-history.rules.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { isSamePosition } from "#schemas/rules/registry/namesakes.rules.ts";
import type { UnitAwards } from "../eligibility/past-awards.rules.ts";
import type { NewNameQuestion } from "./name-question.rules.ts";

/**
 * Loads the question on a person's corrected name, if that name has awards under another post. `renamed` has the new
 * name and the present post. Only a dossier says under which post an award was given. A revoked award counts, because
 * its list may have paid.
 */
export async function loadNewNameQuestion(
  { nominations }: Pick<Deps, "nominations">,
  renamed: Pick<Nominee, "kind" | "name" | "namesake" | "position">,
  correctedId: Id,
  { awards, names }: UnitAwards,
): Promise<NewNameQuestion | undefined> {
  const { kind, name, namesake, position = namesake } = renamed;
  if (kind !== "individual" || position === undefined) return undefined;

  const others = awards.filter(({ dossier }) => dossier?.id !== correctedId);
  const history = selectNomineeHistory({ kind, name }, others, names);
  const dossiers = await nominations.findMany(history.flatMap(({ dossier }) => dossier?.id ?? []));
  const posts = new Map(dossiers.map((dossier) => [dossier.id, printedNominee(dossier).position]));

  const held = history.map((award) => ({ award, position: award.dossier && posts.get(award.dossier.id) }));
  const hasOtherPost = held.some((one) => one.position !== undefined && !isSamePosition(one.position, position));
  return hasOtherPost ? { name, position, mark: namesake ?? position, held } : undefined;
}
