import * as providers from "#functions/adapters/providers.ts";
import { loadDeskContact, showDeadLink } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { toMailId } from "#functions/platform/mails/envelope.mails.ts";
import { type PageContext, pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { htmlReplyWithFrames } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import { linkTokenPlaceholder } from "#schemas/messaging/mail.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { absenceRuleFor } from "../seats/seats.rules.ts";
import { ballotForm, parseBallotAnswers } from "./ballot-form.rules.ts";
import { resolveBallotLink } from "./ballot-link.ts";
import { BallotReviewPage } from "./ballot-review.page.tsx";
import { BallotStatePage, namesContact, receiptMailStatuses } from "./ballot-state.page.tsx";
import { buildBallotReceiptMail } from "./ballot.mails.ts";
import { BallotPage } from "./ballot.page.tsx";
import type { BallotPaper } from "./ballot.rules.ts";
import { loadBallotPaper, loadFirstAchievements } from "./groups/load-ballot-paper.ts";
import { loadOtherOpenVotes, resendOtherInvitation } from "./other-ballots.ts";
import { submitBallot, resumeIfAllVoted } from "./submit-ballot.ts";

type LinkRequest = Pick<PageRequest, "method" | "form" | "pageContext" | "query"> & {
  readonly token: string;
};
type VotingContext = {
  readonly receipt: string;
  readonly session: Session;
  readonly voter: Voter;
  readonly paper: BallotPaper;
  readonly pageContext: PageContext;
  /** Set when a deputy is voting. */
  readonly mandate: Mandate | undefined;
};

const dependencies = [
  providers.ballotBoxes,
  providers.ballotEncryptor,
  providers.participationLog,
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seating,
  providers.sessions,
  providers.signBallot,
  providers.taskSources,
];

/**
 * Handles a voter's ballot page. GET shows the form; POST validates the answers, shows them for review or casts the
 * ballot.
 */
export async function castBallot(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { method, token, form, query } = request;
  const resolved = await resolveBallotLink(deps, request);
  const { pageContext } = resolved;
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const { outcome, session, voter, mandate } = resolved;
  const { id, round } = session;
  const receipt = deps.ballotEncryptor.deriveReceipt(id, round, token);
  if (outcome === "open") {
    const paper = await loadBallotPaper(deps, session, voter, form);
    const context = { session, voter, paper, pageContext, mandate, receipt };
    return method === "POST" ? handleBallotPost(deps, context, form) : showBallotForm(deps, context, {}, 200);
  }
  const showsOthers = outcome === "already-cast" && !resolved.byDeputy;
  if (showsOthers && method === "POST" && form.get("step") === "invitation") {
    const isSent = await resendOtherInvitation(deps, voter, form.get("session") ?? undefined);
    return seeOther(`${pagePathname(pageContext)}${isSent ? "?invitation=sent" : ""}`);
  }
  const [contact, wasCastByThisLink, otherVotes] = await Promise.all([
    namesContact(outcome) ? loadDeskContact(deps) : undefined,
    deps.ballotBoxes.hasBallot(id, round, deps.ballotEncryptor.deriveBallotId(id, round, receipt)),
    showsOthers ? loadOtherOpenVotes(deps, voter, id) : [],
  ]);
  const deputy = resolved.byDeputy ? mandate : undefined;
  const mailStatus = receiptMailStatuses.find((status) => status === query.get("receipt")) ?? "offered";
  const mail = wasCastByThisLink ? { mailStatus, to: (deputy ?? voter).email } : undefined;
  const state = {
    session,
    status: outcome,
    linkRound: resolved.round,
    mandate,
    contact,
    receipt: mail,
    otherVotes,
    isInvitationSent: query.get("invitation") === "sent",
  };
  if (method === "GET") return htmlReply(pageContext, BallotStatePage, state);
  if (wasCastByThisLink && form.get("step") === "receipt") {
    if (await deps.mailer.isHeld()) return seeOther(`${pagePathname(pageContext)}?receipt=held`);
    const wasSent = await resendReceipt(deps, { session, voter, mandate: deputy, receipt });
    return seeOther(`${pagePathname(pageContext)}?receipt=${wasSent ? "sent" : "failed"}`);
  }
  await resumeIfAllVoted(deps, session.id, session.round);
  return htmlReply(pageContext, BallotStatePage, state, 409);
}

/**
 * Resends the receipt at most once in each clock hour, because the link may have been forwarded. The page never shows
 * the receipt, since it reveals the choices.
 */
async function resendReceipt(
  { clock, mailer, mailRecords, publicUrl }: Pick<Deps, "clock" | "mailer" | "mailRecords" | "publicUrl">,
  { session, voter, mandate, receipt }: Omit<VotingContext, "pageContext" | "paper">,
): Promise<boolean> {
  const hour = clock.now().slice(0, 13).replace("T", "-");
  const mail = buildBallotReceiptMail(session, voter, linkTokenPlaceholder, publicUrl, mandate);
  const resend = { ...mail, id: toMailId(`again-${hour}-${mail.id}`) };
  const [earlier] = await mailRecords.findMany([resend.id]);
  if (earlier && earlier.state !== "dropped") return true;
  return mailer.sendSecret(resend, receipt);
}

type FormProps = Partial<Pick<Parameters<typeof BallotPage>[0], "form" | "notOffered">>;

async function showBallotForm(
  deps: Pick<Deps, "ballotBoxes" | "nominations">,
  { session, voter, paper, pageContext, mandate }: VotingContext,
  formProps: FormProps,
  status: number,
): Promise<Reply> {
  const [requestCounts, firstAchievements] = await Promise.all([
    session.body === "council" ? deps.nominations.listRequestCounts(session.id) : [],
    loadFirstAchievements(deps, paper),
  ]);
  const mayNameDeputy = !mandate && absenceRuleFor(session).deputies !== "none";
  const representedMember = mandate && voter.name;
  const opinion = !mandate && (await deps.ballotBoxes.findOpinion(session.id, session.round, voter.personId));
  return htmlReplyWithFrames(
    pageContext,
    BallotPage,
    {
      session,
      paper,
      requestCounts,
      firstAchievements,
      mayNameDeputy,
      representedMember,
      ...formProps,
      form: formProps.form ?? ballotForm(pageContext.language, paper).blank(),
      hasOpinion: opinion !== false && opinion !== undefined,
    },
    status,
  );
}

async function handleBallotPost(
  deps: Parameters<typeof castBallot>[0],
  context: VotingContext,
  form: URLSearchParams,
): Promise<Reply> {
  const { session, voter, paper, pageContext, mandate, receipt } = context;
  const parsed = parseBallotAnswers(pageContext.language, paper, form);
  const unchecked = { ...parsed.form, errors: [] };
  const step = form.getAll("step").join();
  // Showing the ballot here would preselect the answers of the written opinion.
  if (step === "" && form.get("from") === "opinion") {
    return seeOther(`${pagePathname(pageContext)}/opinion?unticked=yes`);
  }
  if (parsed.outcome === "not-offered" || !["review", "edit", "cast"].includes(step)) {
    return showBallotForm(deps, context, { form: unchecked, notOffered: true }, 400);
  }
  if (step === "edit") return showBallotForm(deps, context, { form: unchecked }, 200);
  if (parsed.outcome !== "complete") {
    return showBallotForm(deps, context, { form: parsed.form }, 422);
  }
  if (step === "review") {
    return htmlReply(pageContext, BallotReviewPage, {
      session,
      paper,
      form: parsed.form,
      answers: parsed.answers,
    });
  }
  const result = await submitBallot(deps, session, voter, {
    answers: parsed.answers,
    receipt,
    how: mandate && { by: "deputy", deputyId: mandate.deputyId },
    mail: (receiptCode) => buildBallotReceiptMail(session, voter, receiptCode, deps.publicUrl, mandate),
  });
  if (result.outcome === "mandate-ended") return showDeadLink(deps, pageContext, result.outcome);
  if (result.outcome === "seat-passed") return showDeadLink(deps, pageContext, "role-passed");
  if (result.outcome !== "cast") {
    const contact = namesContact(result.outcome) ? await loadDeskContact(deps) : undefined;
    return htmlReply(pageContext, BallotStatePage, { session, status: result.outcome, contact }, 409);
  }
  return seeOther(`${pagePathname(pageContext)}?receipt=${result.mailed ? "new" : "failed"}`);
}

export const handler = page({
  name: "cast-ballot",
  for: "link",
  run: inject(dependencies, castBallot),
});
