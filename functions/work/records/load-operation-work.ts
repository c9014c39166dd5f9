import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { listWarnedSeats } from "#functions/votes/turnout/turnout-work.rules.ts";
import type { Work } from "#functions/who-may-act/asked/task.rules.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { listWork } from "../kinds.rules.ts";
import type { WorkDeps } from "./work-deps.ts";

/** Loads what the watch job has found: votes with a low turnout, and a certificate that expires. */
export async function loadOperationWork({ clock, sessions, taskSources }: WorkDeps, viewer: Viewer): Promise<Work[]> {
  const holds = ({ role, organisationId }: Seat) => findViewerSeat(viewer, [role], organisationId);
  const { silentVotes = [], certificateExpiresAt: expiresAt } = (await taskSources.findOperationStatus()) ?? {};
  const votes = silentVotes.filter((vote) => !vote.closed && listWarnedSeats(vote).some(holds));
  const perVote = votes.map(async (vote) => {
    const session = await sessions.findHead(vote.sessionId);
    return session ? listWork("turnout", { vote, session }, clock.now()) : [];
  });
  const renewal = expiresAt === undefined ? [] : listWork("certificate", { expiresAt }, clock.now());
  return [...renewal, ...(await Promise.all(perVote)).flat()];
}
