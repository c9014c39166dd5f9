import * as providers from "#functions/adapters/providers.ts";
import { withCouncilNote } from "#functions/nominations/turn/council-note.mails.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { step } from "#functions/serving/step.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import { InviteVotersInput, TaskTokenStepOutput } from "#schemas/runtime/steps.ts";
import type { CouncilOutlook } from "#schemas/values/council-outlook.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { RoundExtension } from "#schemas/votes/session-actions.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { buildBallotInvitationMail } from "../../ballot/ballot-invitation.mails.ts";
import { buildDeputyInvitation, ballotUrlTemplate, buildBallotLink } from "../../ballot/ballot-link.ts";
import { transferSeatVotes, notifySuccessor } from "../../seats/hand-over-seats.ts";
import { seatHandoverMailId } from "../../seats/seats.mails.ts";
import { findDeputyObstacle, isHandoverOfRound } from "../../seats/seats.rules.ts";
import { updateSeating, loadMandates, loadRoundElectorate } from "../../seats/seats.ts";
import { notifyLeftOut } from "../early/left-out.ts";
import { loadVotersOutlook } from "../early/voters-last-day.ts";
import { loadActingOpener, loadOverseerSeat } from "../find-session.ts";
import { logDowntimeExtension } from "../manage/extend-for-downtime.ts";
import { isVoteAtMeeting } from "../schedule.rules.ts";
import { loadSeatedNoticeRecipients, loadSeatedMembers } from "../seated-members.ts";
import { ballotInvitationMailId, listBallotRecipients } from "../session.mails.ts";
import { buildExtensionMail, buildMeetingOutageMail, buildUnreachedVotersMail } from "./invite-voters.mails.ts";
import { notifyDeferredNominations } from "./notify-deferred.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.ballotKeys,
  providers.clock,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seating,
  providers.sessions,
];
type InviteDeps = DepsFrom<typeof dependencies>;

/** `number` counts the session's extensions from 1, so that each one has emails of its own. */
type NumberedExtension = RoundExtension & { readonly number: number };

/**
 * Workflow step that stores the task token, opens the round's ballot box with a new key, and emails a ballot link to
 * every voter and carried-over deputy. After an extension it sends the extension notice instead. Idempotent: the box,
 * key and emails are created once. Resumes the workflow immediately if everyone has already voted.
 */
export async function inviteVoters(
  deps: InviteDeps,
  { sessionId, round, taskToken }: InviteVotersInput,
): Promise<TaskTokenStepOutput> {
  const found = await deps.sessions.find(sessionId);
  if (!found) throw new NotFound(`Session ${sessionId} was not found`);

  const isRoundOpen = found.state === "open" && found.round === round;
  if (!isRoundOpen) {
    await deps.executions.resume(taskToken, { outcome: "closed" });
    return { parked: false };
  }

  const stored = await openRound(deps, found, taskToken);
  await seatSuccessors(deps, stored);
  const session = await loadRoundElectorate(deps, stored, round);
  const deputies = await carryOverDeputies(deps, session);

  await notifyUnlistedNominations(deps, session);
  const extension = findRoundExtension(session);
  if (extension) {
    await notifyVotersOfExtension(deps, stored, deputies, extension);
    await notifyOrganisers(deps, session, extension);
    await logDowntimeExtension(deps, session, extension);
  } else {
    await sendInvitations(deps, session, deputies);
  }

  const box = await deps.ballotBoxes.find(sessionId, round);
  const hasEveryoneVoted = box !== undefined && box.cast >= box.members;
  if (hasEveryoneVoted) await deps.executions.resume(taskToken, { outcome: "all-voted" });
  return { parked: true };
}

/** Stores the task token and opens the round's ballot box. The round's key is created only once. */
async function openRound(
  { sessions, ballotBoxes, ballotKeys }: Pick<Deps, "ballotBoxes" | "ballotKeys" | "sessions">,
  { hasUntoldExtension: _untold, ...session }: Session,
  taskToken: string,
): Promise<Session> {
  const { id, round, closesAt } = session;
  const hasKey = session.keys.some((key) => key.round === round);
  const keys = hasKey ? session.keys : [...session.keys, await ballotKeys.generate(id, round)];
  const stored = await sessions.save({ ...session, taskToken, keys });

  const members = roundVoters(stored, round).length;
  await ballotBoxes.open({ sessionId: id, round, state: "open", closesAt, members, cast: 0 });
  return stored;
}

/** Moves the votes of handed-over seats. A successor from an earlier round who can vote is invited like any member. */
async function seatSuccessors(deps: InviteDeps, session: Session): Promise<void> {
  for (const transfer of await transferSeatVotes(deps, session)) {
    const isInvitedAsMember = transfer.outcome === "exchanged" && !isHandoverOfRound(session, transfer.handover);
    if (!isInvitedAsMember) await notifySuccessor(deps, session, transfer);
  }
}

/** Carries the previous round's deputies over to the current round and returns its mandates. Idempotent. */
async function carryOverDeputies(deps: InviteDeps, session: Session): Promise<Mandate[]> {
  const { round } = session;
  const previousMandates = round === 1 ? [] : await loadMandates(deps, session, round - 1);

  for (const previous of previousMandates) {
    // If the member has already been invited, a missing mandate was withdrawn and must not be restored.
    const isMemberInvited = await deps.mailer.has(ballotInvitationMailId(session, previous.memberId));
    if (!isMemberInvited) await renewMandate(deps, session, previous);
  }

  return loadMandates(deps, session, round);
}

