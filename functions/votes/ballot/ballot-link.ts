import { resolveLink, type DeadLinkReason, type LinkDeps, type ResolvedLink } from "#functions/auth/resolve-link.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NewLink } from "#schemas/auth/link.ts";
import type { Mandate, ProxyCast } from "#schemas/ballots/ballot-box.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { sessionDisplayState } from "#schemas/rules/votes/rounds.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { buildDeputyInvitationMail } from "../seats/seats.mails.ts";
import { withDeputyRecusals } from "../seats/seats.rules.ts";
import { loadRoundElectorate } from "../seats/seats.ts";
import { isRoundOver, withBallotDraft } from "./ballot-draft.rules.ts";
import type { BallotStatus } from "./ballot-state.page.tsx";

/** Returns the ballot URL for an email body, with a placeholder for the recipient's link token. */
export const ballotUrlTemplate = (publicUrl: string): string => `${publicUrl}${routes.ballot(linkTokenPlaceholder)}`;

/** Builds the emailed link that lets a member, or the deputy named in `mandate`, vote in the current round. */
export const buildBallotLink = (session: Session, voter: Voter, mandate?: Mandate): NewLink => ({
  purpose: "ballot",
  subjectId: session.id,
  occasion: session.round,
  personId: mandate?.deputyId ?? voter.personId,
  ...(mandate && { deputyFor: voter.personId }),
  role: voter.role,
  organisationId: voter.organisationId,
  email: mandate?.email ?? voter.email,
  expires: addSeconds(session.closesAt, sessionRules.linkDaysAfterClosing * 86_400),
});

/** Builds the voting invitation for a deputy, with the deputy's own ballot link. One email is sent per mandate. */
export function buildDeputyInvitation(
  { publicUrl }: Pick<Deps, "publicUrl">,
  session: Session,
  member: Voter,
  mandate: Mandate,
): Mail {
  const { electorate } = withDeputyRecusals({ electorate: [member] }, [mandate]);
  return {
    ...buildDeputyInvitationMail(session, electorate[0] ?? member, mandate, ballotUrlTemplate(publicUrl)),
    link: buildBallotLink(session, member, mandate),
  };
}

/** The records behind a ballot link that is still valid. */
export type LiveBallotLink = {
  readonly session: Session;
  /** The round that the link was issued for. The session may be in a later one. */
  readonly round: number;
  /** The member whose vote this is. Its recusals include those of the deputy. */
  readonly voter: Voter;
  readonly mandate: Mandate | undefined;
  /** True if the link was issued to the deputy. */
  readonly byDeputy: boolean;
};

/** A resolved ballot link: no longer valid, open for voting, or the reason it cannot be used to vote. */
type BallotLinkResult =
  | { readonly outcome: "dead"; readonly why: DeadLinkReason }
  | (LiveBallotLink & { readonly outcome: "open" })
  | (LiveBallotLink & { readonly outcome: BallotStatus });

/** The round that a link was issued for, which is known of a dead link too. */
export type LinkRound = { readonly sessionId: Id; readonly round: number };

export type ResolvedBallotLink = BallotLinkResult & LinkRound & { readonly pageContext: PageContext };

type BallotLinkDeps = LinkDeps & Pick<Deps, "ballotBoxes" | "seating" | "sessions">;

/**
 * Resolves a ballot link to its session and voter, and determines whether it can still be used to vote. Render with the
 * returned page context, which shares or erases the ballot's draft.
 */
export async function resolveBallotLink(
  deps: BallotLinkDeps,
  { token, pageContext }: { readonly token: string; readonly pageContext: PageContext },
): Promise<ResolvedBallotLink> {
  const resolved = await resolveLink(deps, token, "ballot");
  const { subjectId, occasion: round } = resolved.link;
  const result = await loadBallotStatus(deps, resolved);

  // A revoked link may be in other hands, so its page must not show whether the member has voted.
  const isDraftObsolete =
    result.outcome === "dead"
      ? isRoundOver(await deps.sessions.find(subjectId), round, deps.clock.now())
      : !["open", "not-yet", "deputed"].includes(result.outcome);
  return {
    ...result,
    sessionId: subjectId,
    round,
    pageContext: withBallotDraft(pageContext, resolved.link, isDraftObsolete),
  };
}

async function loadBallotStatus(deps: BallotLinkDeps, resolved: ResolvedLink): Promise<BallotLinkResult> {
  if (resolved.outcome === "dead") return resolved;

  const { subjectId, personId, deputyFor, email, occasion: round } = resolved.link;
  const memberId = deputyFor ?? personId;
  const [storedSession, mandate, marker] = await Promise.all([
    deps.sessions.find(subjectId),
    deps.seating.findMandate(subjectId, round, memberId),
    deps.ballotBoxes.findMarker(subjectId, round, memberId),
  ]);
  if (!storedSession) throw new NotFound(`Session ${subjectId} was not found`);
  const session = await loadRoundElectorate(deps, storedSession, round);

  const byDeputy = deputyFor !== undefined;
  if (byDeputy && mandate?.deputyId !== personId) return { outcome: "dead", why: "mandate-ended" };

  const isMember = (member: Voter) => member.personId === memberId;
  const roundVoter = withDeputyRecusals(session, mandate ? [mandate] : []).electorate.find(isMember);
  const voter = roundVoter ?? withCurrentHolders(storedSession).electorate.find(isMember);
  if (!voter) throw new NotFound(`Member ${memberId} is not in the electorate of session ${subjectId}`);

  const link = withRecipientAddress({ session, round, voter, mandate, byDeputy }, email);
  if (!roundVoter) return { ...link, outcome: "not-transferred" };

  const now = deps.clock.now();
  return { ...link, outcome: marker ? statusAfterCasting(marker.how, byDeputy) : statusBeforeCasting(link, now) };
}

/** A live link has its recipient's current address, whereas the session's copy may be outdated. */
function withRecipientAddress(link: LiveBallotLink, email: string): LiveBallotLink {
  const { byDeputy, mandate, voter } = link;
  return byDeputy ? { ...link, mandate: mandate && { ...mandate, email } } : { ...link, voter: { ...voter, email } };
}

function statusAfterCasting(how: ProxyCast | undefined, byDeputy: boolean): BallotStatus {
  if (how?.by === "written") return how.comparedBy === undefined ? "written" : "compared";

  // A deputy who cast the ballot gets `already-cast`; only the member gets `by-deputy`.
  return how && !byDeputy ? "by-deputy" : "already-cast";
}

function statusBeforeCasting(
  { session, round, mandate, byDeputy }: LiveBallotLink,
  now: Instant,
): "open" | BallotStatus {
  if (isRoundOver(session, round, now)) return "closed";
  if (mandate && !byDeputy) return "deputed";
  return sessionDisplayState(session, now) === "called" ? "not-yet" : "open";
}
