import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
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
export async function withdrawRegulation(deps: WithdrawDeps, request: WithdrawRequest): Promise<Reply> {
  const { pageContext, method, params, form } = request;
  const found = await findRegulation(deps, params.regulation);
  // The form was resubmitted and the regulation is already withdrawn.
  if (!found && method === "POST") return seeOther(withdrawnPath);
  if (!found) throw new NotFound("The URL names no entered regulation");

  const { regulation, proposal } = found;
  const isApproved = proposal.answer !== undefined;
  const inForce = isApproved && !canWithdrawRegulation(regulation, toLocalDate(deps.clock.now()));
  const definition = withdrawalForm(pageContext.language);
  const pageProps = { regulation, proposal, inForce, form: definition.blank({ reason: form.get("reason") ?? "" }) };
  if (inForce && method === "POST") return htmlReply(pageContext, WithdrawRegulationPage, pageProps, 409);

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

async function withdrawApproved(
  deps: WithdrawDeps,
  { viewer, seat }: WithdrawRequest,
  { regulation, proposal }: EnteredRegulation,
  reason: string,
): Promise<Reply> {
  const mails = await buildWithdrawalMails(deps, proposal, reason, viewer.person);
  const facts = { ...regulationLogFacts(regulation), reason };

  await deps.registry.saveRegulation({ ...regulation, withdrawn: true }, { actor: actorFromSeat(seat), facts, mails });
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

  const isSaved = await tryWrite(deps.seatChanges.save({ ...proposal, answer }, event, mails));
  // The proposal was answered concurrently; the registry page shows the outcome.
  if (!isSaved) return seeOther(`${routes.registry()}#regulations`);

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

/** Finds an approved regulation by its own id, or an unapproved one by its proposal's id. */
async function findRegulation(
  { registry, seatChanges }: Pick<Deps, "registry" | "seatChanges">,
  requestedId: string,
): Promise<EnteredRegulation | undefined> {
  const regulation = (await registry.listRegulations()).find(({ id }) => id === requestedId);
  const proposal = regulation
    ? await seatChanges.find(regulation.proposal ?? "")
    : (await seatChanges.listPending()).find(({ id }) => id === requestedId);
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
  run: inject(dependencies, withdrawRegulation),
});