/** A deputy who is no longer eligible for the shorter list is dropped, and the member is invited instead. */
async function renewMandate(deps: InviteDeps, opened: Session, previous: Mandate): Promise<void> {
  await updateSeating(deps, opened, async ({ session, mandates, seatingVersion }) => {
    const member = session.electorate.find(({ personId }) => personId === previous.memberId);
    const next = { ...previous, personId: previous.deputyId };
    if (!member || findDeputyObstacle({ session, member, next, mandates }, true)) return "left";

    return deps.seating.appointDeputy({ ...previous, round: opened.round }, deps.clock.now(), seatingVersion);
  });
}

/** Emails the officers whose nominations are not on the session's list. */
async function notifyUnlistedNominations(deps: InviteDeps, session: Session): Promise<void> {
  // Limited places may all be taken after the result. For other awards, the announcement is early enough.
  const arePlacesLimited = session.flagPlaces !== undefined;
  if (arePlacesLimited) await notifyDeferredNominations(deps, session);

  if (session.round === 1) await notifyLeftOut(deps, session);
}

/** Finds the latest extension of the current round. */
function findRoundExtension({ extensions = [], round }: Session): NumberedExtension | undefined {
  const latest = extensions.at(-1);
  return latest?.round === round ? { ...latest, number: extensions.length } : undefined;
}

async function sendInvitations(deps: InviteDeps, session: Session, deputies: readonly Mandate[]): Promise<void> {
  const voters = await loadSeatedMembers(deps, session, roundVoters(session, session.round));
  const council = await loadVotersOutlook(deps, session);
  const mails = await mapInBatches(voters, (voter) =>
    buildInvitations(deps, session, voter, findDeputyOf(voter, deputies), council),
  );
  await deps.mailer.send(...mails.flat());
}

function findDeputyOf({ personId }: Voter, deputies: readonly Mandate[]): Mandate | undefined {
  return deputies.find(({ memberId }) => memberId === personId);
}

async function buildInvitations(
  { mailer, publicUrl }: Pick<Deps, "mailer" | "publicUrl">,
  session: Session,
  voter: Voter,
  deputy: Mandate | undefined,
  council: CouncilOutlook | undefined,
): Promise<Mail[]> {
  const toDeputy = deputy ? [buildDeputyInvitation({ publicUrl }, session, voter, deputy)] : [];

  const hasLinkFromHandover = await mailer.has(seatHandoverMailId(session, voter.personId));
  if (hasLinkFromHandover) return toDeputy;

  const toMember = withCouncilNote(council, (note) =>
    buildBallotInvitationMail(session, voter, ballotUrlTemplate(publicUrl), deputy, note),
  );
  return [...toDeputy, { ...toMember, link: buildBallotLink(session, voter) }];
}

/** Never reads the ballot box, so neither the recipients nor the text show who has voted. */
async function notifyVotersOfExtension(
  { clock, mailer, publicUrl, registry }: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  session: Session,
  deputies: readonly Mandate[],
  extension: NumberedExtension,
): Promise<void> {
  const { members, successors } = await loadSeatedNoticeRecipients({ clock, registry }, session);

  const ballotPage = { ballot: ballotUrlTemplate(publicUrl) };
  const toMembers = members.flatMap((voter) =>
    listBallotRecipients(voter, findDeputyOf(voter, deputies)).map(({ to, relation, mandate }): Mail => ({
      ...buildExtensionMail(session, to, extension, ballotPage, relation),
      link: buildBallotLink(session, voter, mandate),
      keepsLinks: true,
    })),
  );

  const sessionPage = { session: `${publicUrl}${routes.session(session.id)}` };
  const toSuccessors = successors.map((to) => buildExtensionMail(session, to, extension, sessionPage, { as: "own" }));

  await mailer.send(...toMembers, ...toSuccessors);
}

/** Notifies the session's opener and the desk of an automatic extension after which they must call on members. */
async function notifyOrganisers(
  { mailer, registry, clock, publicUrl }: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  session: Session,
  extension: NumberedExtension,
): Promise<void> {
  const wasMeetingCutOff =
    extension.lostSeconds !== undefined && isVoteAtMeeting({ ...session, closesAt: extension.from });
  if (!extension.unreached && !wasMeetingCutOff) return;

  const seat = await loadOverseerSeat({ registry }, session);
  const desk = await registry.listSeatHolders(seat, toLocalDate(clock.now()));
  const opener = await loadActingOpener({ clock, registry }, session);
  const people = [...(opener ? [opener] : []), ...desk.map(({ person }) => person)];

  const url = `${publicUrl}${routes.session(session.id)}`;
  const buildMail = wasMeetingCutOff ? buildMeetingOutageMail : buildUnreachedVotersMail;
  // The email id deduplicates, so an opener who is also on the desk gets only one.
  await mailer.send(...people.map((to) => buildMail(session, to, extension, url)));
}

export const handler = step({
  name: "invite-voters",
  input: InviteVotersInput,
  output: TaskTokenStepOutput,
  run: inject(dependencies, inviteVoters),
});
