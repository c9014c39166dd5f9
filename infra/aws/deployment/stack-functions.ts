import type { StackResourceSummary } from "@aws-sdk/client-cloudformation";
import { InvokeCommand, LambdaClient } from "@aws-sdk/client-lambda";
import type { FunctionName } from "#functions/manifest.ts";
import { readInvocationError } from "#infra/lambda/invocation-error.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";

const invokeTimeoutMs = 120_000;

const logicalIdHashLength = 8;

/** `path` is a logical id without the hash that the CDK appends. */
export const findPhysicalId = (resources: readonly StackResourceSummary[], path: string): string | undefined =>
  resources.find(({ LogicalResourceId }) => LogicalResourceId?.slice(0, -logicalIdHashLength) === path)
    ?.PhysicalResourceId;

/** Invokes a deployed function with the operator's own credentials, and returns its result. */
export async function invokeDeployed(
  resources: readonly StackResourceSummary[],
  name: FunctionName,
  input: object,
): Promise<unknown> {
  const { FunctionError, Payload } = await new LambdaClient(clientOptions(invokeTimeoutMs)).send(
    new InvokeCommand({
      FunctionName: findPhysicalId(resources, `Functions${name}Function`),
      Payload: JSON.stringify(input),
    }),
  );

  const text = Payload?.transformToString() ?? "null";
  if (FunctionError !== undefined) throw new Error(readInvocationError(text));
  return JSON.parse(text);
}
