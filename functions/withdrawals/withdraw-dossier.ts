import { cancelIfNoAwardeesLeft } from "#functions/decisions/record/end-decision.ts";
import { findActiveDecision } from "#functions/decisions/record/listed-nominations.ts";
import { draftDiscardedMail } from "#functions/nominations/dossier/notices.mails.ts";
import { buildAuthorNotices } from "#functions/nominations/dossier/recipients.ts";
import { recordAnswerAndResume, resumeWorkflow } from "#functions/nominations/lifecycle/answer-stage.ts";
import { findEstablishedDay, isChosen } from "#functions/nominations/lifecycle/chosen.rules.ts";
import { saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import { markBlocPause } from "#functions/nominations/scores/correction/bloc-pause.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { removeFromVote, type WithdrawalDeps } from "#functions/votes/results/record-withdrawals.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id, LocalDate } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

type WithdrawDeps = WithdrawalDeps & Pick<Deps, "decisions" | "executions" | "links" | "publicUrl" | "registry">;

/**
 * The result of a withdrawal. `moving`: the nomination is between stages, so the caller should retry. `signed`: its
 * decision was signed first. `chosen`: see `findWithdrawalWait`.
 */
type WithdrawResult = {
  readonly outcome: "withdrawn" | "already" | "chosen" | "closed" | "moving" | "signed";
  readonly nomination: Nomination;
};

/**
 * Withdraws a nomination that has not ended. A draft closes immediately; a submitted one closes in the same write that
 * answers its open stage, so no further action on it is possible. Withdrawal and signing are serialised, and withdrawal
 * is refused once the decision is signed.
 */
export async function withdrawDossier(
  deps: WithdrawDeps,
  nominationId: Id,
  seat: PersonRole,
  /** Given by the desk when it closes a duplicate. The unit reads it. */
  reason?: string,
): Promise<WithdrawResult> {
  const nomination = await deps.nominations.find(nominationId);
  if (!nomination) throw new NotFound(`Nomination ${nominationId} was not found`);

  if (nomination.state === "closed") {
    // Resume the workflow again, in case it missed the withdrawal.
    const lastStage = await deps.nominations.findStage(nominationId, nomination.visit);
    if (lastStage) await resumeWorkflow(deps, lastStage);
    return { outcome: nomination.ending === "withdrawn" ? "already" : "closed", nomination };
  }
  if (nomination.state === "draft") return discardDraft(deps, nomination, seat);

  const stage = await deps.nominations.findStage(nominationId, nomination.visit);
  if (!stage) return { outcome: "moving", nomination };
  if (await findWithdrawalWait(deps, nomination, seat)) return { outcome: "chosen", nomination };

  const answered = await answerWithWithdrawal(deps, nomination, { actor: actorFromSeat(seat), reason });
  if (answered === "signed") return { outcome: "signed", nomination };
  if (answered.stage.answer?.outcome !== "withdrawn") {
    return { outcome: "moving", nomination: answered.nomination };
  }

  await deps.links.revoke(nominationId, "withdrawn");
  if (stage.kind === "vote") await tryRemoveFromVote(deps, nomination);
  if (nomination.proposedScore) await tryEndBlocPause(deps, nomination);
  if (nomination.decisionId !== undefined) await tryCancelEmptyDecision(deps, nomination.decisionId);
  return {
    outcome: answered.outcome === "recorded" ? "withdrawn" : "already",
    nomination: answered.nomination,
  };
}

async function discardDraft(deps: WithdrawDeps, nomination: Nomination, seat: PersonRole): Promise<WithdrawResult> {
  const actor = actorFromSeat(seat);
  const at = deps.clock.now();
  const act = { name: (await deps.registry.findPerson(seat.personId))?.name ?? seat.personId, at };
  const buildMails = (after: Nomination) =>
    buildAuthorNotices(deps, after, seat.personId, (context) => draftDiscardedMail(context, act));

  const saved = await saveMove(deps, { move: { name: "withdraw" }, before: nomination, actor, at, buildMails });
  await deps.mailer.sendQueued(...saved.mails);
  return { outcome: "withdrawn", nomination: saved.nomination };
}

/** If this fails, the sweep retries it. */
async function tryRemoveFromVote(deps: WithdrawDeps, nomination: Nomination): Promise<void> {
  await removeFromVote(deps, nomination).catch((error: unknown) => {
    reportFailure(error, {
      metric: "FollowUpFailures",
      operation: "Remove nominee from vote",
      recordId: nomination.id,
    });
  });
}

/** If this fails, the sweep retries it. */
async function tryEndBlocPause(deps: WithdrawDeps, nomination: Nomination): Promise<void> {
  await markBlocPause(deps, nomination).catch((error: unknown) => {
    reportFailure(error, { metric: "FollowUpFailures", operation: "End bloc's pause", recordId: nomination.id });
  });
}

/** If this fails, the sweep retries it. */
async function tryCancelEmptyDecision(deps: WithdrawDeps, decisionId: Id): Promise<void> {
  await cancelIfNoAwardeesLeft(deps, decisionId).catch((error: unknown) => {
    reportFailure(error, { metric: "FollowUpFailures", operation: "Cancel empty decision", recordId: decisionId });
  });
}

/** Returns the day from which an officer may withdraw a chosen dossier, if that has not come yet. */
export async function findWithdrawalWait(
  { clock, nominations, registry }: Pick<Deps, "clock" | "nominations" | "registry">,
  nomination: Nomination,
  role: PersonRole,
): Promise<LocalDate | undefined> {
  if (role.role !== "officer" || !isChosen(nomination)) return undefined;
  const [person, events] = await Promise.all([
    registry.findPerson(role.personId),
    nominations.listEvents(nomination.id),
  ]);
  if (!person) throw new NotFound(`Person ${role.personId} was not found`);
  const day = findEstablishedDay({ person, role }, events);
  return day > toLocalDate(clock.now()) ? day : undefined;
}

/** Answers the open stage with a withdrawal. Returns `signed` if the nomination's decision was signed first. */
async function answerWithWithdrawal(
  deps: Pick<Deps, "clock" | "decisions" | "executions" | "nominations">,
  { id, visit }: Nomination,
  { actor, reason }: { readonly actor: Actor; readonly reason: string | undefined },
): Promise<Awaited<ReturnType<typeof recordAnswerAndResume>> | "signed"> {
  const authority = actor.kind === "person" && actor.role === "officer" ? "established-officer" : undefined;
  try {
    return await recordAnswerAndResume(deps, {
      nominationId: id,
      visit,
      actor,
      move: { name: "withdraw", reason, authority },
      listedIn: async (current) => {
        const decision = await findActiveDecision(deps, current);
        if (isSigned(decision))
          throw new IllegalMove(`Nomination ${id} cannot be withdrawn because its decision has been signed`);
        return decision;
      },
    });
  } catch (error) {
    if (!(error instanceof IllegalMove)) throw error;
    return "signed";
  }
}

export const isSigned = (decision: Decision | undefined): boolean =>
  decision !== undefined && decision.state !== "waiting";
