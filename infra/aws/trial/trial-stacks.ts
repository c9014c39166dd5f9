import { type App, RemovalPolicies, Stack } from "aws-cdk-lib";
import { CfnFunction } from "aws-cdk-lib/aws-lambda";
import { EmailIdentity, Identity } from "aws-cdk-lib/aws-ses";
import { trialStackName } from "#schemas/runtime/trial.ts";
import { addConfigurationSet } from "../mail-stack.ts";
import { sampleSettings, type TrialSettings } from "../settings.ts";
import { SuyTonStack } from "../stacks.ts";
import { trialMailStackName, trialTag } from "./find-trial-stack.ts";

/** Adds a trial's stacks. They take no other setting, so none can lead them to a real stack's data. */
export function addTrialStacks(app: App, bundlesFolder: string, { domain, maxMemory }: TrialSettings) {
  const tags = { [trialTag.key]: trialTag.value };
  const product = new SuyTonStack(app, trialStackName, {
    settings: {
      ...sampleSettings,
      sealMode: "mock",
      ...(domain !== undefined && { domain, mailFrom: `Suy Tôn <trial@${domain}>` }),
    },
    bundlesFolder,
    isProtected: false,
    isTrial: true,
    upgrade: {},
    description: "Suy Ton: a trial with invented people",
    tags,
  });

  if (domain !== undefined) {
    addConfigurationSet(product, trialStackName, "require");
    addTrialMailStack(app, domain, tags);
  }
  if (maxMemory !== undefined) limitMemory(product, maxMemory);

  RemovalPolicies.of(product).destroy();
  return { product };
}

function addTrialMailStack(app: App, domain: string, tags: Record<string, string>): void {
  const description = "Suy Ton: the domain that a trial's mails come from";
  const stack = new Stack(app, trialMailStackName, { description, tags });
  new EmailIdentity(stack, "Identity", { identity: Identity.domain(domain), feedbackForwarding: false });
}

function limitMemory(stack: Stack, maxMemoryMb: number): void {
  const functions = stack.node.findAll().filter((construct) => construct instanceof CfnFunction);
  for (const lambda of functions) {
    if (lambda.memorySize !== undefined) lambda.memorySize = Math.min(lambda.memorySize, maxMemoryMb);
  }
}
