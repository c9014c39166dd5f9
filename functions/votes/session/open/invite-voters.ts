import * as providers from "#functions/adapters/providers.ts";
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
import { loadActingOpener, loadOverseerSeat } from "../find-session.ts";
import { logDowntimeExtension } from "../manage/extend-for-downtime.ts";
import { loadSeatedNoticeRecipients, loadSeatedMembers } from "../seated-members.ts";
import { ballotInvitationMailId, listBallotRecipients } from "../session.mails.ts";
import { buildExtensionMail, buildUnreachedVotersMail } from "./invite-voters.mails.ts";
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

/**
 * Workflow step that stores the task token, opens the round's ballot box with a new key, and emails a ballot link to
 * every voter and carried-over deputy. After an extension it sends the extension notice instead. Idempotent: the box,
 * key and emails are created once. Resumes the workflow immediately if everyone has already voted.
 */
export async function inviteVoters(
  deps: DepsFrom<typeof dependencies>,
  { sessionId, round, taskToken }: InviteVotersInput,
): Promise<TaskTokenStepOutput> {
  const session = await deps.sessions.find(sessionId);
  if (!session) throw new NotFound(`Session ${sessionId} was not found`);
  if (session.state !== "open" || session.round !== round) {
    await deps.executions.resume(taskToken, { outcome: "closed" });
    return { parked: false };
  }
  const storedSession = await openRound(deps, session, taskToken);
  await seatSuccessors(deps, storedSession);
  const opened = await loadRoundElectorate(deps, storedSession, round);
  const deputies = await carryOverDeputies(deps, opened);
  // Notify deferred nominations now if places are limited, since none may be left after the result. For other awards,
  // the announcement is early enough.
  if (opened.flagPlaces !== undefined) await notifyDeferredNominations(deps, opened);
  if (round === 1) await notifyLeftOut(deps, opened);
  const number = opened.extensions?.length ?? 0;
  const extension = opened.extensions?.at(-1);
  if (extension?.round === round) {
    await notifyExtension(deps, storedSession, deputies, { ...extension, number });
  } else {
    const deputyOf = ({ personId }: Voter) => deputies.find(({ memberId }) => memberId === personId);
    const voters = await loadSeatedMembers(deps, opened, roundVoters(opened, round));
    const mails = await mapInBatches(voters, (voter) => buildInvitations(deps, opened, voter, deputyOf(voter)));
    await deps.mailer.send(...mails.flat());
  }
  if (extension?.round === round && extension.unreached) {
    await notifyOrganisers(deps, opened, { ...extension, number });
  }
  if (extension?.round === round) await logDowntimeExtension(deps, opened, extension);
  const box = await deps.ballotBoxes.find(sessionId, round);
  if (box && box.cast >= box.members) {
    await deps.executions.resume(taskToken, { outcome: "all-voted" });
  }
  return { parked: true };
}

/** Moves the votes of handed-over seats. A successor from an earlier round who can vote is invited like any member. */
async function seatSuccessors(deps: DepsFrom<typeof dependencies>, session: Session): Promise<void> {
  for (const transfer of await transferSeatVotes(deps, session)) {
    const isInvitedAsMember = transfer.outcome === "exchanged" && !isHandoverOfRound(session, transfer.handover);
    if (!isInvitedAsMember) await notifySuccessor(deps, session, transfer);
  }
}

/** Stores the task token and opens the round's ballot box. The round's key is created only once. */
async function openRound(
  { sessions, ballotBoxes, ballotKeys }: Pick<Deps, "ballotBoxes" | "ballotKeys" | "sessions">,
  { hasUntoldExtension: _untold, ...session }: Session,
  taskToken: string,
): Promise<Session> {
  const { id, round, closesAt, keys } = session;
  const hasKey = keys.some((key) => key.round === round);
  const opened = await sessions.save({
    ...session,
    taskToken,
    keys: hasKey ? keys : [...keys, await ballotKeys.generate(id, round)],
  });
  const members = roundVoters(opened, round).length;
  await ballotBoxes.open({ sessionId: id, round, state: "open", closesAt, members, cast: 0 });
  return opened;
}

