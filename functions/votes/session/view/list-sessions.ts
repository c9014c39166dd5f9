import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { selectCurrentLinks } from "../current-links.rules.ts";
import { listVisibleSessions } from "../find-session.ts";
import { mayManageSession, listOpenableBodies } from "../session-body.rules.ts";
import { peekAtQueue } from "../session-nominations.ts";
import { voteMessages } from "../votes.messages.ts";
import { SessionsPage, type SeasonSessions } from "./sessions.page.tsx";

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.nominations,
  providers.operation,
  providers.registry,
  providers.sessions,
  providers.taskSources,
];

/** Handles the paginated page that lists the sessions the viewer may see, by season, with links to open new ones. */
export async function listSessions(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, viewer, query }: Pick<SignedInRequest, "pageContext" | "viewer" | "query">,
): Promise<Reply> {
  const now = deps.clock.now();
  const year = /^\d{4}$/u.test(query.get("year") ?? "") ? Number(query.get("year")) : undefined;
  const awaitingSeasonIds = (await deps.nominations.countOpen())
    .filter(({ awaited }) => awaited === "cluster-vote" || awaited === "council-vote")
    .map(({ seasonId }) => seasonId);
  const [{ items, next }, clusters, { silentVotes }, links] = await Promise.all([
    listVisibleSessions(deps, viewer, query.get("after") ?? undefined, awaitingSeasonIds, year),
    deps.registry.listClusters(Number(toLocalDate(now).slice(0, 4))),
    deps.operation.load(),
    deps.taskSources.listLinksSentTo(viewer.person.email, now),
  ]);
  const seasons = await Promise.all(
    items.map(async ({ season, clusters, sessions: visible }): Promise<SeasonSessions> => {
      const openable = listOpenableBodies(viewer, clusters).map(async (body) => ({
        kind: body.kind,
        name: body.kind === "council" ? voteMessages[pageContext.language].council : body.cluster.name,
        ...(await peekAtQueue(deps, season, body)),
      }));
      return { season, sessions: visible, openable: await Promise.all(openable) };
    }),
  );
  const boxes = await Promise.all(
    items.flatMap(({ sessions }) => sessions.map(({ id, round }) => deps.ballotBoxes.find(id, round))),
  );
  const ownLinks = selectCurrentLinks(links, viewer.seats).filter(
    ({ purpose, deputyFor }) => purpose === "ballot" && deputyFor === undefined,
  );
  const ownVotes = items
    .flatMap(({ sessions }) => sessions)
    .filter(({ state, closesAt }) => state === "open" && closesAt > now)
    .filter(({ id, round }) => ownLinks.some(({ subjectId, occasion }) => subjectId === id && occasion === round));
  return htmlReply(pageContext, SessionsPage, {
    seasons,
    boxes: boxes.filter((box) => box !== undefined),
    now,
    year,
    ownVotes,
    silentVotes: items.flatMap(({ sessions, clusters }) =>
      silentVotes.flatMap((vote) => {
        const session = sessions.find(({ id }) => id === vote.sessionId);
        return session ? [{ ...vote, mayManage: mayManageSession(viewer, session, clusters) }] : [];
      }),
    ),
    ledClusters: clusters.filter(({ leader }) => findViewerSeat(viewer, ["cluster-voter"], leader)),
    earlierUrl: next && `${routes.sessions()}?after=${next}${year === undefined ? "" : `&year=${year}`}`,
  });
}

export const handler = page({
  name: "list-sessions",
  for: "anyone-signed-in",
  run: inject(dependencies, listSessions),
});
