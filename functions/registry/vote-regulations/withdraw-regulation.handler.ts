import * as providers from "#functions/adapters/providers.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { conflictIfOvertaken, retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { answerLoggedAct } from "../answer-logged-act.ts";
import { regulationMessages } from "./regulate.messages.ts";
import { withdrawalForm } from "./regulation-form.rules.ts";
import { regulationWithdrawnMail } from "./regulation.mails.ts";
import { canWithdrawRegulation, regulationLogFacts } from "./regulation.rules.ts";
import { WithdrawRegulationPage } from "./withdraw-regulation.page.tsx";

const dependencies = [providers.clock, providers.mailer, providers.registry, providers.seatChanges, providers.sessions];

type WithdrawDeps = DepsFrom<typeof dependencies>;
type WithdrawRequest = AuthorisedRequest<{ regulation: string }>;
type EnteredRegulation = { readonly regulation: VoteRegulation; readonly proposal: Proposal };

const withdrawnPath = `${routes.registry()}?said=withdrawn`;

/**
 * Shows a manually entered regulation and withdraws it before it takes effect, whether or not it was approved.
 * Withdrawal keeps the current rules, so it needs no second approval; the proposer and the approver are notified.
 */
export function withdrawRegulation(deps: WithdrawDeps, request: WithdrawRequest): Promise<Reply> {
  return retryOnConflict(() => serveWithdrawal(deps, request));
}

async function serveWithdrawal(deps: WithdrawDeps, request: WithdrawRequest): Promise<Reply> {
  const { pageContext, method, params, form } = request;
  const found = await findRegulation(deps, params.regulation);
  if (!found && method === "POST") return compareWithLog(deps, request);
  if (!found) throw new NotFound("The URL names no entered regulation");

  const { regulation, proposal } = found;
  const isApproved = proposal.answer !== undefined;
  const inForce = isApproved && !canWithdrawRegulation(regulation, toLocalDate(deps.clock.now()));
  const definition = withdrawalForm(pageContext.language);
  const pageProps = { regulation, proposal, inForce, form: definition.blank({ reason: form.get("reason") ?? "" }) };
  if (inForce && method === "POST") {
    const why = `${regulationMessages[pageContext.language].withdraw.inForce}.`;
    return notRecorded(pageContext, pageContext.path, { form: definition.parse(form), why });
  }

  return serveForm(request, {
    form: definition,
    render: (state) => WithdrawRegulationPage({ ...pageProps, form: state }),
    save: async ({ reason }) => {
      const blockingSessions = await findSessionsUsing(deps, regulation);
      if (blockingSessions.length > 0)
        return htmlReply(pageContext, WithdrawRegulationPage, { ...pageProps, blockingSessions }, 409);

      if (isApproved) return withdrawApproved(deps, request, found, reason);
      return withdrawProposed(deps, request, found, reason);
    },
  });
}

/** The regulation is already withdrawn, or its proposal was refused. */
async function compareWithLog(deps: WithdrawDeps, { pageContext, params, form }: WithdrawRequest): Promise<Reply> {
  const proposed = (await deps.seatChanges.find(params.regulation))?.regulates;
  const summary = proposed && regulationLogFacts(proposed).regulates;
  return answerLoggedAct(deps, pageContext, withdrawnPath, {
    form: withdrawalForm(pageContext.language).parse(form),
    isAbout: ({ kind, facts }) =>
      kind === "withdrawn" && (proposed ? facts.regulates === summary : facts.regulation === params.regulation),
  });
}

async function withdrawApproved(
  deps: WithdrawDeps,
  { viewer, seat }: WithdrawRequest,
  { regulation, proposal }: EnteredRegulation,
  reason: string,
): Promise<Reply> {
  const mails = await buildWithdrawalMails(deps, proposal, reason, viewer.person);
  const facts = { ...regulationLogFacts(regulation), reason };

  const audit = { actor: actorFromSeat(seat), facts, mails };
  await conflictIfOvertaken(deps.registry.saveRegulation({ ...regulation, withdrawn: true }, audit));
  await deps.mailer.send(...mails);
  return seeOther(withdrawnPath);
}

/** An unapproved regulation exists only as a proposal, which is closed as refused. */
async function withdrawProposed(
  deps: WithdrawDeps,
  { viewer: { person }, seat }: WithdrawRequest,
  { regulation, proposal }: EnteredRegulation,
  reason: string,
): Promise<Reply> {
  const mails = await buildWithdrawalMails(deps, proposal, reason, person);
  const at = deps.clock.now();
  const answer = { given: "refused", by: { personId: person.id, name: person.name }, at } as const;
  const facts = { regulates: regulationLogFacts(regulation).regulates, reason };
  const event = { kind: "withdrawn", at, actor: actorFromSeat(seat), facts } as const;

  await deps.seatChanges.save({ ...proposal, answer }, event, mails);
  await deps.mailer.send(...mails);
  return seeOther(withdrawnPath);
}

async function buildWithdrawalMails(
  { registry }: WithdrawDeps,
  proposal: Proposal,
  reason: string,
  withdrawnBy: Person,
): Promise<Mail[]> {
  const { by, answer } = proposal;
  const recipients = await registry.findPeople(answer ? [by.personId, answer.by.personId] : [by.personId]);
  return recipients.map((recipient) => regulationWithdrawnMail({ proposal }, reason, recipient, withdrawnBy.name));
}

/** Finds a regulation by its own id or by its proposal's, which may have been approved since the page was opened. */
async function findRegulation(
  { registry, seatChanges }: Pick<Deps, "registry" | "seatChanges">,
  requestedId: string,
): Promise<EnteredRegulation | undefined> {
  const regulation = (await registry.listRegulations()).find((one) => [one.id, one.proposal].includes(requestedId));
  const proposal = await seatChanges.find(regulation?.proposal ?? requestedId);
  if (!regulation && proposal?.answer) return undefined;
  return proposal?.regulates && { regulation: regulation ?? proposal.regulates, proposal };
}

/** Returns the titles of the open sessions whose members were invited under this regulation. */
async function findSessionsUsing(
  { sessions }: Pick<Deps, "sessions">,
  { id, bodies }: VoteRegulation,
): Promise<string[]> {
  const heads = (await sessions.listUnfinished("national")).filter(
    ({ state, body }) => state === "open" && bodies.includes(body),
  );
  const open = await mapInBatches(heads, (head) => sessions.find(head.id));
  return open.flatMap((session) => (session?.regulations?.some((applied) => applied.id === id) ? [session.title] : []));
}

export const handler = page({
  name: "withdraw-regulation",
  for: audiences.desk,
  takesAnswers: true,
  run: inject(dependencies, withdrawRegulation),
});
