import * as providers from "#functions/adapters/providers.ts";
import { findActiveDecision } from "#functions/decisions/record/listed-nominations.ts";
import {
  findLastDay,
  mayWriterWithdraw,
} from "#functions/nominations/achievement-report/assisted-writing/paper-copy.rules.ts";
import { loadNominationForAuthor } from "#functions/nominations/dossier/find-nomination.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findWithdrawalWait, isSigned, withdrawDossier } from "./withdraw-dossier.ts";
import { WithdrawNominationPage } from "./withdraw-nomination.page.tsx";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];
type WithdrawDeps = DepsFrom<typeof dependencies>;

/**
 * Shows the withdrawal confirmation on GET and withdraws the nomination on POST. The dossier links here even if a vote
 * protects it, so that its author learns what to do instead; only her POST is then refused.
 */
export async function withdrawNomination(
  deps: WithdrawDeps,
  { viewer, params, method, pageContext }: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { nomination, seat } = await loadNominationForAuthor(deps, viewer, params.id);
  if (seat.role !== "officer" && nomination.state !== "closed" && !mayWriterWithdraw(nomination, seat)) {
    const obstacle = isPaperDossier(nomination) ? "voted" : "submitted";
    const status = obstacle === "voted" && method === "GET" ? 200 : 409;
    return htmlReply(pageContext, WithdrawNominationPage, { nomination, obstacle }, status);
  }

  if (method === "GET") return showConfirmation(deps, pageContext, nomination, seat);
  return withdraw(deps, pageContext, nomination, seat);
}

async function showConfirmation(
  deps: WithdrawDeps,
  pageContext: PageContext,
  nomination: Nomination,
  seat: PersonRole,
): Promise<Reply> {
  if (nomination.state === "closed") {
    if (nomination.ending === "withdrawn") return seeOther(routes.nomination(nomination.id));
    return htmlReply(pageContext, WithdrawNominationPage, { nomination, obstacle: "closed" }, 409);
  }

  const allowedFrom = await findWithdrawalWait(deps, nomination, seat);
  const isTooLate = isSigned(await findActiveDecision(deps, nomination));
  const season = await deps.registry.findSeason(nomination.seasonId);
  const isSeasonClosed =
    season !== undefined &&
    findLastDay(season, nomination.award, seat.role !== "officer") < toLocalDate(deps.clock.now());

  const props = { nomination, allowedFrom, isSeasonClosed };
  if (isTooLate) return htmlReply(pageContext, WithdrawNominationPage, { ...props, obstacle: "signed" }, 409);
  const obstacle = allowedFrom === undefined ? undefined : "chosen";
  return htmlReply(pageContext, WithdrawNominationPage, { ...props, obstacle });
}

async function withdraw(
  deps: WithdrawDeps,
  pageContext: PageContext,
  nomination: Nomination,
  seat: PersonRole,
): Promise<Reply> {
  const result = await retryOnConflict(() => withdrawDossier(deps, nomination.id, seat));
  switch (result.outcome) {
    case "withdrawn":
    case "already":
      return seeOther(`${routes.nomination(nomination.id)}?said=withdrawn`);
    case "chosen":
    case "closed":
    case "moving":
    case "signed":
      return htmlReply(
        pageContext,
        WithdrawNominationPage,
        {
          nomination: result.nomination,
          obstacle: result.outcome,
          allowedFrom: await findWithdrawalWait(deps, result.nomination, seat),
        },
        409,
      );
  }
}

export const handler = page({
  name: "withdraw-nomination",
  for: audiences.dossierReaders,
  run: inject(dependencies, withdrawNomination),
});
