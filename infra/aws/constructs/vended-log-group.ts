import { Stack } from "aws-cdk-lib";
import { LogGroup, type RetentionDays } from "aws-cdk-lib/aws-logs";
import type { Construct } from "constructs";
import { trialStackName } from "#schemas/runtime/trial.ts";

/**
 * Creates a log group that an AWS service writes to. AWS adds each one outside `/aws/vendedlogs/` to a policy of at
 * most 5,120 characters, which repeated trials would fill. A real stack keeps its generated names, because a new name
 * would replace the group.
 */
export function createVendedLogGroup(scope: Construct, id: string, retention: RetentionDays): LogGroup {
  const isTrial = Stack.of(scope).stackName === trialStackName;
  const logGroupName = `/aws/vendedlogs/${scope.node.path}/${id}`;
  return new LogGroup(scope, id, { retention, ...(isTrial && { logGroupName }) });
}
