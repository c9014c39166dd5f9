import * as providers from "#functions/adapters/providers.ts";
import { inject, type DepsFrom } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { maxReminders } from "#schemas/catalogue/reminder-policy.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { sessionDisplayState } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { buildBallotInvitationMail } from "../../ballot/ballot-invitation.mails.ts";
import { buildDeputyInvitation, ballotUrlTemplate, buildBallotLink } from "../../ballot/ballot-link.ts";
import { loadMandates } from "../../seats/seats.ts";
import {
  buildBallotReminderMail,
  buildSuccessorReminderMails,
  repeatedInvitationMailId,
} from "../../turnout/ballot-reminder.mails.ts";
import { countRoundReminders } from "../../turnout/count-reminders.ts";
import { loadUnreachedVoters } from "../../turnout/load-unreached.ts";
import { loadManagedSession } from "../find-session.ts";
import { loadSeatedNoticeRecipients } from "../seated-members.ts";
import { listBallotRecipients } from "../session.mails.ts";
import { maxMailsWithSession } from "../update-session.ts";
import { sessionActionMessages } from "./session-actions.messages.ts";
import { type ReminderOffer, RemindVotersPage, SessionActionRefusedPage } from "./session-actions.page.tsx";

const dependencies = [
  providers.clock,
  providers.mailer,
  providers.mailRecords,
  providers.publicUrl,
  providers.registry,
  providers.seating,
  providers.sessions,
];

type ActionRequest = Pick<SignedInRequest<{ id: string }>, "method" | "params" | "form" | "pageContext" | "viewer">;

/** Handles reminding the members to vote. GET explains the action; POST sends the emails, once per displayed form. */
export async function remindVotersRoute(
  deps: Parameters<typeof remindVoters>[0],
  { method, params, form, pageContext, viewer }: ActionRequest,
): Promise<Reply> {
  const session = await loadManagedSession(deps, viewer, params.id);
  const showRefusal = () =>
    htmlReply(
      pageContext,
      SessionActionRefusedPage,
      { session, ...sessionActionMessages[pageContext.language].closed },
      409,
    );
  if (session.state !== "open") return showRefusal();
  const showForm = async (changed: boolean, status?: number) =>
    htmlReply(pageContext, RemindVotersPage, { session, changed, ...(await planReminder(deps, session)) }, status);
  if (method === "GET") return showForm(false);
  const number = Number(form.get("number"));
  switch (await remindVoters(deps, session, viewer.person.id, number)) {
    case "reminded":
      return seeOther(`${routes.session(session.id)}?said=remind`);
    case "invited":
      return seeOther(`${routes.session(session.id)}?said=invite`);
    case "nothing":
      return showForm(false, 409);
    case "changed":
      return showForm(true, 409);
    case "closed":
      return showRefusal();
  }
}

/**
 * `reminded`: now or by an earlier submission of the same form. `changed`: another user changed the session first.
 * `invited`: only undelivered invitations were sent again. `nothing`: there were none.
 */
type Reminded = "reminded" | "invited" | "nothing" | "closed" | "changed";

/** Decides what the button sends. Before the opening and after the last reminder, only invitations. */
async function planReminder(deps: DepsFrom<typeof dependencies>, session: Session): Promise<ReminderOffer> {
  const [sentCount, mandates, records] = await Promise.all([
    countRoundReminders(deps, session),
    loadMandates(deps, session, session.round),
    deps.mailRecords.listBySubject(session.id),
  ]);
  const isOpen = sessionDisplayState(session, deps.clock.now()) !== "called";
  if (isOpen && sentCount < maxReminders) return { sentCount, sends: "reminders" };
  const hasUnreached = (await loadUnreachedVoters(deps, session, records, mandates)).length > 0;
  return { sentCount, sends: hasUnreached ? "invitations" : "nothing" };
}

/**
 * Emails a new ballot link to every member and deputy. Earlier links stay valid. Those who have voted get it too, or
 * the outbox would show who has not. `number` comes from the form and identifies this reminder, so a retry sends only
 * the remaining emails.
 */
