import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { readArguments } from "#infra/command-arguments.ts";
import { commandLine } from "#infra/installation.ts";
import { checkCertificate } from "./deployment/check-certificate.ts";
import { checkHostName } from "./deployment/check-host-name.ts";
import { checkSite, listProbes } from "./deployment/check-site.ts";
import {
  type CdkArguments,
  exitWithError,
  parseContextPairs,
  printLines,
  repeatCommandWith,
  reportIssues,
  tryCdk,
} from "./deployment/command-line.ts";
import { readDeployedStack, setStackPolicy, type DeployedStack } from "./deployment/deployed-stack.ts";
import { exitUnlessVerified } from "./deployment/find-identity.ts";
import { findStack, outputsOf, productStackName, type StackOutputs } from "./deployment/find-stack.ts";
import { findPreviousFormat, planUpgrade } from "./deployment/plan-upgrade.ts";
import { requirePermission, stop, asError, type Deployer, type PreflightIssue } from "./deployment/preflight-issue.ts";
import { runPreflightChecks } from "./deployment/preflight.ts";
import { checkRestoredTable, protectRestoredTable } from "./deployment/restored-table.ts";
import { readSynthesisedResources } from "./deployment/stack-resources.ts";
import { checkSettings, deployOptionNames, readRawSettings, type Settings, type UpgradeContext } from "./settings.ts";

/*
 * `npm run deploy -- -c domain=suyton.example -c alarmEmail=…` runs the preflight checks and lists every problem. It
 * then deploys the mail stack and, once SES has verified the domain's DNS records, the product stack. Last, it requests
 * a page of each function.
 */

const context = parseContext();

/** Makes CloudFormation run the first administrator's step again, once per run of this command. */
const deploymentId = new Date().toISOString();

const assemblyFolder = "cdk.out";

try {
  await deploy();
} catch (error) {
  const { name, message } = asError(error);
  exitWithError(`Cannot deploy (${name}: ${message}). It is safe to run this again.`);
}

async function deploy(): Promise<void> {
  const { settings, deployer, stack } = await checkEverything();
  const upgrade = stack && (await checkUpgrade(settings, stack));

  // The account changes from here on.
  const change = async (action: string, run: () => Promise<void>) => {
    reportIssues(await requirePermission(deployer, action, run));
  };
  if (stack) await change("cloudformation:SetStackPolicy", setStackPolicy);
  const { restoredTable } = settings;
  if (restoredTable) await change("dynamodb:UpdateTable", () => protectRestoredTable(restoredTable));

  await runCdk(["deploy", "suy-ton-mail"], settings);
  await exitUnlessVerified(settings.domain);

  if (upgrade) {
    await upgradeProductStack(settings, upgrade);
  } else {
    await createProductStack(settings);
    await change("cloudformation:SetStackPolicy", setStackPolicy);
  }

  await reportOnSite();
}

/** The first deployment is unprotected, so that a failed attempt can be deleted. The second turns protection on. */
async function createProductStack(settings: Settings): Promise<void> {
  await runCdk(["deploy", productStackName], settings, { first: "yes" });
  await runCdk(["deploy", productStackName], settings);
}

async function upgradeProductStack(settings: Settings, { preparation, previousFormat }: UpgradeContext): Promise<void> {
  if (preparation) await runCdk(["deploy", productStackName], settings, { preparation, previousFormat });
  await runCdk(["deploy", productStackName], settings, { previousFormat });
}

/** Checks the settings and the account, and exits unless both are ready. Changes nothing. */
async function checkEverything() {
  const rawSettings = readRawSettings((name) => context.get(name), process.env);
  const checked = checkSettings(rawSettings);
  const settings = "settings" in checked ? checked.settings : undefined;
  const problems = "problems" in checked ? checked.problems : [];

  const { domain } = rawSettings;
  const account = await runPreflightChecks(typeof domain === "string" ? domain : undefined);
  const { deployer, outputs } = account;
  const fit = settings && deployer && (await checkAgainstAccount(settings, deployer, outputs));

  reportIssues([...checkOptionNames(), ...problems.map(toSettingIssue), ...account.issues, ...(fit?.issues ?? [])]);
  if (!settings || !deployer) throw new Error("A failed check reported no issue");
  return { settings, deployer, stack: fit?.stack };
}

function checkOptionNames(): PreflightIssue[] {
  return [...context.keys()]
    .filter((name) => !deployOptionNames.includes(name))
    .flatMap((name) => stop(`There is no setting ${name}.`, `Choose from: ${deployOptionNames.join(", ")}`));
}

