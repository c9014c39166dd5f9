import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { stageOf, type StageName } from "../../../schemas/catalogue/stages.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { OpenStageInput, Parked } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import { step } from "../../platform/step.ts";
import type { World } from "../../ports/deps.ts";
import { listOf } from "../by-sheet/people-list.rules.ts";
import { nextHolder } from "../next-holder.ts";
import { recusedAt } from "../recusals.ts";
import { askingForReviewer, receipts } from "../tell-people.ts";
import { tellHolders } from "../tell-today.ts";
import { askingToCheck } from "./ask-to-check.ts";
import { openWait } from "./wait.ts";

/** Draws up the decisions that are signed. */
const desk = { role: "desk", organisationId: nationalAllianceId } as const;

const dependencies = [
  providers.clock,
  providers.executions,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** Opens a stage: who has it, since when, until when; and asks them. Safe to repeat. */
export const openStage =
  (world: DepsFrom<typeof dependencies>) =>
  async (input: OpenStageInput): Promise<Parked> => {
    const opened = await openWait(world)(input, async (nomination, stage) => {
      const { kind } = stageOf(stage);
      const next = await nextHolder(world)(nomination, stage);
      const recused =
        kind === "review" ? await recusedAt(world)(nomination, stage, next.holder) : [];
      return { kind, ...next, recused, ...(await publication(world, nomination, stage)) };
    });
    if (!opened.parked) return { parked: false };
    const { nomination, stage } = opened;
    const mails = await Promise.all([
      askingForReviewer(world)(nomination, stage, `e${stage.escalations}`),
      // The page that took a list says so by one mail; after a crash in between, it is said here.
      stage.visit === 1 && listOf(nomination) !== undefined ? receipts(world)(nomination) : [],
      askingToCheck(world)(nomination),
    ]);
    await Promise.all([
      world.mailer.send(...mails.flat()),
      tellHolders(world)(stage.kind === "signature" ? desk : stage.holder),
    ]);
    return { parked: true };
  };

/**
 * Whoever a council is to vote on is published once, when the desk begins to appraise. It is done so with awards
 * of the State, for ten working days before the council meets (98/2023/NĐ-CP, Art. 46).
 */
const publication = async (
  { clock, registry }: Pick<World, "clock" | "registry">,
  { published, route, seasonId }: Nomination,
  stage: StageName,
): Promise<Pick<Nomination, "published">> => {
  const isNext = stage === "appraisal" && route.some(({ name }) => name === "council-vote");
  const days = published || !isNext ? undefined : (await registry.season(seasonId))?.daysPublished;
  const from = clock.now();
  return days === undefined ? {} : { published: { from, until: dueAfter(from, days) } };
};

export const handler = step({
  name: "open-stage",
  input: OpenStageInput,
  output: Parked,
  run: inject(dependencies, openStage),
});
