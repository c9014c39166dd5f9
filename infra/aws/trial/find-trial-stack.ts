import type { Stack } from "@aws-sdk/client-cloudformation";
import { trialStackName } from "#schemas/runtime/trial.ts";
import { findStack } from "../deployment/find-stack.ts";

/** Deployed only for a domain that SES does not have yet. */
export const trialMailStackName = `${trialStackName}-mail`;

/** Marks a trial's stacks. An output would not do, because a stack whose creation failed has none. */
export const trialTag = { key: "suy-ton-stage", value: "trial" } as const;

/** Throws if the stack exists but is not a trial's. */
export async function findTrialStack(name: string): Promise<Stack | undefined> {
  const stack = await findStack(name);
  if (stack === "absent") return undefined;
  if (stack === "refused") throw new Error(`the credentials lack cloudformation:DescribeStacks on ${name}`);

  const { key, value } = trialTag;
  const isTagged = stack.Tags?.some(({ Key, Value }) => Key === key && Value === value) === true;
  // Until its first change set is executed, a stack has no resources.
  if (isTagged || stack.StackStatus === "REVIEW_IN_PROGRESS") return stack;
  throw new Error(`${name} is not a trial: it lacks the tag ${key}=${value}. Nothing was changed`);
}
