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
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { absenceRuleFor } from "../seats/seats.rules.ts";
import { ballotForm, parseBallotAnswers } from "./ballot-form.rules.ts";
import { type LiveBallotLink, resolveBallotLink } from "./ballot-link.ts";
import { BallotReviewPage } from "./ballot-review.page.tsx";
import { type BallotStatus, BallotStatePage, namesContact, receiptMailStatuses } from "./ballot-state.page.tsx";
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

/** A valid link with which nobody can vote now. */
type UnusableLink = LiveBallotLink & {
  readonly outcome: BallotStatus;
  readonly receipt: string;
  readonly pageContext: PageContext;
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
type BallotDeps = DepsFrom<typeof dependencies>;

/**
 * Handles a voter's ballot page. GET shows the form; POST validates the answers, shows them for review or casts the
 * ballot.
 */
export async function castBallot(deps: BallotDeps, request: LinkRequest): Promise<Reply> {
  const link = await resolveBallotLink(deps, request);
  if (link.outcome === "dead") return showDeadLink(deps, link.pageContext, link.why);

  const { outcome, session, voter, mandate, pageContext } = link;
  const receipt = deps.ballotEncryptor.deriveReceipt(session.id, session.round, request.token);
  if (outcome !== "open") return serveBallotState(deps, request, { ...link, outcome, receipt });

  const paper = await loadBallotPaper(deps, session, voter, request.form);
  const context = { session, voter, paper, pageContext, mandate, receipt };
  if (request.method === "POST") return answerPostedBallot(deps, context, request.form);
  return showBallotForm(deps, context, {}, 200);
}

async function answerPostedBallot(deps: BallotDeps, context: VotingContext, form: URLSearchParams): Promise<Reply> {
  const { session, paper, pageContext } = context;
  const parsed = parseBallotAnswers(pageContext.language, paper, form);
  const step = form.getAll("step").join();

  // Showing the ballot here would preselect the answers of the written opinion.
  const isUntickedOpinion = step === "" && form.get("from") === "opinion";
  if (isUntickedOpinion) return seeOther(`${pagePathname(pageContext)}/opinion?unticked=yes`);

  const withoutErrors = { ...parsed.form, errors: [] };
  const isKnownStep = ["review", "edit", "cast"].includes(step);
  if (parsed.outcome === "not-offered" || !isKnownStep) {
    return showBallotForm(deps, context, { form: withoutErrors, notOffered: true }, 400);
  }
  if (step === "edit") return showBallotForm(deps, context, { form: withoutErrors }, 200);
  if (parsed.outcome !== "complete") return showBallotForm(deps, context, { form: parsed.form }, 422);

  const { answers } = parsed;
  if (step === "review")
    return htmlReply(pageContext, BallotReviewPage, { session, paper, form: parsed.form, answers });
  return castAnswers(deps, context, answers);
}

async function castAnswers(
  deps: BallotDeps,
  { session, voter, pageContext, mandate, receipt }: VotingContext,
  answers: readonly BallotAnswer[],
): Promise<Reply> {
  const result = await submitBallot(deps, session, voter, {
    answers,
    receipt,
    how: mandate && { by: "deputy", deputyId: mandate.deputyId },
    mail: (receiptCode) => buildBallotReceiptMail(session, voter, receiptCode, deps.publicUrl, mandate),
  });

  if (result.outcome === "cast") return redirectToReceipt(pageContext, result.mailed ? "new" : "failed");
  if (result.outcome === "mandate-ended") return showDeadLink(deps, pageContext, "mandate-ended");
  if (result.outcome === "seat-passed") return showDeadLink(deps, pageContext, "role-passed");

  const contact = namesContact(result.outcome) ? await loadDeskContact(deps) : undefined;
  const props = { session, status: result.outcome, linkRound: session.round, contact };
  return htmlReply(pageContext, BallotStatePage, props, 409);
}

function redirectToReceipt(pageContext: PageContext, mailStatus: (typeof receiptMailStatuses)[number]): Reply {
  return seeOther(`${pagePathname(pageContext)}?receipt=${mailStatus}`);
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
  const opinion = mandate ? undefined : await deps.ballotBoxes.findOpinion(session.id, session.round, voter.personId);

  const props = {
    session,
    paper,
    requestCounts,
    firstAchievements,
    mayNameDeputy: !mandate && absenceRuleFor(session).deputies !== "none",
    representedMember: mandate && voter.name,
    ...formProps,
    form: formProps.form ?? ballotForm(pageContext.language, paper).blank(),
    hasOpinion: opinion !== undefined,
  };
  return htmlReplyWithFrames(pageContext, BallotPage, props, status);
}

/** Shows why the link cannot vote. That page's buttons resend the receipt, or the invitation to another open vote. */
async function serveBallotState(
  deps: BallotDeps,
  { method, form, query }: LinkRequest,
  link: UnusableLink,
): Promise<Reply> {
  const { session, voter, pageContext } = link;
  const step = form.get("step");
  if (method === "POST" && step === "invitation" && listsOtherVotes(link)) {
    const isSent = await resendOtherInvitation(deps, voter, form.get("session") ?? undefined);
    return seeOther(`${pagePathname(pageContext)}${isSent ? "?invitation=sent" : ""}`);
  }

  const state = await loadBallotState(deps, link, query);
  if (method === "GET") return htmlReply(pageContext, BallotStatePage, state);

  const wasCastByThisLink = state.receipt !== undefined;
  if (step === "receipt" && wasCastByThisLink) return redirectToReceipt(pageContext, await resendReceipt(deps, link));

  // The request that cast the last ballot may have failed before it resumed the workflow.
  await resumeIfAllVoted(deps, session.id, session.round);
  return htmlReply(pageContext, BallotStatePage, state, 409);
}

const listsOtherVotes = ({ outcome, byDeputy }: UnusableLink): boolean => outcome === "already-cast" && !byDeputy;

async function loadBallotState(
  deps: BallotDeps,
  link: UnusableLink,
  query: URLSearchParams,
): Promise<Parameters<typeof BallotStatePage>[0]> {
  const { outcome, session, voter, mandate } = link;
  const ballotId = deps.ballotEncryptor.deriveBallotId(session.id, session.round, link.receipt);
  const [contact, wasCastByThisLink, otherVotes] = await Promise.all([
    namesContact(outcome) ? loadDeskContact(deps) : undefined,
    deps.ballotBoxes.hasBallot(session.id, session.round, ballotId),
    listsOtherVotes(link) ? loadOtherOpenVotes(deps, voter, session.id) : [],
  ]);

  const mailStatus = receiptMailStatuses.find((status) => status === query.get("receipt")) ?? "offered";
  const recipient = findActingDeputy(link) ?? voter;
  return {
    session,
    status: outcome,
    linkRound: link.round,
    mandate,
    contact,
    receipt: wasCastByThisLink ? { mailStatus, to: recipient.email } : undefined,
    otherVotes,
    isInvitationSent: query.get("invitation") === "sent",
  };
}

const findActingDeputy = ({ byDeputy, mandate }: UnusableLink): Mandate | undefined => (byDeputy ? mandate : undefined);

/**
 * Resends the receipt at most once in each clock hour, because the link may have been forwarded. The page never shows
 * the receipt, since it reveals the choices.
 */
async function resendReceipt(
  { clock, mailer, mailRecords, publicUrl }: Pick<Deps, "clock" | "mailer" | "mailRecords" | "publicUrl">,
  link: UnusableLink,
): Promise<"sent" | "failed" | "held"> {
  if (await mailer.isHeld()) return "held";

  const hour = clock.now().slice(0, "YYYY-MM-DDTHH".length).replace("T", "-");
  const mail = buildBallotReceiptMail(
    link.session,
    link.voter,
    linkTokenPlaceholder,
    publicUrl,
    findActingDeputy(link),
  );
  const resend = { ...mail, id: toMailId(`again-${hour}-${mail.id}`) };

  const [earlier] = await mailRecords.findMany([resend.id]);
  if (earlier && earlier.state !== "dropped") return "sent";

  const wasSent = await mailer.sendSecret(resend, link.receipt);
  return wasSent ? "sent" : "failed";
}

export const handler = page({
  name: "cast-ballot",
  for: "link",
  run: inject(dependencies, castBallot),
});
