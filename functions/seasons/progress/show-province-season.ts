import { NotFound } from "#functions/platform/pure/errors.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { toHeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import { Id, Slug } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { awaitsReview, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { listDrafts } from "../edit/season-drafts.ts";
import { loadSeasonView } from "./load-season-view.ts";
import { ProvinceSeasonPage } from "./season-dossiers.page.tsx";

type SeasonDeps = Pick<Deps, "awardRegister" | "clock" | "nominations" | "registry" | "sessions" | "submissions">;

const toCountKey = (count?: OpenCount) => [count?.seasonId, count?.award, count?.awaited, count?.due].join();

/** Shows a province's own season to its reviewer, with one page of its dossiers. */
export async function showProvinceSeason(
  deps: SeasonDeps,
  request: Pick<SignedInRequest, "pageContext" | "query" | "viewer">,
): Promise<Reply> {
  const { pageContext, query, viewer } = request;
  const id = Slug.safeParse(query.get("season")).data;
  const season = id === undefined ? undefined : await deps.registry.findSeason(id);
  const seat = season?.allianceId === undefined ? undefined : findViewerSeat(viewer, ["reviewer"], season.allianceId);
  if (!season || season.removed || !seat)
    throw new NotFound("The season was not found among those that the viewer runs");

  const [all, dossiers] = await Promise.all([
    deps.nominations.countOpen([seat]),
    deps.nominations.listSubmitted(season.id, Id.safeParse(query.get("after")).data),
  ]);
  const open = all.filter(({ seasonId }) => seasonId === season.id);
  const counts = await loadCountDetails(deps, season.id, seat, open);

  const drafts = (await listDrafts(deps, season)).filter(({ writing }) => writing);
  const writers = await deps.registry.findPeople([
    ...new Set(drafts.flatMap(({ writing }) => writing?.personId ?? [])),
  ]);

  return htmlReply(pageContext, ProvinceSeasonPage, {
    view: await loadSeasonView(deps, request, season, { counts }),
    allianceId: seat.organisationId,
    officeDrafts: { drafts, writers },
    dossiers: dossiers.items,
    nextDossiers: dossiers.next,
  });
}

/** Adds to each count what holds it up: a session in progress, or the recusal of the reviewer. */
async function loadCountDetails(deps: SeasonDeps, seasonId: string, seat: PersonRole, open: readonly OpenCount[]) {
  const blocIds = [...new Set(open.flatMap(({ clusterId }) => clusterId ?? []))];
  const sessions = await deps.sessions.listInProgress(
    blocIds.map((clusterId) => ({ seasonId, body: "cluster", clusterId })),
  );

  const { items } = open.some(awaitsReview) ? await deps.nominations.listQueueEnds(seat) : { items: [] };
  const stages = await deps.nominations.findCurrentStages(items);
  const recusedIds = stages.filter(({ recused }) => recused?.includes(seat.personId)).map((one) => one.nominationId);

  return open.map((count) => {
    const counted = items.filter((one) => toCountKey(toOpenCount(one)) === toCountKey(count));
    const isRecused = counted.length > 0 && counted.every((one) => recusedIds.includes(one.id));
    return { ...toHeldCount(count, { sessions, decisions: [], now: deps.clock.now() }), isRecused };
  });
}
