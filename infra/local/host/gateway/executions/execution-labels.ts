import * as z from "zod";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import { type StageName, stages } from "#schemas/catalogue/stages.ts";
import { PlannedStage } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { padDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import { functionArn } from "../../local-config.ts";
import type { NamedExecution } from "./execution-records.ts";
import { executionMessages } from "./executions.messages.ts";
import type { StateVisit } from "./read-execution.ts";

type ExecutionLabel = { readonly title: string; readonly facts: string };

/** Names an execution by its dossier, vote or decision, and says where it stands. */
export function labelExecution(execution: NamedExecution, language: Language): ExecutionLabel {
  const { status, currentState } = execution;
  const { title, facts } = describeRecord(execution, language);

  const statusName = executionMessages[language].statuses.get(status) ?? status;
  const standing = facts.includes(currentState) ? statusName : `${statusName} (${currentState})`;
  return { title, facts: [...facts, standing].filter(Boolean).join(" · ") };
}

function describeRecord(
  { machine, name, record }: NamedExecution,
  language: Language,
): { readonly title: string; readonly facts: readonly (string | undefined)[] } {
  if (!record) return { title: name, facts: [machine] };
  if (record.SK === "SESSION") {
    const vote = stages[`${record.body}-vote`].title[language];
    return { title: `${vote}: ${record.title}`, facts: [record.bodyName] };
  }

  const messages = executionMessages[language];
  const award = shortAwardName(record.award)[language];
  if (record.SK === "DECISION") {
    const { number, date = "", year } = record;
    const decision =
      number === undefined ? messages.draft : messages.decision(`${padDecisionNumber(number)}/${date.slice(0, 4)}`);
    return { title: `${decision}: ${award} ${year}`, facts: [] };
  }

  const stage = record.route[record.current]?.name;
  const holder = record.state === "returned" ? messages.revision : labelStage(stage, record, language);
  const place = record.ending ? messages.endings[record.ending] : holder;
  return { title: `${record.nominee.name}: ${award}`, facts: [record.reference, place] };
}

function labelStage(stage: StageName | undefined, record: NamedExecution["record"], language: Language) {
  if (stage === undefined) return undefined;
  return (record?.SK === "NOMINATION" ? getStageTitles(stage, record) : stages[stage]).shortTitle[language];
}

const NominationInput = z.object({ stages: z.array(PlannedStage) });
const TaskParameters = z.object({
  FunctionName: z.string(),
  Payload: z.object({ current: z.int().optional(), round: z.int().optional() }),
});

/** Says for whom a state waits, in the reader's language and with a province's own titles. */
export function labelVisit(
  { state, events }: StateVisit,
  input: string,
  { record }: NamedExecution,
  language: Language,
): string | undefined {
  const messages = executionMessages[language];
  const { parameters = "null" } = events.find(({ type }) => type === "TaskScheduled")?.details ?? {};
  const task = TaskParameters.safeParse(JSON.parse(parameters)).data;
  const { current = 0, round = 1 } = task?.Payload ?? {};
  if (task?.FunctionName === functionArn("OpenStage")) {
    const stage = NominationInput.safeParse(JSON.parse(input)).data?.stages[current]?.name;
    return labelStage(stage, record, language);
  }

  return new Map([
    ["Await revision", messages.revision],
    ["Invite voters", messages.round(round)],
    ["Ask chair", messages.chair],
    ["Request signature", stages.decision.shortTitle[language]],
  ]).get(state);
}
