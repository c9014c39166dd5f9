import { readFileSync } from "node:fs";
import { join } from "node:path";
import { App, Validations } from "aws-cdk-lib";
import { AwsSolutionsChecks } from "cdk-nag";
import * as z from "zod";
import { codeRoot, isPackaged } from "#infra/installation.ts";
import { printLines } from "./deployment/command-line.ts";
import { prebuiltLambdasPath, prepareLambdaBundles } from "./lambda-bundles.ts";
import { checkSettings, readRawSettings, readTrialSettings, sampleSettings, UpgradeContext } from "./settings.ts";
import { addStacks } from "./stacks.ts";
import { addTrialStacks } from "./trial/trial-stacks.ts";

// The CDK reads cdk.json from the current folder only; an installation needs the same feature flags.
const { context } = z
  .object({ context: z.record(z.string(), z.unknown()) })
  .parse(JSON.parse(readFileSync(join(codeRoot, "cdk.json"), "utf8")));

const app = new App({ context });
const readContext = (name: string): unknown => app.node.tryGetContext(name);
const stage: unknown = app.node.tryGetContext("stage");
if (stage !== undefined && stage !== "trial") throw new Error('stage must be "trial" or absent');
Validations.of(app).addPlugins(new AwsSolutionsChecks(app));

const bundles = isPackaged ? join(codeRoot, prebuiltLambdasPath) : await prepareLambdaBundles(printLines);
printLines("Building and checking the templates");
if (stage === "trial") addTrialStacks(app, bundles, readTrialSettings(readContext, process.env));
else {
  const checked = checkSettings({ ...sampleSettings, ...readRawSettings(readContext, process.env) });
  if ("problems" in checked) throw new Error(checked.problems.join("; "));
  const upgrade = UpgradeContext.parse(app.node.getAllContext());
  addStacks(app, checked.settings, bundles, app.node.tryGetContext("first") !== "yes", upgrade);
}
