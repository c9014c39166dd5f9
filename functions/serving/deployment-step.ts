import * as z from "zod";
import { Unavailable } from "#functions/platform/pure/errors.ts";

const CustomResourceEvent = z.object({
  RequestType: z.enum(["Create", "Update", "Delete"]),
  /** A presigned S3 URL. */
  ResponseURL: z.url({ protocol: /^https$/u, hostname: /\.amazonaws\.com$/u }),
  StackId: z.string(),
  RequestId: z.string(),
  LogicalResourceId: z.string(),
  PhysicalResourceId: z.string().optional(),
  ResourceProperties: z.object({
    /** The step's input as JSON, because CloudFormation turns numbers and booleans into strings. */
    Input: z.string(),
    /** Replaces `Input` when the resource is created. */
    InputOnCreate: z.string().optional(),
    Revision: z.string().optional(),
  }),
  OldResourceProperties: z.object({ Revision: z.string().optional() }).optional(),
});
type CustomResourceEvent = z.infer<typeof CustomResourceEvent>;

export type DeploymentRequest = {
  readonly type: CustomResourceEvent["RequestType"];
  readonly id: string;
  readonly input: unknown;
  readonly revision: string | undefined;
  /** Only in an Update. In a rollback it is the revision that failed. */
  readonly previousRevision: string | undefined;
};

export type DeploymentPlan = {
  readonly input: unknown;
  /** Takes a new physical id, so that CloudFormation sends a Delete once the whole update succeeded. */
  readonly replacesResource?: boolean;
};

type DeploymentStepOptions = {
  /** Returns undefined if the request needs no run. */
  readonly plan?: (request: DeploymentRequest) => DeploymentPlan | undefined;
  readonly send?: (url: string, init: RequestInit) => Promise<Response>;
};

type Outcome = { readonly PhysicalResourceId: string } & (
  | { readonly Status: "SUCCESS"; readonly Data?: { readonly Result: string } }
  | { readonly Status: "FAILED"; readonly Reason: string }
);

/** CloudFormation accepts a response of at most 4,096 bytes. */
const maxReasonLength = 800;

const maxListedItems = 3;

const responseTimeoutMs = 15_000;

/**
 * Lets a step also serve as a CloudFormation custom resource. An error of the step fails the deployment, with its
 * message as the reason. Any other event goes to the step unchanged.
 */
export function deploymentStep<Context>(
  step: (event: unknown, context: Context) => Promise<unknown>,
  { plan = runUnlessDeleted, send = (url, init) => fetch(url, init) }: DeploymentStepOptions = {},
) {
  return async (event: unknown, context: Context): Promise<unknown> => {
    const request = CustomResourceEvent.safeParse(event).data;
    if (!request) return step(event, context);

    const outcome = await runCustomResource(request, plan, (input) => step(input, context));
    await respondToCloudFormation(send, request, outcome);
    return outcome;
  };
}

/** A step undoes nothing when its resource is deleted, because stored data outlives the stack. */
function runUnlessDeleted({ type, input }: DeploymentRequest): DeploymentPlan | undefined {
  return type === "Delete" ? undefined : { input };
}

async function runCustomResource(
  event: CustomResourceEvent,
  plan: NonNullable<DeploymentStepOptions["plan"]>,
  run: (input: unknown) => Promise<unknown>,
): Promise<Outcome> {
  const { RequestType, RequestId, LogicalResourceId, PhysicalResourceId = LogicalResourceId } = event;
  const { Input, InputOnCreate = Input, Revision } = event.ResourceProperties;

  try {
    const planned = plan({
      type: RequestType,
      id: RequestId,
      input: JSON.parse(RequestType === "Create" ? InputOnCreate : Input),
      revision: Revision,
      previousRevision: event.OldResourceProperties?.Revision,
    });
    if (!planned) return { Status: "SUCCESS", PhysicalResourceId };

    const result = await run(planned.input);
    return {
      Status: "SUCCESS",
      Data: { Result: JSON.stringify(result, cutLongList) },
      PhysicalResourceId: planned.replacesResource === true ? `${LogicalResourceId}-${RequestId}` : PhysicalResourceId,
    };
  } catch (error) {
    return {
      Status: "FAILED",
      Reason: String(error).slice(0, maxReasonLength),
      PhysicalResourceId,
    };
  }
}

/** A replacer for `JSON.stringify` that keeps the result within the size of a response. */
function cutLongList(_key: string, value: unknown): unknown {
  if (!Array.isArray(value)) return value;

  const isLong = JSON.stringify(value).length > maxReasonLength && value.length > maxListedItems;
  return isLong ? [value.slice(0, maxListedItems), `and ${value.length - maxListedItems} more`].flat() : value;
}

async function respondToCloudFormation(
  send: NonNullable<DeploymentStepOptions["send"]>,
  { ResponseURL, StackId, RequestId, LogicalResourceId }: CustomResourceEvent,
  outcome: Outcome,
): Promise<void> {
  const body = JSON.stringify({ ...outcome, StackId, RequestId, LogicalResourceId });
  // Sent as bytes: for a string, fetch adds a content type, which the URL's signature does not cover.
  const response = await send(ResponseURL, {
    method: "PUT",
    body: new TextEncoder().encode(body),
    signal: AbortSignal.timeout(responseTimeoutMs),
  });

  // CloudFormation invokes asynchronously, so Lambda retries after this error, as it does after a timeout.
  if (!response.ok) throw new Unavailable(`CloudFormation response: status ${response.status}`);
}
