import * as z from "zod";
import { Unavailable } from "./pure/errors.ts";

const CustomResourceEvent = z.object({
  RequestType: z.enum(["Create", "Update", "Delete"]),
  /** A presigned S3 URL. */
  ResponseURL: z.url({ protocol: /^https$/u, hostname: /\.amazonaws\.com$/u }),
  StackId: z.string(),
  RequestId: z.string(),
  LogicalResourceId: z.string(),
  ResourceProperties: z.object({
    /** The step's input as JSON, because CloudFormation turns numbers and booleans into strings. */
    Input: z.string(),
    /** Replaces `Input` when the resource is created. */
    InputOnCreate: z.string().optional(),
    /** Inputs by previous revision, as JSON. One replaces `Input` in an update from its revision. */
    InputOnUpdateFrom: z.string().optional(),
  }),
  OldResourceProperties: z.object({ Revision: z.string().optional() }).optional(),
});
type CustomResourceEvent = z.infer<typeof CustomResourceEvent>;

type Outcome =
  | { readonly Status: "SUCCESS"; readonly Data?: { readonly Result: string } }
  | { readonly Status: "FAILED"; readonly Reason: string };

/** CloudFormation accepts a response of at most 4,096 bytes. */
const maxReasonLength = 800;

const responseTimeoutMs = 15_000;

/**
 * Lets a step also serve as a CloudFormation custom resource. An error of the step fails the deployment, with
 * its message as the reason. Any other event goes to the step unchanged.
 */
export const deploymentStep =
  <Context>(
    step: (event: unknown, context: Context) => Promise<unknown>,
    send: (url: string, init: RequestInit) => Promise<Response> = (url, init) => fetch(url, init),
  ) =>
  async (event: unknown, context: Context): Promise<unknown> => {
    const request = CustomResourceEvent.safeParse(event).data;
    if (!request) return step(event, context);
    const outcome = await runCustomResource(request, (input) => step(input, context));
    const { ResponseURL, StackId, RequestId, LogicalResourceId } = request;
    const body = JSON.stringify({
      ...outcome,
      StackId,
      RequestId,
      LogicalResourceId,
      PhysicalResourceId: LogicalResourceId,
    });
    // Sent as bytes: for a string, fetch adds a content type, which the URL's signature does not cover.
    const response = await send(ResponseURL, {
      method: "PUT",
      body: new TextEncoder().encode(body),
      signal: AbortSignal.timeout(responseTimeoutMs),
    });
    // CloudFormation invokes asynchronously, so Lambda retries after this error, as it does after a timeout.
    if (!response.ok) throw new Unavailable(`CloudFormation response: status ${response.status}`);
    return outcome;
  };

const selectInput = (request: CustomResourceEvent): unknown => {
  const { Input, InputOnCreate = Input, InputOnUpdateFrom = "{}" } = request.ResourceProperties;
  if (request.RequestType === "Create") return JSON.parse(InputOnCreate);
  const byRevision = z.record(z.string(), z.unknown()).parse(JSON.parse(InputOnUpdateFrom));
  return byRevision[request.OldResourceProperties?.Revision ?? ""] ?? JSON.parse(Input);
};

const runCustomResource = async (
  request: CustomResourceEvent,
  run: (input: unknown) => Promise<unknown>,
): Promise<Outcome> => {
  // Stored data outlives the stack.
  if (request.RequestType === "Delete") return { Status: "SUCCESS" };
  try {
    const output = await run(selectInput(request));
    return {
      Status: "SUCCESS",
      Data: { Result: JSON.stringify(output) },
    };
  } catch (error) {
    return {
      Status: "FAILED",
      Reason: String(error).slice(0, maxReasonLength),
    };
  }
};
