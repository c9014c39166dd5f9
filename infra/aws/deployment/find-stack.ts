import { CloudFormationClient, DescribeStacksCommand, type Stack } from "@aws-sdk/client-cloudformation";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { asError, isAccessDenied, type PreflightIssue } from "./preflight-issue.ts";

export const productStackName = "suy-ton";

export type StackOutputs = Readonly<Record<string, string | undefined>>;

/** A stack, or `refused` if the deployer may not describe it. */
export type StackLookup = Stack | "absent" | "refused";

export async function findStack(name: string): Promise<StackLookup> {
  try {
    const request = new DescribeStacksCommand({ StackName: name });
    return (await new CloudFormationClient(clientOptions()).send(request)).Stacks?.[0] ?? "absent";
  } catch (error) {
    const { message } = asError(error);
    if (message.includes("does not exist")) return "absent";
    if (isAccessDenied(error)) return "refused";
    throw error;
  }
}

export const exists = (found: StackLookup | undefined): boolean => typeof found === "object";

export const outputsOf = (found: StackLookup | undefined): StackOutputs =>
  Object.fromEntries(
    (typeof found === "object" ? (found.Outputs ?? []) : []).map(({ OutputKey = "", OutputValue }) => [
      OutputKey,
      OutputValue,
    ]),
  );

export const isFailedCreation = (found: StackLookup | undefined): boolean =>
  typeof found === "object" &&
  ["CREATE_FAILED", "REVIEW_IN_PROGRESS", "ROLLBACK_COMPLETE", "ROLLBACK_FAILED"].includes(found.StackStatus ?? "");

/**
 * Reports a stack whose status blocks deployment. The CDK deletes a stack whose creation failed, unless it is
 * protected.
 */
export function checkStackStatus(found: StackLookup | undefined): PreflightIssue[] {
  if (typeof found !== "object") return [];
  const { StackName: name = "", StackStatus: status = "" } = found;
  const blockingIssue = (what: string, command: string): PreflightIssue[] => [
    {
      description: `${name} ${what} (${status}).`,
      command: `${command} --stack-name ${name}`,
      isBlocking: true,
    },
  ];
  if (isFailedCreation(found)) {
    return found.EnableTerminationProtection === true
      ? blockingIssue(
          "failed to be created, and termination protection prevents its deletion",
          "aws cloudformation update-termination-protection --no-enable-termination-protection",
        )
      : [];
  }
  if (status.endsWith("_IN_PROGRESS"))
    return blockingIssue("is being changed; wait until it is done", "aws cloudformation describe-stacks");
  if (status === "UPDATE_ROLLBACK_FAILED")
    return blockingIssue("is stuck half-way", "aws cloudformation continue-update-rollback");
  if (status === "UPDATE_FAILED")
    return blockingIssue("failed to update and was not rolled back", "aws cloudformation rollback-stack");
  if (status === "DELETE_FAILED") return blockingIssue("is half deleted", "aws cloudformation delete-stack");
  if (status.endsWith("_FAILED"))
    return blockingIssue("cannot be updated; its events name the cause", "aws cloudformation describe-stack-events");
  return [];
}
