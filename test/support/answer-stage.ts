import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import type { StageOutcome } from "#schemas/nominations/nomination.ts";

const verdicts = {
  advanced: ["advance", "stage-approved"],
  returned: ["return", "returned"],
  rejected: ["reject", "rejected"],
  "not-chosen": ["pass-over", "not-chosen"],
} as const;

/** Returns the move that records this outcome, with an event that has these facts. */
export function moveFor({ outcome, ...grounds }: StageOutcome, facts = {}) {
  if (outcome === "withdrawn") return { name: "withdraw" };
  if (outcome === "lapsed") return { name: "lapse" };
  const [name, kind] = verdicts[outcome];
  return { name, event: { kind, facts }, ...grounds };
}

/** Answers a nomination's first stage as the system. */
export const answerStage = (
  deps: Parameters<typeof recordAnswerAndResume>[0],
  nominationId: string,
  outcome: StageOutcome,
) => recordAnswerAndResume(deps, { nominationId, visit: 1, actor: { kind: "system" }, move: moveFor(outcome) });
