import { findUnfinishedPaper, pagesOf } from "#functions/nominations/documents/pages/list.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { sessionEndTime } from "#schemas/rules/votes/rounds.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import type { UnsignedBallot } from "../unsigned-minutes.page.tsx";
import type { BlocRanking } from "./printed-order.rules.ts";

type RankingDeps = Pick<Deps, "nominations" | "registry" | "sessions">;

/** Loads, by nomination id, the ballot or meeting in which a bloc ranked each of the nominations. */
export async function loadBlocRankings(
  deps: RankingDeps,
  season: Pick<Season, "year">,
  ids: readonly Id[],
): Promise<ReadonlyMap<string, BlocRanking>> {
  const ranked = (await deps.nominations.findMany(ids)).flatMap(({ id, blocResult, sessionId }) => {
    const voteId = blocResult?.meetingId ?? sessionId;
    return blocResult && voteId !== undefined ? [{ id, voteId, rank: blocResult.rank }] : [];
  });

  const byVote = [...Map.groupBy(ranked, ({ voteId }) => voteId)];
  const rankings = await mapInBatches(byVote, async ([voteId, winners]) => {
    const { entries, ...minutes } = await loadVote(deps, season, voteId);
    return winners.map(({ id, rank }) => {
      const minutedRank = entries.find(({ nominationId }) => nominationId === id)?.minutedRank;
      return [id, { ...minutes, voteId, rank, minutedRank }] as const;
    });
  });
  return new Map(rankings.flat());
}

type Ballots = NonNullable<ProvinceSubmission["ballots"]>;

export const listBallots = (rankings: readonly BlocRanking[]): Ballots =>
  [...new Map(rankings.map(({ voteId, bloc }) => [voteId, bloc]))]
    .filter(([id]) => parseIdKind(id) === "session")
    .map(([sessionId, bloc]) => ({ sessionId, bloc }));

/** Loads the ballots of a submission whose signed minutes are not uploaded, or lack pages. A meeting has them whole. */
export async function loadUnsignedBallots(
  { sessions }: Pick<Deps, "sessions">,
  { ballots = [] }: Pick<ProvinceSubmission, "ballots">,
): Promise<UnsignedBallot[]> {
  const unsigned = await Promise.all(ballots.map((ballot) => findUnsignedBallot(sessions, ballot)));
  return unsigned.filter((ballot) => ballot !== undefined);
}

/** The summaries of all ballots share one request, but the files of each take a query. */
async function findUnsignedBallot(
  sessions: Deps["sessions"],
  ballot: Ballots[number],
): Promise<UnsignedBallot | undefined> {
  const { pages, hasGap } = await sessions.findSignedMinutes(ballot.sessionId);
  if (hasGap === false) return pages === 0 ? ballot : undefined;

  const files = await sessions.listMeetingFiles(ballot.sessionId);
  if (pagesOf(files, "minutes").length === 0) return ballot;
  const unfinished = findUnfinishedPaper(files, "minutes");
  return unfinished && { ...ballot, unfinished };
}

async function loadVote({ registry, sessions }: RankingDeps, { year }: Pick<Season, "year">, id: Id) {
  if (parseIdKind(id) === "meeting") {
    const meeting = await sessions.findMeeting(id);
    const bloc = meeting && (await registry.findCluster(meeting.clusterId, year));
    if (!meeting || !bloc) throw new NotFound(`Meeting ${id} or its bloc was not found`);
    return { bloc: bloc.name, date: meeting.date, entries: meeting.entries };
  }

  const session = await sessions.find(id);
  if (!session) throw new NotFound(`Session ${id} was not found`);
  return { bloc: session.bodyName, date: toLocalDate(sessionEndTime(session)), entries: [] };
}
