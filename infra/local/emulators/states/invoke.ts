import * as z from "zod";

/** The result of a task's function. With an error, `payload` is Lambda's error body, if any. */
export type TaskResult = {
  readonly payload: unknown;
  readonly error?: { readonly errorType: string; readonly errorMessage: string };
};

/** Invokes a Task state's function by name or ARN. Should not reject. */
export type InvokeTask = (functionName: string, payload: unknown) => Promise<TaskResult>;

/** Extracts the function name from a name or an ARN. */
export const parseFunctionName = (nameOrArn: string): string => /:function:([^:]+)/u.exec(nameOrArn)?.[1] ?? nameOrArn;

const FunctionError = z.looseObject({
  errorType: z.string().default("Lambda.Unknown"),
  errorMessage: z.string().default(""),
});

/** Creates a task invoker for an endpoint with Lambda's Invoke API, such as AWS_ENDPOINT_URL_LAMBDA. */
export const createEndpointInvoker =
  (endpoint: string): InvokeTask =>
  async (functionName, payload) => {
    const name = encodeURIComponent(parseFunctionName(functionName));
    const url = new URL(`/2015-03-31/functions/${name}/invocations`, endpoint);
    try {
      const response = await fetch(url, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify(payload),
      });
      return await readResult(response);
    } catch (thrown) {
      return failedTask("Lambda.SdkClientException", String(thrown));
    }
  };

async function readResult(response: Response): Promise<TaskResult> {
  const text = await response.text();
  if (!response.ok) return failedTask(errorNameFor(response.status), text);
  const payload = text === "" ? null : parseJsonOrText(text);
  if (!response.headers.has("x-amz-function-error")) return { payload };
  const error = FunctionError.safeParse(payload);
  return { payload, error: error.data ?? FunctionError.parse({}) };
}

function errorNameFor(status: number) {
  if (status === 404) return "Lambda.ResourceNotFoundException";
  if (status === 429) return "Lambda.TooManyRequestsException";
  return status >= 500 ? "Lambda.ServiceException" : "Lambda.AWSLambdaException";
}

export const failedTask = (errorType: string, errorMessage: string): TaskResult => ({
  payload: null,
  error: { errorType, errorMessage },
});

function parseJsonOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
