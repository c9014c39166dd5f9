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
    const description = "Suy Ton: the domain that a trial's mails come from";
    new EmailIdentity(new Stack(app, trialMailStackName, { description, tags }), "Identity", {
      identity: Identity.domain(domain),
      feedbackForwarding: false,
    });
  }
  for (const one of product.node.findAll()) {
    if (one instanceof CfnFunction && one.memorySize !== undefined && maxMemory !== undefined)
      one.memorySize = Math.min(one.memorySize, maxMemory);
  }
  RemovalPolicies.of(product).destroy();
  return { product };
}
