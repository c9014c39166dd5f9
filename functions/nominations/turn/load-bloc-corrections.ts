import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { selectAwaitingScore } from "../scores/correction/score-correction.rules.ts";
import { votingScopes } from "../stages/desk-actions.rules.ts";

/** Loads the nominations whose score is being corrected in the blocs that these wait for. */
export async function loadBlocCorrections(
  { nominations, sessions }: Pick<Deps, "nominations" | "sessions">,
  waiting: readonly ListedNomination[],
): Promise<Nomination[]> {
  const scopes = waiting.filter(isProvincial).flatMap(votingScopes);
  const ids = scopes.length === 0 ? [] : await sessions.listAwaitingScoreIds(scopes);
  return ids.length === 0 ? [] : selectAwaitingScore(await nominations.findMany([...new Set(ids)]));
}
