import type { Stack } from "@aws-sdk/client-cloudformation";
import { commandLine } from "#infra/installation.ts";
import { trialStackName } from "#schemas/runtime/trial.ts";
import { exitWithError, repeatCommandWith, reportIssues, tryCdk } from "../deployment/command-line.ts";
import { exitUnlessVerified, findSesIdentity } from "../deployment/find-identity.ts";
import { checkStackStatus } from "../deployment/find-stack.ts";
import { type PreflightIssue, stop } from "../deployment/preflight-issue.ts";
import { checkAccount } from "../deployment/preflight.ts";
import { smallestMemoryMb, type TrialSettings } from "../settings.ts";
import { findTrialStack, trialMailStackName } from "./find-trial-stack.ts";

const destroyCommand = `${commandLine("trial")} destroy`;

/** Creates or updates the trial, or exits with the reason. */
export async function deployTrial(settings: TrialSettings): Promise<void> {
  reportIssues((await checkAccount(trialStackName)).issues);
  const stacks = await Promise.all([trialStackName, trialMailStackName].map(findTrialStack));
  reportIssues(stacks.flatMap(checkTrialStack));

  const { domain } = settings;
  if (domain !== undefined) {
    // An identity that exists, such as the real stack's, is used as it is.
    if (!(await findSesIdentity(domain))) await deployStack(trialMailStackName, settings);
    await exitUnlessVerified(domain);
  }

  await deployStack(trialStackName, settings);
}

function checkTrialStack(stack: Stack | undefined): PreflightIssue[] {
  // CloudFormation cannot delete a bucket with objects, so the CDK would fail again.
  const isHalfDeleted = stack?.StackStatus === "ROLLBACK_FAILED" || stack?.StackStatus === "DELETE_FAILED";
  return isHalfDeleted ? stop(`${stack.StackName} is half deleted.`, destroyCommand) : checkStackStatus(stack);
}

async function deployStack(name: string, { domain, maxMemory }: TrialSettings): Promise<void> {
  const context = { stage: "trial", domain, maxMemory };
  if (await tryCdk(["deploy", name, "--require-approval", "never"], context)) return;

  exitWithError(
    `Deploying ${name} failed; see above.`,
    "If the error is about MemorySize, this account limits a function's memory. Then run:",
    `  ${repeatCommandWith("trial", `maxMemory=${smallestMemoryMb}`)}`,
    `Otherwise run this again, or remove what is left: ${destroyCommand}`,
  );
}
