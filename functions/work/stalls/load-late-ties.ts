import type { SessionScope } from "#functions/nominations/stages/waiting.rules.ts";
import { findTie } from "#functions/nominations/turn/interruption.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { LateCount } from "#functions/who-may-act/asked/task.rules.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import { isCountBlocked, sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { waitsForSession } from "./held-counts.rules.ts";

/** Counts the dossiers of each national vote whose tie is late with another person. No counter has that deadline. */
export async function loadLateTies(
  { clock, sessions }: Pick<Deps, "clock" | "sessions">,
  all: readonly OpenCount[],
  { person }: Viewer,
): Promise<LateCount[]> {
  const counts = all.filter((count) => !isProvincial(count) && !isCountBlocked(count));
  const scopes = new Map(counts.flatMap(listVotingScopes).map((scope) => [JSON.stringify(scope), scope]));
  // Unlike a query, these reads share the page's batches.
  const running = await sessions.listInProgress([...scopes.values()]);

  return running.flatMap((session) => {
    const tie = findTie(session, clock.now());
    if (!tie?.deadline.isOverdue || tie.askedIds?.includes(person.id)) return [];

    // The counters include those whom the vote left out, and its list includes those who have since withdrawn.
    const waiting = sumCounts(counts.filter((count) => waitsForSession(count, session)));
    const count = Math.min(waiting, session.listedIds?.length ?? waiting);
    return count > 0 ? [{ count, due: toLocalDate(tie.deadline.due) }] : [];
  });
}

function listVotingScopes({ awaited, seasonId, clusterId }: OpenCount): Omit<SessionScope, "state">[] {
  if (awaited === "cluster-vote") return [{ seasonId, body: "cluster", clusterId }];
  return awaited === "council-vote" ? [{ seasonId, body: "council" }] : [];
}
