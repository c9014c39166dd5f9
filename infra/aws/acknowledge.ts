import { Stack, Validations } from "aws-cdk-lib";
import type { IConstruct } from "constructs";

/** Suppresses cdk-nag findings on a construct. `reasons` maps each rule id to its justification. */
export function acknowledge(construct: IConstruct, reasons: Readonly<Record<string, string>>): void {
  for (const [id, reason] of Object.entries(reasons)) Validations.of(construct).acknowledge({ id, reason });
}

/** Suppresses the cdk-nag IAM5 finding for each of `resources` that contains a wildcard. */
export function acknowledgeWildcards(construct: IConstruct, resources: readonly string[], reason: string): void {
  const stack = Stack.of(construct);
  for (const name of resources.map((resource) => formatNagResource(stack.resolve(resource)))) {
    if (name.includes("*")) acknowledge(construct, { [`AwsSolutions-IAM5[Resource::${name}]`]: reason });
  }
}

/** Formats a resolved token as cdk-nag does: `{"Fn::GetAtt": ["Bucket", "Arn"]}` becomes `<Bucket.Arn>`. */
function formatNagResource(value: unknown): string {
  if (typeof value === "string") return value;
  if (Array.isArray(value)) return value.map(formatNagResource).join("");
  if (typeof value !== "object" || value === null) return "";

  if ("Ref" in value) return `<${formatNagResource(value.Ref)}>`;
  if ("Fn::GetAtt" in value && Array.isArray(value["Fn::GetAtt"])) {
    return `<${value["Fn::GetAtt"].join(".")}>`;
  }
  if ("Fn::Join" in value && Array.isArray(value["Fn::Join"])) return formatNagResource(value["Fn::Join"][1]);
  return "";
}
