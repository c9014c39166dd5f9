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

type Input = CloseNominationInput;

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** Workflow step that closes a nomination, voids its links and emails its result. Idempotent. */
export async function closeNomination(
  deps: DepsFrom<typeof dependencies>,
  { nominationId, outcome }: Input,
): Promise<CloseNominationOutput> {
  const { links, mailer, nominations } = deps;
  const nomination = await nominations.find(nominationId);
  if (!nomination) throw new NotFound(`Nomination ${nominationId} was not found`);
  const { ending, reason } = toEnding(outcome, nomination.award);
  const buildMails = (closed: Nomination) =>
    buildEndingMails(deps, closed, { ending, reason: closed.endingReason ?? reason });
  const move = { name: "close", ending, reason } as const;
  const saved =
    nomination.state !== "closed" &&
    (await saveMove(deps, { move, before: nomination, actor: { kind: "system" }, at: deps.clock.now(), buildMails }));
  await links.revoke(nominationId, ending === "withdrawn" ? "withdrawn" : "superseded");
  await (saved ? mailer.sendQueued(...saved.mails) : mailer.send(...(await buildMails(nomination))));
  return { ending };
}

async function buildEndingMails(
  deps: DepsFrom<typeof dependencies>,
  nomination: Nomination,
  { ending, reason }: ReturnType<typeof toEnding>,
): Promise<Mail[]> {
  // The alliance's own decision is also the answer, which has its own email.
  if (nomination.provinceSubmission?.kind === "decision") return [];
  const stage = ending === "withdrawn" && (await deps.nominations.findStage(nomination.id, nomination.visit));
  const notices = stage ? await buildWithdrawalNotices(deps, nomination, stage) : [];
  // A discarded list sends its officers one email for all its rows.
  if (ending === "withdrawn" && nomination.endingReason === discardedListReason) return notices;
  const mails = await buildMailsForOfficers(deps, nomination, (facts) => nominationEndedMail(facts, ending, reason));
  if (ending === "withdrawn") return [...mails, ...notices];
  if (ending === "rejected" && (await wasRefusedLate(deps, nomination)))
    return [...mails, ...(await buildAwardRefusalNotices(deps, nomination, reason))];
  // A province runs its blocs' votes itself, and hears of its awardees once per decision.
  if (ending !== "not-chosen" || !isNationalAward(nomination.award)) return mails;
  const seat = { role: "reviewer", organisationId: nomination.allianceId } as const;
  // The reason may state votes or a rank, which no email to a province includes.
  const forReviewers = await buildMailsForHolders(deps, seat, nomination, (facts) =>
    nominationEndedMail(facts, ending, ""),
  );
  return [...mails, ...forReviewers];
}

async function wasRefusedLate(
  { nominations }: DepsFrom<typeof dependencies>,
  { id, visit, refusal }: Nomination,
): Promise<boolean> {
  const stage = await nominations.findStage(id, visit);
  return refusal !== undefined || (stage !== undefined && isAwardRefusalByOverseer(stage));
}

/** Tells the province and, if two people ended a national dossier, the council and the desk. */
async function buildAwardRefusalNotices(
  deps: DepsFrom<typeof dependencies>,
  nomination: Nomination,
  reason: string,
): Promise<Mail[]> {
  const roles =
    nomination.refusal && !isProvincial(nomination) ? (["council-chair", "council-member", "desk"] as const) : [];
  const seats: Seat[] = [
    { role: "reviewer", organisationId: nomination.allianceId },
    ...roles.map((role) => ({ role, organisationId: nationalAllianceId })),
  ];
  const perSeat = seats.map((seat) =>
    buildMailsForHolders(deps, seat, nomination, (facts) => awardRefusalNoticeMail(facts, reason)),
  );
  return (await Promise.all(perSeat)).flat();
}

/** Maps the last stage's outcome to the nomination's ending and the reason to show. */
function toEnding(
  outcome: StageOutcome,
  award: AwardCode,
): { readonly ending: NominationEnding; readonly reason: string } {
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

export const handler = step({
  name: "close-nomination",
  input: CloseNominationInput,
  output: CloseNominationOutput,
  run: inject(dependencies, closeNomination),
});
