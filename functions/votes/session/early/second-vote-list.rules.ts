import { isKeptBack } from "#functions/nominations/stages/waiting.rules.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";

type SuggestedList = { readonly listed: readonly ListedNomination[]; readonly keptReason: string };

/**
 * Suggests whom a new vote lists. Those whom an unfinished vote kept back stay back, for the same reason. If nobody
 * else waits, the organiser has come for them.
 */
export function suggestList(offered: readonly ListedNomination[], earlier: readonly SessionSummary[]): SuggestedList {
  const running = earlier.filter(isSessionUnfinished);
  const findKeeper = (nomination: ListedNomination) => running.findLast((vote) => isKeptBack(vote, nomination));

  const listed = offered.filter((nomination) => !findKeeper(nomination));
  if (listed.length === 0) return { listed: offered, keptReason: "" };

  const reasons = new Set(offered.flatMap((nomination) => findKeeper(nomination)?.keptBack?.reason ?? []));
  return { listed, keptReason: [...reasons].join(" ") };
}
