import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { holdsAward } from "#schemas/rules/award-claims.rules.ts";
import { normalisePersonName, normaliseUnitForMatch } from "#schemas/values/normalise-text.ts";
import type { WaitingListWithHistory } from "../session-nominations.ts";

const nameKey = (name: string): string => normaliseUnitForMatch(normalisePersonName(name));

/**
 * Loads the dossiers that a body has proposed or is voting on, where a waiting one has the same name. Earlier releases
 * accepted a nominee's second dossier.
 */
export async function loadEarlierProposals(
  { nominations }: Pick<Deps, "nominations">,
  { nominations: waiting, earlier, meetings }: WaitingListWithHistory,
): Promise<Nomination[]> {
  const waitingIds = new Set(waiting.map(({ id }) => id));
  const names = new Set(waiting.map(({ nominee }) => nameKey(nominee.name)));
  const ids = [
    ...earlier.flatMap(({ state, candidates }) => (state === "cancelled" ? [] : candidates)),
    ...meetings.flatMap(({ entries }) => entries.filter(({ rank }) => rank !== undefined)),
  ].flatMap(({ nominationId, name }) =>
    !waitingIds.has(nominationId) && names.has(nameKey(name)) ? [nominationId] : [],
  );
  const found = await nominations.findMany([...new Set(ids)]);
  return found.filter((one) => holdsAward(one));
}
