import type { DepsFrom } from "#functions/platform/inject.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { sessionDisplayState } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary, Voter } from "#schemas/votes/session.ts";
import { listWaitingIds } from "../results/results.rules.ts";
import { selectCurrentLinks } from "../session/current-links.rules.ts";
import type { LiveBallotLink } from "./ballot-link.ts";
import type { BallotStatus } from "./ballot-state.page.tsx";
import { loadOwnBallot, type ownBallotDependencies, sendOwnBallotLink } from "./own-ballot.ts";

type OtherVoteDeps = Pick<Deps, "clock" | "registry" | "sessions" | "taskSources">;

type NamedVotes = { readonly repeats: readonly SessionSummary[]; readonly otherVotes: readonly SessionSummary[] };

/** Loads the member's open votes that her link's page names. A repeat is named to all, because it may last minutes. */
export async function loadNamedVotes(
  deps: OtherVoteDeps,
  { session, voter, byDeputy, outcome }: LiveBallotLink & { readonly outcome: BallotStatus },
): Promise<NamedVotes> {
  const waitingIds = new Set(listWaitingIds(session));
  const namesOthers = outcome === "already-cast" && !byDeputy;
  const open = namesOthers || waitingIds.size > 0 ? await loadOtherOpenVotes(deps, voter, session.id) : [];

  const repeats = open.filter(({ listedIds = [] }) => listedIds.some((id) => waitingIds.has(id)));
  return { repeats, otherVotes: namesOthers ? open.filter((vote) => !repeats.includes(vote)) : [] };
}

/** Lists the open votes to which a member was invited, apart from one, whether or not the member has voted. */
async function loadOtherOpenVotes(
  { clock, registry, sessions, taskSources }: OtherVoteDeps,
  { personId, email }: Voter,
  exceptId: string,
): Promise<SessionSummary[]> {
  const now = clock.now();
  const links = (await taskSources.listLinksSentTo(email, now)).filter(
    ({ purpose, deputyFor, subjectId }) => purpose === "ballot" && deputyFor === undefined && subjectId !== exceptId,
  );
  if (links.length === 0) return [];
  const seats = await registry.listSeatsByPerson(personId, toLocalDate(now));
  const votes = selectCurrentLinks(links, seats).map(async ({ subjectId, occasion }) => {
    const session = await sessions.findHead(subjectId);
    const isOpen =
      session?.round === occasion && sessionDisplayState(session, now) === "open" && session.closesAt > now;
    return isOpen ? [session] : [];
  });
  return (await Promise.all(votes)).flat().toSorted((a, b) => a.closesAt.localeCompare(b.closesAt));
}

/**
 * Emails a member the invitation to another vote again, and returns whether that vote is still open. The link that asks
 * may have been forwarded, so it opens no further ballot and voids no earlier link.
 */
export async function resendOtherInvitation(
  deps: DepsFrom<typeof ownBallotDependencies> & Pick<Deps, "mailer" | "publicUrl">,
  { personId, name, email }: Voter,
  sessionId: string | undefined,
): Promise<boolean> {
  const seats = await deps.registry.listSeatsByPerson(personId, toLocalDate(deps.clock.now()));
  const { session, voter } = await loadOwnBallot(deps, { person: { id: personId, name, email }, seats }, sessionId);
  if (voter) await sendOwnBallotLink(deps, session, voter, { keepsLinks: true });
  return voter !== undefined;
}
