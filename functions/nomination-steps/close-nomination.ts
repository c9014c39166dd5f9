import * as providers from "#functions/adapters/providers.ts";
import {
  buildMailsForOfficers,
  buildMailsForHolders,
  buildWithdrawalNotices,
} from "#functions/nominations/dossier/recipients.ts";
import { saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import { discardedListReason } from "#functions/nominations/people-list/people-list.rules.ts";
import { nominationEndedMail, awardRefusalNoticeMail } from "#functions/nominations/stages/stages.mails.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { step } from "#functions/serving/step.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { NominationEnding, Nomination, StageOutcome } from "#schemas/nominations/nomination.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { isAwardRefusalByOverseer } from "#schemas/rules/blocks.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { CloseNominationInput, CloseNominationOutput } from "#schemas/runtime/steps.ts";

type Closing = { readonly ending: NominationEnding; readonly reason: string };

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];
type StepDeps = DepsFrom<typeof dependencies>;

/** Workflow step that closes a nomination, voids its links and emails its result. Idempotent. */
export async function closeNomination(
  deps: StepDeps,
  { nominationId, outcome }: CloseNominationInput,
): Promise<CloseNominationOutput> {
  const { links, mailer, nominations } = deps;
  const nomination = await nominations.find(nominationId);
  if (!nomination) throw new NotFound(`Nomination ${nominationId} was not found`);

  const { ending, reason } = toClosing(outcome, nomination.award);
  const buildMails = (closed: Nomination) =>
    buildEndingMails(deps, closed, { ending, reason: closed.endingReason ?? reason });
  const revokeLinks = () => links.revoke(nominationId, ending === "withdrawn" ? "withdrawn" : "superseded");

  // A withdrawal, a refusal or an earlier attempt of this step has already written the ending.
  if (nomination.state === "closed") {
    await revokeLinks();
    await mailer.send(...(await buildMails(nomination)));
    return { ending };
  }

  const { mails } = await saveMove(deps, {
    move: { name: "close", ending, reason },
    before: nomination,
    actor: { kind: "system" },
    at: deps.clock.now(),
    buildMails,
  });
  await revokeLinks();
  await mailer.sendQueued(...mails);
  return { ending };
}

function toClosing(outcome: StageOutcome, award: AwardCode): Closing {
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

async function buildEndingMails(deps: StepDeps, nomination: Nomination, closing: Closing): Promise<Mail[]> {
  // If the alliance granted the award itself, the email about its decision already tells the unit.
  if (nomination.provinceSubmission?.kind === "decision") return [];
  const { ending, reason } = closing;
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

function buildOfficerMails(deps: StepDeps, nomination: Nomination, { ending, reason }: Closing): Promise<Mail[]> {
  return buildMailsForOfficers(deps, nomination, (facts) => nominationEndedMail(facts, ending, reason));
}

async function buildWithdrawalMails(deps: StepDeps, nomination: Nomination, closing: Closing): Promise<Mail[]> {
  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  const notices = stage ? await buildWithdrawalNotices(deps, nomination, stage) : [];

  // The officers of a discarded list get one email for all its rows, which is sent elsewhere.
  if (nomination.endingReason === discardedListReason) return notices;
  return [...(await buildOfficerMails(deps, nomination, closing)), ...notices];
}

/** Leaves out the reason. It may state votes or a rank, which no email to a province includes. */
function buildNotChosenNotices(deps: StepDeps, nomination: Nomination): Promise<Mail[]> {
  const seat = { role: "reviewer", organisationId: nomination.allianceId } as const;
  return buildMailsForHolders(deps, seat, nomination, (facts) => nominationEndedMail(facts, "not-chosen", ""));
}

async function wasRefusedOutsideReview(
  { nominations }: StepDeps,
  { id, visit, refusal }: Nomination,
): Promise<boolean> {
  const stage = await nominations.findStage(id, visit);
  return refusal !== undefined || (stage !== undefined && isAwardRefusalByOverseer(stage));
}

/** Tells the province and, if two people ended a national dossier, the council and the desk. */
async function buildAwardRefusalNotices(deps: StepDeps, nomination: Nomination, reason: string): Promise<Mail[]> {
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

export const handler = step({
  name: "close-nomination",
  input: CloseNominationInput,
  output: CloseNominationOutput,
  run: inject(dependencies, closeNomination),
});
