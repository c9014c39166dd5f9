import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import type { StageOutcome } from "#schemas/nominations/nomination.ts";

const moveFor = {
  advanced: { name: "advance", event: { kind: "stage-approved", facts: {} } },
  returned: { name: "return", event: { kind: "returned", facts: {} } },
  rejected: { name: "reject", event: { kind: "rejected", facts: {} } },
  "not-chosen": { name: "pass-over", event: { kind: "not-chosen", facts: {} } },
  withdrawn: { name: "withdraw" },
  lapsed: { name: "lapse" },
} as const;

/** Answers a nomination's first stage as the system, with the move that records this outcome. */
export const answerStage = (
  deps: Parameters<typeof recordAnswerAndResume>[0],
  nominationId: string,
  { outcome, ...grounds }: StageOutcome,
) =>
  recordAnswerAndResume(deps, {
    nominationId,
    visit: 1,
    actor: { kind: "system" },
    move: { ...moveFor[outcome], ...grounds },
  });
