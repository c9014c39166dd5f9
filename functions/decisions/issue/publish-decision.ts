import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Decision } from "../../../schemas/decision.ts";
import type { Id } from "../../../schemas/primitives.ts";
import { PublishDecisionInput, PublishDecisionOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { IllegalMove, NotFound, Unavailable } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { step } from "../../platform/step.ts";
import { answerStage } from "../../nominations/answer-stage.ts";
import { decisionNumber } from "../../../schemas/rules/decision-number.rules.ts";
import type { World } from "../../ports/deps.ts";
import { notIssued, published } from "../decision.mails.ts";
import { signerOf } from "../signer.rules.ts";
import { type NumberedDecision, pastAwardOf } from "../../../schemas/rules/issued-award.rules.ts";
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
 * Gives every awardee's nomination the decision, remembers the awards, tells the desk and whoever signed. Safe to
 * repeat: a stage keeps its first answer. A nomination that has not reached its stage yet makes the
 * step fail as `Unavailable`, after all others were served, so that it is tried again. One that amends
 * another takes effect on that one instead; of one that was held before it had a number the desk is told.
 */
export const publishDecision =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ decisionId }: PublishDecisionInput): Promise<PublishDecisionOutput> => {
    const found = await world.decisions.find(decisionId);
    if (found?.cancelled?.why === "frozen") {
      await tellDesk(world, found, notIssued);
      return { published: 0 };
    }
    const decision = numbered(found);
    if (decision.amends) await publishAmendment(world)(decision, decision.amends);
    else await serveAll(world, decision);
    await tellDesk(world, decision, published, decision.approval?.personId);
    if (decision.state !== "published") {
      await world.decisions.save({
        ...decision,
        state: "published",
        publishedAt: world.clock.now(),
      });
    }
    return { published: decision.awardees.length };
  };

const numbered = (decision: Decision | undefined): NumberedDecision => {
  if (!decision) throw new NotFound("decision");
  const { number, date, file } = decision;
  if (number === undefined || date === undefined || !file) throw new IllegalMove("not issued");
  return { ...decision, number, date };
};

const serveAll = async (
  world: Pick<World, "clock" | "executions" | "nominations" | "registry">,
  decision: NumberedDecision,
): Promise<void> => {
  await world.registry.rememberAwards(
    decision.awardees.map((awardee) => pastAwardOf(decision, awardee)),
  );
  const served = await fewAtOnce(decision.awardees, ({ nominationId }) =>
    serve(world, decision, nominationId),
  );
  const late = served.filter((one) => one === "not there yet").length;
  if (late > 0) throw new Unavailable(`${late} nominations have not reached the decision yet`);
};

const serve = async (
  world: Pick<World, "clock" | "executions" | "nominations">,
  decision: NumberedDecision,
  nominationId: Id,
): Promise<"served" | "not there yet"> => {
  const number = decisionNumber(decision.number);
  const nomination = await world.nominations.find(nominationId);
  // Closed: by an earlier try, or withdrawn after the chairman had signed. The decision stands.
  if (!nomination || nomination.state === "closed") return "served";
  const here =
    nomination.state === "in-stage" && nomination.route[nomination.current]?.name === "decision";
  if (!here) return "not there yet";
  await answerStage(world)({
    nominationId,
    visit: nomination.visit,
    outcome: { outcome: "advanced" },
    actor: signerOf(decision),
    event: { kind: "decided", facts: { stage: "decision", number, decision: decision.id } },
    alter: (before) => ({ ...before, decisionId: decision.id, decisionNumber: number }),
  });
  return "served";
};

const tellDesk = async (
  {
    registry,
    mailer,
    clock,
    publicUrl,
  }: Pick<World, "clock" | "mailer" | "publicUrl" | "registry">,
  decision: Decision,
  write: typeof published,
  signerId?: string,
): Promise<void> => {
  const seat = { role: "desk", organisationId: nationalAllianceId } as const;
  const season = await registry.season(decision.seasonId);
  const desk = await registry.holdersOf(seat, dayOf(clock.now()));
  const signer = signerId === undefined ? undefined : await registry.person(signerId);
  for (const to of [...desk.map(({ person }) => person), ...(signer ? [signer] : [])]) {
    const facts = { decision, season: { name: season?.name ?? decision.seasonId }, to };
    await mailer.send(write(facts, publicUrl));
  }
};

export const handler = step({
  name: "publish-decision",
  input: PublishDecisionInput,
  output: PublishDecisionOutput,
  run: inject(dependencies, publishDecision),
});
