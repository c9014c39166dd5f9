import { readFileSync } from "node:fs";

/**
 * The retry policy of every Lambda task: transient errors are retried for about four hours. After that the execution
 * fails, and the sweep starts a new one from the record's state.
 */
const retryPolicy = [
  {
    ErrorEquals: [
      "Lambda.ServiceException",
      "Lambda.AWSLambdaException",
      "Lambda.SdkClientException",
      "Lambda.ClientExecutionTimeoutException",
      "Lambda.ResourceConflictException",
      "Lambda.TooManyRequestsException",
      "Lambda.Unknown",
      "Sandbox.Timedout",
      "Unavailable",
      "StaleWrite",
    ],
    IntervalSeconds: 2,
    BackoffRate: 2,
    MaxDelaySeconds: 300,
    MaxAttempts: 100,
    JitterStrategy: "FULL",
  },
];

/**
 * The three state machines and the Lambda tasks that each calls. `OpenStage` corresponds to the placeholder
 * `${OpenStageArn}` in the definition.
 */
export const stateMachines = {
  nomination: {
    source: loadDefinition("nomination.asl.json"),
    tasks: ["OpenStage", "EscalateStage", "AwaitRevision", "EscalateRevision", "CloseNomination"],
  },
  session: {
    source: loadDefinition("session.asl.json"),
    tasks: ["InviteVoters", "TallySession", "AskChair", "EscalateChair", "AnnounceResult", "DraftDecisions"],
  },
  decision: {
    source: loadDefinition("decision.asl.json"),
    tasks: ["RequestSignature", "EscalateSignature", "IssueDecision", "PublishDecision"],
  },
} as const;

export type MachineName = keyof typeof stateMachines;

/** The name of a Lambda task that a state machine calls. */
export type TaskName = (typeof stateMachines)[MachineName]["tasks"][number];

/** Reads a definition and adds the retry policy to each task, as both hosts deploy it. */
function loadDefinition(file: string): string {
  const source = readFileSync(new URL(file, import.meta.url), "utf8");
  const definition: unknown = JSON.parse(source, (_key, value: unknown) =>
    isTask(value) ? { ...value, Retry: retryPolicy } : value,
  );
  return JSON.stringify(definition);
}

function isTask(value: unknown): value is object {
  return typeof value === "object" && value !== null && "Type" in value && value.Type === "Task";
}
