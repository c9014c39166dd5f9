import { runSimulation, type EvaluationResult } from "@cloud-copilot/iam-simulate";
import { accountId, region, type Account } from "./account.ts";

/** A request as IAM sees it. */
export type AwsCall = {
  readonly role: string;
  readonly action: string;
  readonly resource: string;
  readonly conditions?: Readonly<Record<string, string | string[]>>;
};

type Policies = Pick<Account, "identityPolicies" | "resourcePolicy">;

export const describeCall = ({ role, action, resource, conditions }: AwsCall): string =>
  `${role.split("/").at(-1)}: ${action} on ${resource}${conditions ? ` with ${JSON.stringify(conditions)}` : ""}`;

/** Throws if the evaluator cannot judge the call, so that an error never passes for a denial. */
export async function evaluate(policies: Policies, call: AwsCall): Promise<EvaluationResult> {
  const { role, action, resource, conditions = {} } = call;
  const identityPolicies = policies.identityPolicies(role).map((policy, index) => ({
    name: String(index),
    policy: action === "states:SendTaskSuccess" ? ignoreMachineArns(policy) : policy,
  }));
  const simulation = await runSimulation(
    {
      request: {
        principal: role,
        action,
        resource: { resource, accountId },
        contextVariables: {
          "aws:PrincipalArn": role,
          "aws:PrincipalAccount": accountId,
          "aws:RequestedRegion": region,
          "aws:SecureTransport": "true",
          ...conditions,
        },
      },
      identityPolicies,
      resourcePolicy: policies.resourcePolicy(resource),
      serviceControlPolicies: [],
      resourceControlPolicies: [],
    },
    {},
  );
  if (simulation.resultType === "error")
    throw new Error(`Cannot evaluate ${describeCall(call)}: ${JSON.stringify(simulation.errors)}`);
  const results = simulation.resultType === "single" ? [simulation.result] : simulation.results;
  const ignored = results.flatMap(({ ignoredContextKeys = [] }) => ignoredContextKeys);
  if (ignored.length > 0) throw new Error(`The evaluator ignores ${ignored.join(", ")} in ${describeCall(call)}`);
  return simulation.overallResult;
}

/**
 * The evaluator knows no resource type for `SendTaskSuccess`, and so denies it on a machine's ARN,
 * which CDK's own `grantTaskResponse` uses. For this action it checks only that the role has it.
 */
const ignoreMachineArns = (policy: unknown): unknown =>
  JSON.parse(JSON.stringify(policy).replaceAll(/arn:aws:states:[^"]+:stateMachine:[^"]+/gu, "*"));