export async function remindVoters(
  deps: DepsFrom<typeof dependencies>,
  session: Session,
  by: string,
  number: number,
): Promise<Reminded> {
  if (session.state !== "open" || session.closesAt <= deps.clock.now()) return "closed";
  const reminders = session.reminders ?? [];
  if (number === 0 || (number !== reminders.length && number !== reminders.length + 1)) return "changed";
  const earlier = reminders[number - 1];
  if (!earlier) return sendNewReminder(deps, session, by);
  if (earlier.round !== session.round) return "changed";

  await deps.mailer.send(...(await buildMails(deps, session, number, earlier.invitationsOnly === true)));
  return earlier.invitationsOnly ? "invited" : "reminded";
}

async function sendNewReminder(deps: DepsFrom<typeof dependencies>, session: Session, by: string): Promise<Reminded> {
  const { sends } = await planReminder(deps, session);
  if (sends === "nothing") return "nothing";

  const at = deps.clock.now();
  const invitationsOnly = sends === "invitations";
  const reminder = { by, at, round: session.round, ...(invitationsOnly && { invitationsOnly }) };
  const reminders = [...(session.reminders ?? []), reminder];
  const mails = await buildMails(deps, session, reminders.length, invitationsOnly);
  const queued = mails.slice(0, maxMailsWithSession);
  const areAllQueued = queued.length === mails.length;
  // Invitations alone need no follow-up: they count as no reminder, and the page still offers the missing ones.
  const followUp = areAllQueued || invitationsOnly ? undefined : "reminded-voters";
  if (!(await tryWrite(deps.sessions.save({ ...session, reminders }, { mails: queued, at, followUp }))))
    return "changed";

  await (areAllQueued ? deps.mailer.sendQueued(...mails) : deps.mailer.send(...mails));
  return invitationsOnly ? "invited" : "reminded";
}

async function buildMails(
  deps: DepsFrom<typeof dependencies>,
  session: Session,
  number: number,
  invitationsOnly: boolean,
): Promise<Mail[]> {
  const invitations = await buildRepeatedInvitations(deps, session, number);
  if (invitationsOnly) return invitations;

  const isReached = ({ to }: Mail) => !invitations.some((one) => one.to.personId === to.personId);
  return [...invitations, ...(await buildReminderMails(deps, session, number)).filter(isReached)];
}

/**
 * Builds the invitation again, to the current address, for every voter who did not receive it. It is sent even to those
 * who have voted, so that its delivery does not reveal who has not.
 */
async function buildRepeatedInvitations(
  deps: Pick<Deps, "clock" | "mailRecords" | "publicUrl" | "registry" | "seating">,
  storedSession: Session,
  number: number,
): Promise<Mail[]> {
  const { id, round } = storedSession;
  const mandates = await loadMandates(deps, storedSession, round);
  const records = await deps.mailRecords.listBySubject(id);
  const earlier = records.filter((item) => item.id !== repeatedInvitationMailId(storedSession, number, item.personId));
  const unreached = await loadUnreachedVoters(deps, storedSession, earlier, mandates);
  const session = withCurrentHolders(storedSession);
  return unreached.flatMap(({ personId }) => {
    const mandate = mandates.find(({ deputyId }) => deputyId === personId);
    const voter = session.electorate.find((item) => item.personId === (mandate?.memberId ?? personId));
    if (!voter) return [];
    const mail = mandate
      ? buildDeputyInvitation(deps, session, voter, mandate)
      : {
          ...buildBallotInvitationMail(session, voter, ballotUrlTemplate(deps.publicUrl)),
          link: buildBallotLink(session, voter),
        };
    return { ...mail, id: repeatedInvitationMailId(session, number, personId), keepsLinks: true };
  });
}

async function buildReminderMails(
  deps: DepsFrom<typeof dependencies>,
  session: Session,
  number: number,
): Promise<Mail[]> {
  const { members, successors } = await loadSeatedNoticeRecipients(deps, session);
  const mails = await mapInBatches(members, async (voter) => {
    const deputy = await deps.seating.findMandate(session.id, session.round, voter.personId);
    return listBallotRecipients(voter, deputy).map(({ to, relation, mandate }): Mail => ({
      ...buildBallotReminderMail(session, to, number, { ballot: ballotUrlTemplate(deps.publicUrl) }, relation),
      link: buildBallotLink(session, voter, mandate),
      keepsLinks: true,
    }));
  });
  return [...mails.flat(), ...buildSuccessorReminderMails(session, successors, number, deps.publicUrl)];
}

export const handler = page({
  name: "remind-voters",
  for: audiences.sessionOrganisers,
  run: inject(dependencies, remindVotersRoute),
});
