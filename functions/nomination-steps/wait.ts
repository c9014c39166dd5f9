import { resumeWorkflow } from "#functions/nominations/lifecycle/answer-stage.ts";
import type { Opening } from "#functions/nominations/lifecycle/moves.rules.ts";
import { saveEdit, saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { OpenStageInput } from "#schemas/runtime/steps.ts";

/** A stage that is about to open, with the fields of the nomination that change in the same write. */
type StagePlan = Pick<StageRecord, "kind" | "holder" | "due" | "recused"> &
  Pick<Nomination, "clusterId" | "noted" | "published" | "wait"> &
  Pick<Opening, "season">;

/** If `parked` is false, the stage was already answered, and the workflow continues instead of waiting. */
type ParkResult =
  | { readonly parked: true; readonly nomination: Nomination; readonly stage: StageRecord }
  | { readonly parked: false };

const actor = { kind: "system" } as const;

/**
 * Stores a workflow's task token on a stage record, creating the record if needed. Idempotent: an existing record
 * retains its due date and takes the new token, and an answered one resumes the workflow immediately.
 */
export async function parkTaskToken(
  deps: Pick<Deps, "clock" | "executions" | "nominations">,
  input: OpenStageInput,
  planStage: (nomination: Nomination, stage: StageName) => StagePlan | Promise<StagePlan>,
): Promise<ParkResult> {
  const { nominationId, current, visit, taskToken } = input;
  const [nomination, existing] = await Promise.all([
    deps.nominations.find(nominationId),
    deps.nominations.findStage(nominationId, visit),
  ]);
  const planned = nomination?.route[current];
  if (!nomination || !planned) {
    throw new NotFound(`Nomination ${nominationId} or step ${current} of its route was not found`);
  }

  if (existing?.answer) {
    await resumeWorkflow(deps, { ...existing, taskToken });
    return { parked: false };
  }
  if (existing) return await saveNewToken(deps, nomination, { ...existing, taskToken });

  const plan = await planStage(nomination, planned.name);
  return await saveNewStage(deps, nomination, input, { ...plan, name: planned.name });
}

async function saveNewToken(
  deps: Pick<Deps, "nominations">,
  before: Nomination,
  stage: StageRecord,
): Promise<ParkResult> {
  const nomination = await saveEdit(deps, { before, after: before, events: [], stage });
  return { parked: true, nomination, stage: { ...stage, version: stage.version + 1 } };
}

async function saveNewStage(
  deps: Pick<Deps, "clock" | "nominations">,
  before: Nomination,
  { current, visit, taskToken }: OpenStageInput,
  plan: StagePlan & { readonly name: StageName },
): Promise<ParkResult> {
  const { name, kind, holder, due, recused = [], clusterId, noted, published, wait, season } = plan;
  const move: Opening = {
    name: kind === "revision" ? "open-revision" : "open-stage",
    current,
    wait,
    season,
    stage: { stage: name, visit, kind, holder, due, taskToken, ...(recused.length > 0 && { recused }) },
  };
  const edited = {
    ...before,
    ...(clusterId !== undefined && { clusterId }),
    ...(noted && { noted }),
    ...(published && { published }),
  };

  const { nomination, stage } = await saveMove(deps, { move, before, edited, actor, at: deps.clock.now() });
  return stage ? { parked: true, nomination, stage } : { parked: false };
}