function toSettingIssue(problem: string): PreflightIssue {
  return { description: `${problem}: give it as -c name=value after "${commandLine("deploy")}".`, isBlocking: true };
}

async function checkAgainstAccount(settings: Settings, deployer: Deployer, outputs: StackOutputs | undefined) {
  let stack: DeployedStack | undefined;
  const stackIssues = await requirePermission(deployer, "cloudformation:GetTemplate", async () => {
    stack = outputs && (await readDeployedStack());
    const attached = outputs?.["RestoredTable"];
    return checkRestoredTable({ wanted: settings.restoredTable, attached, stack });
  });

  const issues = [
    ...checkHostName(outputs, settings, context.get("changeHostName") === "yes"),
    ...(await checkCertificate(deployer, settings)),
    ...stackIssues,
  ];
  return { issues, stack };
}

/** Exits unless the upgrade keeps all data. */
async function checkUpgrade(settings: Settings, { resources }: DeployedStack): Promise<UpgradeContext> {
  await runCdk(["synth", productStackName, "--quiet", "--asset-metadata", "--output", assemblyFolder], settings);
  const next = await readSynthesisedResources(productStackName, (name) => readFile(join(assemblyFolder, name), "utf8"));

  const { obstacles, twoSteps } = planUpgrade(resources, next);
  reportIssues(obstacles.map((description) => ({ description, isBlocking: true })));

  if (!twoSteps || context.get("twoSteps") === "yes") {
    return { preparation: twoSteps?.preparation, previousFormat: findPreviousFormat(resources) };
  }
  return exitWithError(
    "One deployment cannot do this upgrade, so nothing was changed:",
    ...twoSteps.reasons.map((reason) => `- ${reason}`),
    "Two deployments can. They keep the tables, files, keys, running workflows and the site's address:",
    "1. Choose a time when no vote is about to close. The site is offline from the first deployment until the second ends.",
    "2. Run this command, which deploys the release without routes, then whole:",
    `   ${repeatCommandWith("deploy", "twoSteps=yes")}`,
    "3. If either deployment fails, run the same command again. It continues from what is deployed.",
  );
}

async function reportOnSite(): Promise<void> {
  const { ApiEndpoint, DnsRecord, PublicUrl } = outputsOf(await findStack(productStackName));
  if (DnsRecord !== undefined) printLines("The site's host name needs this DNS record:", DnsRecord);

  // The API's own endpoint answers before DNS or a proxy is set up.
  const failures = ApiEndpoint ? await checkSite(ApiEndpoint) : ["The stack has no output ApiEndpoint."];
  if (failures.length > 0) {
    exitWithError(
      "The stack is deployed, but its check failed. The runbook is in infra/aws/constructs/README.md.",
      ...failures.map((failure) => `- ${failure}`),
    );
  }

  printLines(`Deployed ${PublicUrl}. All ${listProbes().length} test requests were answered without a server error.`);
}

/** Exits if the CDK fails. */
async function runCdk(
  [command, stack, ...options]: CdkArguments,
  settings: Settings,
  extraContext: UpgradeContext & { readonly first?: "yes" } = {},
): Promise<void> {
  const cdkContext = {
    ...settings,
    ...(settings.adminEmail !== undefined && { deploymentId }),
    ...extraContext,
  };
  const isDeploying = command === "deploy";
  const isApproved = context.get("approve") === "yes";
  const approvalOptions = isDeploying && isApproved ? ["--require-approval", "never"] : [];

  const hasSucceeded = await tryCdk([command, stack, ...options, ...approvalOptions], cdkContext);
  if (hasSucceeded) return;

  if (isDeploying && !isApproved && !process.stdout.isTTY) {
    printLines(
      "Without a terminal, changes to permissions need your approval:",
      `  ${repeatCommandWith("deploy", "approve=yes")}`,
    );
  }
  const activity = isDeploying ? "deploying" : "synthesising";
  exitWithError(`Cannot deploy: ${activity} ${stack} failed; see above, then run this again.`);
}

/** Parses the settings passed as `-c name=value`. */
function parseContext(): ReadonlyMap<string, string> {
  try {
    const { values } = parseArgs({
      args: [...readArguments("deploy")],
      options: { context: { type: "string", short: "c", multiple: true, default: [] } },
    });
    return parseContextPairs(values.context);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return exitWithError(`suy-ton: ${reason}; usage: ${commandLine("deploy")} -c name=value ...`);
  }
}
