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
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { withdrawalForm } from "./regulation-form.rules.ts";
import { regulationWithdrawnMail } from "./regulation.mails.ts";
import { canWithdrawRegulation, regulationLogFacts } from "./regulation.rules.ts";
import { WithdrawRegulationPage } from "./withdraw-regulation.page.tsx";

const dependencies = [providers.clock, providers.mailer, providers.registry, providers.seatChanges, providers.sessions];

/**
 * Shows a manually entered regulation and withdraws it before it takes effect, whether or not it was approved.
 * Withdrawal keeps the current rules, so it needs no second approval; the proposer and the approver are notified.
 */
export async function withdrawRegulation(
  deps: DepsFrom<typeof dependencies>,
  request: AuthorisedRequest<{ regulation: string }>,
): Promise<Reply> {
  const { pageContext, viewer, seat, method, params, form } = request;
  const { registry, clock, mailer, seatChanges } = deps;
  const found = await findRegulation(deps, params.regulation);
  // The form was resubmitted and the regulation is already withdrawn.
  if (!found && method === "POST") return seeOther(`${routes.registry()}?said=withdrawn`);
  if (!found) throw new NotFound("The URL names no entered regulation");

  const { regulation, proposal } = found;
  const definition = withdrawalForm(pageContext.language);
  const inForce = proposal.answer && !canWithdrawRegulation(regulation, toLocalDate(clock.now()));
  const pageProps = {
    regulation,
    proposal,
    inForce: inForce === true,
    form: definition.blank({ reason: form.get("reason") ?? "" }),
  };
  if (inForce && method === "POST") return htmlReply(pageContext, WithdrawRegulationPage, pageProps, 409);
  return serveForm(request, {
    form: definition,
    render: (state) => WithdrawRegulationPage({ ...pageProps, form: state }),
    save: async ({ reason }) => {
      const blockingSessions = await findSessionsUsing(deps, regulation);
      if (blockingSessions.length > 0)
        return htmlReply(pageContext, WithdrawRegulationPage, { ...pageProps, blockingSessions }, 409);

      const { by, answer } = proposal;
      const ids = [by.personId, ...(answer ? [answer.by.personId] : [])];
      const recipients = await registry.findPeople(ids);
      const { id: personId, name } = viewer.person;
      const mails = recipients.map((recipient) => regulationWithdrawnMail({ proposal }, reason, recipient, name));
      const actor = actorFromSeat(seat);
      const facts = regulationLogFacts(regulation);
      if (answer) {
        const withdrawn = { ...regulation, withdrawn: true } as const;
        await registry.saveRegulation(withdrawn, {
          actor,
          facts: { ...facts, reason },
          mails,
        });
      } else {
        const at = clock.now();
        const refused = { given: "refused", by: { personId, name }, at } as const;
        const event = { kind: "withdrawn", at, actor, facts: { regulates: facts.regulates, reason } } as const;
        const isSaved = await tryWrite(seatChanges.save({ ...proposal, answer: refused }, event, mails));
        // The proposal was answered concurrently; the registry page shows the outcome.
        if (!isSaved) return `${routes.registry()}#regulations`;
      }
      await mailer.send(...mails);
      return `${routes.registry()}?said=withdrawn`;
    },
  });
}

/** Finds an approved regulation by its own id, or an unapproved one by its proposal's id. */
async function findRegulation(
  { registry, seatChanges }: Pick<Deps, "registry" | "seatChanges">,
  requestedId: string,
): Promise<{ regulation: VoteRegulation; proposal: Proposal } | undefined> {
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
