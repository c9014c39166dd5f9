import {
  buildMailsForOfficers,
  buildMailsForHolders,
  buildWithdrawalNotices,
} from "#functions/nominations/dossier/recipients.ts";
import { deliverAnswer } from "#functions/nominations/lifecycle/answer-stage.ts";
import { discardedListReason } from "#functions/nominations/people-list/people-list.rules.ts";
import { nominationEndedMail, awardRefusalNoticeMail } from "#functions/nominations/stages/stages.mails.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { NominationEnding, Nomination, StageOutcome } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { isAwardRefusalByOverseer } from "#schemas/rules/blocks.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";

type Closing = { readonly ending: NominationEnding; readonly reason: string };

type EndingDeps = Pick<Deps, "clock" | "links" | "mailer" | "nominations" | "publicUrl" | "registry">;

/**
 * Resumes the workflow of a nomination that was withdrawn or refused, which then announces the ending. Nothing restarts
 * the workflow of a closed nomination, so if it has failed or is missing, this announces the ending in its place.
 */
export async function finishClosedNomination(deps: EndingDeps & Pick<Deps, "executions">, id: Id): Promise<void> {
  const nomination = await deps.nominations.find(id);
  if (nomination?.state !== "closed") return;
  const stage = await deps.nominations.findStage(id, nomination.visit);
  if (!stage?.answer || (await deliverAnswer(deps, stage)) === "resumed") return;

  const status = await deps.executions.getStatus("nomination", nomination);
  if (status === "running" || status === "succeeded") return;
  await announceEnding(deps, nomination, toClosing(stage.answer, nomination.award));
}

/** Voids a closed nomination's links and emails its result. Idempotent. */
export async function announceEnding(deps: EndingDeps, nomination: Nomination, closing: Closing): Promise<void> {
  await revokeLinks(deps, nomination.id, closing.ending);
  await deps.mailer.send(...(await buildEndingMails(deps, nomination, closing)));
}

export async function revokeLinks({ links }: Pick<Deps, "links">, id: Id, ending: NominationEnding): Promise<void> {
  await links.revoke(id, ending === "withdrawn" ? "withdrawn" : "superseded");
}

export function toClosing(outcome: StageOutcome, award: AwardCode): Closing {
  switch (outcome.outcome) {
    case "advanced":
      return { ending: isNationalAward(award) ? "decided" : "proposed", reason: "" };
    case "rejected":
    case "not-chosen":
      return { ending: outcome.outcome, reason: outcome.reason };
    case "withdrawn":
    case "lapsed":
      return { ending: outcome.outcome, reason: "" };
    case "returned":
      return { ending: "lapsed", reason: "" };
  }
}

export async function buildEndingMails(
  deps: EndingDeps,
  nomination: Nomination,
  { ending, reason: givenReason }: Closing,
): Promise<Mail[]> {
  // If the alliance granted the award itself, the email about its decision already tells the unit.
  if (nomination.provinceSubmission?.kind === "decision") return [];
  // After a restore, a decision may be recorded again although its award has been revoked.
  if (awardStanding(nomination).state === "revoked") return [];

  const reason = nomination.endingReason ?? givenReason;
  const closing = { ending, reason };
  if (ending === "withdrawn") return await buildWithdrawalMails(deps, nomination, closing);

  const forOfficers = await buildOfficerMails(deps, nomination, closing);
  if (ending === "rejected" && (await wasRefusedOutsideReview(deps, nomination))) {
    return [...forOfficers, ...(await buildAwardRefusalNotices(deps, nomination, reason))];
  }
  // A province runs its blocs' votes itself, so it needs to hear only the result of a national vote.
  if (ending === "not-chosen" && isNationalAward(nomination.award)) {
    return [...forOfficers, ...(await buildNotChosenNotices(deps, nomination))];
  }
  return forOfficers;
}

function buildOfficerMails(deps: EndingDeps, nomination: Nomination, { ending, reason }: Closing): Promise<Mail[]> {
  return buildMailsForOfficers(deps, nomination, (facts) => nominationEndedMail(facts, ending, reason));
}

async function buildWithdrawalMails(deps: EndingDeps, nomination: Nomination, closing: Closing): Promise<Mail[]> {
  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  const notices = stage ? await buildWithdrawalNotices(deps, nomination, stage) : [];

  // The officers of a discarded list get one email for all its rows, which is sent elsewhere.
  if (nomination.endingReason === discardedListReason) return notices;
  return [...(await buildOfficerMails(deps, nomination, closing)), ...notices];
}

/** Leaves out the reason. It may state votes or a rank, which no email to a province includes. */
function buildNotChosenNotices(deps: EndingDeps, nomination: Nomination): Promise<Mail[]> {
  const seat = { role: "reviewer", organisationId: nomination.allianceId } as const;
  return buildMailsForHolders(deps, seat, nomination, (facts) => nominationEndedMail(facts, "not-chosen", ""));
}

async function wasRefusedOutsideReview(
  { nominations }: EndingDeps,
  { id, visit, refusal }: Nomination,
): Promise<boolean> {
  const stage = await nominations.findStage(id, visit);
  return refusal !== undefined || (stage !== undefined && isAwardRefusalByOverseer(stage));
}

/** Tells the province and, if two people ended a national dossier, the council and the desk. */
async function buildAwardRefusalNotices(deps: EndingDeps, nomination: Nomination, reason: string): Promise<Mail[]> {
  const concernsCouncil = nomination.refusal !== undefined && !isProvincial(nomination);
  const nationalRoles = concernsCouncil ? (["council-chair", "council-member", "desk"] as const) : [];
  const seats: Seat[] = [
    { role: "reviewer", organisationId: nomination.allianceId },
    ...nationalRoles.map((role) => ({ role, organisationId: nationalAllianceId })),
  ];

  const perSeat = seats.map((seat) =>
    buildMailsForHolders(deps, seat, nomination, (facts) => awardRefusalNoticeMail(facts, reason)),
  );
  return (await Promise.all(perSeat)).flat();
}
