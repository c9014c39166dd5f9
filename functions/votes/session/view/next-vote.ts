import { isOnList } from "#functions/nominations/stages/waiting.rules.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { finalResults } from "../../results/results.rules.ts";
import { loadRunningRepeats } from "../meeting/load-running-repeats.ts";
import { voteStageForBody } from "../session-body.rules.ts";
import { maxNomineesPerSession } from "../session-nominations.ts";
import type { NextVote } from "./next-vote.page.tsx";

/** Loads where the nominees that an ended session left out or undecided stand today. Undefined if none waits. */
export async function loadNextVote(
  { nominations, sessions }: Pick<Deps, "nominations" | "sessions">,
  session: Session,
): Promise<NextVote | undefined> {
  if (isSessionUnfinished(session)) return undefined;

  const [undecided, leftOut] = await Promise.all([
    nominations.findMany(listUndecidedIds(session)),
    loadLeftOut(nominations, session),
  ]);
  const waiting = [...undecided, ...leftOut].filter((nomination) => awaitsSameBody(nomination, session));
  if (waiting.length === 0) return undefined;

  const { seasonId, body, clusterId } = session;
  const running = await sessions.listInProgress([{ seasonId, body, clusterId }]);
  const unlisted = waiting.filter((nomination) => !running.some((next) => isOnList(next, nomination)));
  return {
    running: running.filter((next) => waiting.some((nomination) => isOnList(next, nomination))),
    waitingNames: unlisted.filter(canBeListed).map(({ nominee }) => nominee.name),
  };
}

/** A reader who opens no vote is only led to the repeat. */
export async function loadNextVoteForMember(deps: Pick<Deps, "sessions">, session: Session): Promise<NextVote> {
  return { running: await loadRunningRepeats(deps, session), waitingNames: [] };
}

/** A session records whom it kept back only for limited places, and never who arrived while it was open. */
async function loadLeftOut(nominations: Deps["nominations"], session: Session): Promise<ListedNomination[]> {
  const { seasonId, body, clusterId, candidates, keptBack, closesAt } = session;
  const recordedIds = new Set([...candidates, ...(keptBack?.nominees ?? [])].map(({ nominationId }) => nominationId));
  const queued = await listAllPages((cursor) =>
    nominations.listByStage(seasonId, voteStageForBody({ kind: body }), {
      clusterId,
      cursor,
      limit: maxNomineesPerSession[body],
    }),
  );
  return queued.filter(({ id, since }) => !recordedIds.has(id) && since <= closesAt);
}

/** A returned dossier comes back to the same body. */
function listUndecidedIds(session: Session): string[] {
  const listed =
    session.state === "cancelled"
      ? session.candidates
      : finalResults(session).filter(({ outcome }) => outcome === "waiting" || outcome === "returned");
  return [...listed, ...(session.keptBack?.nominees ?? [])].map(({ nominationId }) => nominationId);
}

function awaitsSameBody(
  { state, route, current, clusterId, returnReasons }: ListedNomination,
  session: Session,
): boolean {
  const isAtVote = state === "in-stage" && route[current]?.name === voteStageForBody({ kind: session.body });
  const hasChangedCluster = session.body === "cluster" && clusterId !== undefined && clusterId !== session.clusterId;
  // A returned dossier stays in its stage until its workflow moves it.
  const isReturned = returnReasons.length > 0;
  return isAtVote && !isReturned && !hasChangedCluster;
}

function canBeListed(nomination: ListedNomination): boolean {
  return !isBlocked(nomination) && !nomination.blocMeeting && nomination.wait?.voteObstacle === undefined;
}
