import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { regulationAppliesTo } from "#schemas/rules/votes/regulation-scope.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { findResultDifferences, type RuleSimulation } from "./rule-simulation.rules.ts";

const maxSessionsPerPage = 60;

/**
 * Recounts one page of announced sessions under a regulation, newest season first, using only stored counts. `after` is
 * the cursor returned for the previous page.
 */
export async function simulateRegulation(
  { registry, sessions }: Pick<Deps, "registry" | "sessions">,
  regulation: VoteRegulation,
  after = "",
): Promise<RuleSimulation> {
  const [seasons, unfinished] = await Promise.all([registry.listSeasons(), sessions.listUnfinished("national")]);
  const { heads, next } = await loadSessionPage({ sessions }, seasons, after);

  const past = heads.filter((head) => head.state === "announced" && regulationAppliesTo(regulation, head));
  const recountable = (await mapInBatches(past, ({ id }) => sessions.find(id), 6)).filter(
    (session) => session?.candidates.some(({ award }) => regulation.awards.includes(award)) === true,
  );
  const alreadyInvited = unfinished.filter(
    (head) =>
      head.state === "open" && regulationAppliesTo(regulation, head) && regulation.from <= toLocalDate(head.opensAt),
  );

  const days = heads.map(({ opensAt }) => toLocalDate(opensAt)).toSorted();
  const [first, last] = [days.at(0), days.at(-1)];
  return {
    differences: recountable.flatMap((session) => (session ? findResultDifferences(session, regulation) : [])),
    recountedCount: recountable.length,
    alreadyInvited: alreadyInvited.map(({ title }) => title),
    ...(first !== undefined && last !== undefined && { days: { first, last } }),
    ...(next !== undefined && { next }),
  };
}

/** A cursor is a season's id, followed by a space and the cursor within that season, if there is one. */
async function loadSessionPage(
  { sessions }: Pick<Deps, "sessions">,
  seasons: readonly { readonly id: string }[],
  after: string,
): Promise<{ readonly heads: readonly SessionSummary[]; readonly next: string | undefined }> {
  const [seasonId, sessionCursor] = after.split(" ");
  const seasonIndex = seasons.findIndex(({ id }) => id === seasonId);
  const heads: SessionSummary[] = [];
  let cursor = seasonIndex < 0 ? undefined : sessionCursor;
  let remainingSeasons = seasons.slice(Math.max(seasonIndex, 0));

  while (remainingSeasons[0] && heads.length < maxSessionsPerPage) {
    const batch = await sessions.listPageBySeason(remainingSeasons[0].id, maxSessionsPerPage - heads.length, cursor);
    heads.push(...batch.items);
    cursor = batch.next;
    if (cursor === undefined) remainingSeasons = remainingSeasons.slice(1);
  }

  const [nextSeason] = remainingSeasons;
  return { heads, next: nextSeason && [nextSeason.id, cursor ?? []].flat().join(" ") };
}
