import * as providers from "#functions/adapters/providers.ts";
import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { IllegalMove, NotFound, Unavailable } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { step } from "#functions/serving/step.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { type NumberedDecision, buildDecidedRow } from "#schemas/rules/decisions/issued-award.rules.ts";
import { PublishDecisionInput, PublishDecisionOutput } from "#schemas/runtime/steps.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { withAmendedAward } from "../archive/legal-status.rules.ts";
import { extendForRedraft } from "../cancel/extend-for-redraft.ts";
import { decisionNotIssuedMail, decisionPublishedMail } from "../record/decision.mails.ts";
import { signerActor } from "../sign/signer.rules.ts";
import { applyRestoredAmendments } from "./apply-amendment.ts";
import { notifyProvinces } from "./notify-provinces.ts";
import { publishAmendment } from "./publish-amendment.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Publishes an issued decision: records the awards, completes each nomination's decision stage, and notifies the desk,
 * the signer and the provinces. Idempotent, since a stage keeps its first answer. If a nomination has not reached the
 * stage yet, the step processes the others and throws `Unavailable` to be retried. An amendment is applied to its
 * original instead. For a decision held before numbering, only the desk is notified.
 */
export async function publishDecision(
  deps: DepsFrom<typeof dependencies>,
  { decisionId }: PublishDecisionInput,
): Promise<PublishDecisionOutput> {
  const found = await deps.decisions.find(decisionId);
  if (found?.cancelled?.why === "frozen") {
    await extendForRedraft(deps, found);
    await notifyDesk(deps, found, decisionNotIssuedMail);
    return { published: 0 };
  }

  const decision = requireIssued(found);
  if (decision.amends) await publishAmendment(deps, decision, decision.amends);
  else await grantAwards(deps, decision);

  const unitIds = decision.awardees.map(({ nominee }) => nominee.organisationId);
  const nominationIds = decision.awardees.map(({ nominationId }) => nominationId);
  await refreshUnitConcerns(deps, unitIds, nominationIds);

  await notifyDesk(deps, decision, decisionPublishedMail, decision.approval?.personId);
  await notifyProvinces(deps, decision);

  if (decision.state !== "published")
    await deps.decisions.save({ ...decision, state: "published", publishedAt: deps.clock.now() });
  return { published: decision.awardees.length };
}

function requireIssued(decision: Decision | undefined): NumberedDecision {
  if (!decision) throw new NotFound("The decision to publish was not found");

  const { number, date, file } = decision;
  if (number === undefined || date === undefined || !file)
    throw new IllegalMove(`Decision ${decision.id} has not been issued`);
  return { ...decision, number, date };
}

/** Enters the awards in the register, and answers the decision stage of each nomination. */
async function grantAwards(
  deps: Pick<Deps, "clock" | "executions" | "nominations" | "registry">,
  decision: NumberedDecision,
): Promise<void> {
  await deps.registry.recordAwards(decision.awardees.map((awardee) => buildDecidedRow(decision, awardee)));

  const outcomes = await mapInBatches(decision.awardees, (awardee) => answerDecisionStage(deps, decision, awardee));
  const pendingCount = outcomes.filter((outcome) => outcome === "stage-not-reached").length;
  if (pendingCount > 0) throw new Unavailable(`${pendingCount} nominations have not reached the decision yet`);

  await applyRestoredAmendments(deps, decision);
}

async function answerDecisionStage(
  deps: Pick<Deps, "clock" | "executions" | "nominations">,
  decision: NumberedDecision,
  awardee: Awardee,
): Promise<"answered" | "closed" | "stage-not-reached"> {
  const { nominationId } = awardee;
  const nomination = await deps.nominations.find(nominationId);
  // Closed by an earlier attempt, or withdrawn after signing. The decision remains valid.
  if (!nomination || nomination.state === "closed") return "closed";

  const isAtDecisionStage =
    nomination.state === "in-stage" && nomination.route[nomination.current]?.name === "decision";
  if (!isAtDecisionStage) return "stage-not-reached";

  const number = formatDecisionNumber(decision.number);
  await recordAnswerAndResume(deps, {
    nominationId,
    visit: nomination.visit,
    actor: signerActor(decision),
    move: { name: "advance", event: { kind: "decided", facts: { stage: "decision", number, decision: decision.id } } },
    updateNomination: (before) => ({
      // The answer resumes the workflow, which must not congratulate on an award that was revoked before a restore.
      ...withAmendedAward(dropUnprintedCorrection(before, awardee), decision),
      decisionId: decision.id,
      decisionNumber: number,
    }),
  });
  return "answered";
}

/** A nomination keeps its corrected name only if the decision prints that name. */
function dropUnprintedCorrection({ correctedName, ...nomination }: Nomination, { respelled }: Awardee): Nomination {
  const isPrinted = correctedName !== undefined && correctedName === respelled?.line.name;
  return isPrinted ? { ...nomination, correctedName } : nomination;
}

/** Emails the national desk, and also the signer if `signerId` is given. */
async function notifyDesk(
  { registry, mailer, clock, publicUrl }: Pick<Deps, "clock" | "mailer" | "publicUrl" | "registry">,
  decision: Decision,
  buildMail: typeof decisionPublishedMail,
  signerId?: string,
): Promise<void> {
  const season = await registry.findSeason(decision.seasonId);
  const desk = await registry.listSeatHolders(deskSeat, toLocalDate(clock.now()));
  const signer = signerId === undefined ? undefined : await registry.findPerson(signerId);

  const people = [...desk.map(({ person }) => person), ...(signer ? [signer] : [])];
  const facts = { decision, season: { name: season?.name ?? decision.seasonId } };
  await mailer.send(...people.map((to) => buildMail({ ...facts, to }, publicUrl)));
}

export const handler = step({
  name: "publish-decision",
  input: PublishDecisionInput,
  output: PublishDecisionOutput,
  run: inject(dependencies, publishDecision),
});
