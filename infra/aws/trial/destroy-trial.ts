import { setTimeout as sleep } from "node:timers/promises";
import {
  CloudFormationClient,
  DeleteStackCommand,
  type Stack,
  type StackResourceSummary,
} from "@aws-sdk/client-cloudformation";
import { DeleteObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { paginateListExecutions, SFNClient, StopExecutionCommand } from "@aws-sdk/client-sfn";
import { listAllVersions } from "#infra/buckets/list-versions.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { trialStackName } from "#schemas/runtime/trial.ts";
import { printLines } from "../deployment/command-line.ts";
import { listStackResources } from "../deployment/deployed-stack.ts";
import { asError } from "../deployment/preflight-issue.ts";
import { findTrialStack, trialMailStackName } from "./find-trial-stack.ts";

/** Scheduled functions and S3's access logs can refill a bucket before CloudFormation reaches it. */
const maxAttempts = 4;
const pollIntervalMs = 5_000;
const concurrentDeletes = 25;

/** Deletes the trial's stacks with all their data, and returns whether there were any. Idempotent. */
export async function destroyTrial(): Promise<boolean> {
  const found = await Promise.all([trialStackName, trialMailStackName].map(findTrialStack));
  const stacks = found.filter((stack) => stack !== undefined);

  const locked = stacks.find((stack) => stack.EnableTerminationProtection === true);
  if (locked) throw new Error(`${locked.StackName} has termination protection. Nothing was changed`);

  for (const { StackName = "" } of stacks) await deleteStack(StackName);
  return stacks.length > 0;
}

async function deleteStack(StackName: string): Promise<void> {
  printLines(`Deleting ${StackName} …`);
  for (let attempts = 0; ; attempts += 1) {
    const stack = await waitUntilSettled(StackName);
    if (!stack) return;
    if (attempts === maxAttempts) throw new Error(`${StackName} was not deleted: ${stack.StackStatusReason}`);

    for (const resource of await listStackResources(StackName)) await releaseResource(resource);
    await new CloudFormationClient(clientOptions()).send(new DeleteStackCommand({ StackName }));
  }
}

/** Needs no timeout, because CloudFormation has its own. A stack in review counts as settled: it waits for a person. */
async function waitUntilSettled(name: string): Promise<Stack | undefined> {
  for (;;) {
    const stack = await findTrialStack(name);
    if (!/(?<!REVIEW)_IN_PROGRESS$/u.test(stack?.StackStatus ?? "")) return stack;
    await sleep(pollIntervalMs);
  }
}

async function releaseResource(resource: StackResourceSummary): Promise<void> {
  const { LogicalResourceId = "", PhysicalResourceId: id, ResourceType, ResourceStatus } = resource;
  if (!id || ResourceStatus === "DELETE_COMPLETE") return;
  try {
    if (ResourceType === "AWS::StepFunctions::StateMachine") await stopExecutions(id);
    if (ResourceType === "AWS::S3::Bucket") await emptyBucket(id, LogicalResourceId.startsWith("BucketsDecisions"));
  } catch (error) {
    if (!["NoSuchBucket", "StateMachineDoesNotExist"].includes(asError(error).name)) throw error;
  }
}

/** A state machine is deleted only once its executions end, and a nomination may wait for weeks. */
async function stopExecutions(stateMachineArn: string): Promise<void> {
  const client = new SFNClient(clientOptions());
  const pages = await Array.fromAsync(paginateListExecutions({ client }, { stateMachineArn, statusFilter: "RUNNING" }));
  for (const { executionArn } of pages.flatMap(({ executions = [] }) => executions))
    await client.send(new StopExecutionCommand({ executionArn }));
}

async function emptyBucket(Bucket: string, hasObjectLock: boolean): Promise<void> {
  const client = new S3Client(clientOptions());
  const { versions, deleteMarkers } = await listAllVersions(client, { Bucket });
  const remaining = [...versions, ...deleteMarkers].values();

  // S3 refuses this header on a bucket without Object Lock.
  const bypass = hasObjectLock && { BypassGovernanceRetention: true };
  // The workers share one iterator, so each version is deleted once.
  const deleteRemaining = async () => {
    for (const { Key, VersionId } of remaining)
      await client.send(new DeleteObjectCommand({ Bucket, Key, VersionId, ...bypass }));
  };
  await Promise.all(Array.from({ length: concurrentDeletes }, deleteRemaining));
}
