import { productVersion } from "#infra/program/product-version.ts";
import type { MigrateDataInput } from "#schemas/runtime/data-format.ts";
import { listStackResources } from "./deployed-stack.ts";
import { productStackName } from "./find-stack.ts";
import { type Deployer, type PreflightIssue, requirePermission } from "./preflight-issue.ts";
import { invokeDeployed } from "./stack-functions.ts";

/**
 * Repeats the commit that CloudFormation's cleanup makes. An update succeeds even if its cleanup fails, and the site
 * would then stay closed. Call it only after a successful update, which can no longer roll back.
 */
export async function commitFormat(deployer: Deployer): Promise<PreflightIssue[]> {
  const input: MigrateDataInput = {
    version: productVersion,
    firstUpgrade: false,
    deployment: { action: "commit", id: "deploy" },
  };
  const issues = await requirePermission(deployer, "lambda:InvokeFunction", async () => {
    await invokeDeployed(await listStackResources(productStackName), "MigrateData", input);
  });

  // The first commit usually works, and the check of the site fails if it did not.
  return issues.map((issue) => ({ ...issue, isBlocking: false }));
}