/**
 * Carries the previous round's deputies over to the current round and returns its mandates. A deputy who is no longer
 * eligible for the shorter list is dropped, and the member is invited instead. Idempotent.
 */
async function carryOverDeputies(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "mailer" | "seating" | "sessions">,
  opened: Session,
): Promise<Mandate[]> {
  const { round } = opened;
  for (const previous of round === 1 ? [] : await loadMandates(deps, opened, round - 1)) {
    // If the member has already been invited, a missing mandate was withdrawn and must not be restored.
    if (await deps.mailer.has(ballotInvitationMailId(opened, previous.memberId))) continue;
    await updateSeating(deps, opened, async ({ session, mandates, seatingVersion }) => {
      const member = session.electorate.find(({ personId }) => personId === previous.memberId);
      const next = { ...previous, personId: previous.deputyId };
      if (!member || findDeputyObstacle({ session, member, next, mandates }, true)) return "left";
      return deps.seating.appointDeputy({ ...previous, round }, deps.clock.now(), seatingVersion);
    });
  }
  return loadMandates(deps, opened, round);
}

async function buildInvitations(
  { mailer, publicUrl }: Pick<Deps, "mailer" | "publicUrl">,
  session: Session,
  voter: Voter,
  deputy: Mandate | undefined,
): Promise<Mail[]> {
  const toDeputy = deputy ? [buildDeputyInvitation({ publicUrl }, session, voter, deputy)] : [];
  // A successor already received the ballot link in the handover email.
  if (await mailer.has(seatHandoverMailId(session, voter.personId))) return toDeputy;
  const mail = buildBallotInvitationMail(session, voter, ballotUrlTemplate(publicUrl), deputy);
  return [...toDeputy, { ...mail, link: buildBallotLink(session, voter) }];
}

/** Never reads the ballot box, so neither the recipients nor the text show who has voted. */
async function notifyExtension(
  { clock, mailer, publicUrl, registry }: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  session: Session,
  deputies: readonly Mandate[],
  extension: RoundExtension & { readonly number: number },
): Promise<void> {
  const { members, successors } = await loadSeatedNoticeRecipients({ clock, registry }, session);
  const ballot = { ballot: ballotUrlTemplate(publicUrl) };
  const sessionPage = { session: `${publicUrl}${routes.session(session.id)}` };
  const mails = [
    ...members.flatMap((voter) => {
      const deputy = deputies.find(({ memberId }) => memberId === voter.personId);
      return listBallotRecipients(voter, deputy).map(({ to, relation, mandate }): Mail => ({
        ...buildExtensionMail(session, to, extension, ballot, relation),
        link: buildBallotLink(session, voter, mandate),
        keepsLinks: true,
      }));
    }),
    ...successors.map((to) => buildExtensionMail(session, to, extension, sessionPage, { as: "own" })),
  ];
  await mailer.send(...mails);
}

/** Notifies the session's opener and the desk of an automatic extension, and of how to reach the affected members. */
async function notifyOrganisers(
  { mailer, registry, clock, publicUrl }: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  session: Session,
  extension: RoundExtension & { readonly number: number },
): Promise<void> {
  const seat = await loadOverseerSeat({ registry }, session);
  const desk = await registry.listSeatHolders(seat, toLocalDate(clock.now()));
  const opener = await loadActingOpener({ clock, registry }, session);
  const people = [...(opener ? [opener] : []), ...desk.map(({ person }) => person)];
  const url = `${publicUrl}${routes.session(session.id)}`;
  // The email id deduplicates, so an opener who is also on the desk gets only one.
  await mailer.send(...people.map((to) => buildUnreachedVotersMail(session, to, extension, url)));
}

export const handler = step({
  name: "invite-voters",
  input: InviteVotersInput,
  output: TaskTokenStepOutput,
  run: inject(dependencies, inviteVoters),
});
