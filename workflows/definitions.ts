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

/** Reads a definition and adds the retry policy, as both hosts deploy it. */
const loadDefinition = (file: string): string =>
  JSON.stringify(
    JSON.parse(readFileSync(new URL(file, import.meta.url), "utf8"), (_, value: unknown) =>
      isTask(value) ? { ...value, Retry: retryPolicy } : value,
    ),
  );

const isTask = (value: unknown): value is object =>
  typeof value === "object" && value !== null && "Type" in value && value.Type === "Task";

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
