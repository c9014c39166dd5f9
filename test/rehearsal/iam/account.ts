import * as z from "zod";

export const accountId = "111122223333";
export const region = "ap-southeast-1";

const pseudoParameters: Readonly<Record<string, string>> = {
  "AWS::AccountId": accountId,
  "AWS::Partition": "aws",
  "AWS::Region": region,
  "AWS::StackName": "suy-ton",
  "AWS::URLSuffix": "amazonaws.com",
};

const Properties = z.record(z.string(), z.unknown());
const Template = z.object({
  Resources: z.record(z.string(), z.object({ Type: z.string(), Properties: Properties.default({}) })),
});
type Resources = z.infer<typeof Template>["Resources"];

const arn = (service: string, resource: string) => `arn:aws:${service}:${region}:${accountId}:${resource}`;

export const tableArn = (name: string): string => arn("dynamodb", `table/${name}`);
export const bucketArn = (name: string): string => `arn:aws:s3:::${name}`;
export const sesArn = (resource: string): string => arn("ses", resource);
export const roleArn = (name: string): string => `arn:aws:iam::${accountId}:role/${name}`;

const arnByType: Readonly<Record<string, (name: string) => string>> = {
  "AWS::DynamoDB::Table": tableArn,
  "AWS::IAM::Role": roleArn,
  "AWS::KMS::Key": (name) => arn("kms", `key/${name}`),
  "AWS::Lambda::Function": (name) => arn("lambda", `function:${name}`),
  "AWS::Logs::LogGroup": (name) => arn("logs", `log-group:${name}:*`),
  "AWS::S3::Bucket": bucketArn,
  "AWS::SQS::Queue": (name) => arn("sqs", name),
};

/** A made-up physical name: the logical id in lower case, without CDK's hash. */
const nameOf = (logicalId: string) => logicalId.replace(/[0-9A-F]{8}$/u, "").toLowerCase();

/** Replaces the intrinsic functions in a template's value with concrete names and ARNs. */
function resolve(resources: Resources, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => resolve(resources, item));
  if (typeof value !== "object" || value === null) return value;
  const resolved = Object.fromEntries(Object.entries(value).map(([key, item]) => [key, resolve(resources, item)]));
  const { Ref, "Fn::GetAtt": getAtt, "Fn::Join": join } = resolved;
  if (typeof Ref === "string") return pseudoParameters[Ref] ?? nameOf(Ref);
  if (getAtt !== undefined) {
    const [id, attribute] = z.tuple([z.string(), z.string()]).parse(getAtt);
    const buildArn = attribute === "Arn" ? arnByType[resources[id]?.Type ?? ""] : undefined;
    return buildArn?.(nameOf(id)) ?? `${nameOf(id)}.${attribute}`;
  }
  if (join === undefined) return resolved;
  const [separator, parts] = z.tuple([z.string(), z.array(z.string())]).parse(join);
  return parts.join(separator);
}

const Variables = z.record(z.string(), z.string());
const PolicyHolder = z.object({ PolicyDocument: z.unknown() });
const RoleProperties = z.object({
  Policies: z.array(PolicyHolder).default([]),
  // Neither is evaluated, so a role that has one must not pass unnoticed.
  ManagedPolicyArns: z.never().optional(),
  PermissionsBoundary: z.never().optional(),
});
const PolicyProperties = PolicyHolder.extend({ Roles: z.array(z.string()) });
const BucketPolicyProperties = PolicyHolder.extend({ Bucket: z.string() });
const FunctionProperties = z.object({
  Role: z.string(),
  Environment: z.object({ Variables }).default({ Variables: {} }),
  LoggingConfig: z.object({ LogGroup: z.string() }),
});
const MachineProperties = z.object({ RoleArn: z.string(), DefinitionSubstitutions: Variables });

type AccountFunction = {
  readonly role: string;
  readonly variables: Readonly<Record<string, string>>;
  readonly logStream: string;
};

/** The roles and policies that a template creates in an invented account. */
export type Account = {
  /** By manifest name. */
  readonly functions: ReadonlyMap<string, AccountFunction>;
  readonly machines: readonly { readonly role: string; readonly functionArns: string[] }[];
  /** Takes a logical id without its hash, such as `KeysBallots`. */
  readonly arnOf: (id: string) => string;
  readonly identityPolicies: (role: string) => unknown[];
  /** The policy of a key, or of the bucket that holds an object. */
  readonly resourcePolicy: (resource: string) => unknown;
};

export function readAccount(template: string): Account {
  const { Resources } = Template.parse(JSON.parse(template));
  const list = <Schema extends z.ZodType>(type: string, schema: Schema) =>
    Object.entries(Resources)
      .filter(([, { Type }]) => Type === type)
      .map(([id, { Properties }]) => [id, schema.parse(resolve(Resources, Properties))] as const);
  const arnOf = (id: string): string => {
    const type = Object.entries(Resources).find(([one]) => nameOf(one) === nameOf(id))?.[1].Type;
    const buildArn = arnByType[type ?? ""];
    if (!buildArn) throw new Error(`The template has no resource ${id}`);
    return buildArn(nameOf(id));
  };

  const rolePolicies = Map.groupBy(
    [
      ...list("AWS::IAM::Role", RoleProperties).flatMap(([id, { Policies }]) =>
        Policies.map(({ PolicyDocument }) => ({ role: arnOf(id), PolicyDocument })),
      ),
      ...list("AWS::IAM::Policy", PolicyProperties).flatMap(([, { Roles, PolicyDocument }]) =>
        Roles.map((name) => ({ role: roleArn(name), PolicyDocument })),
      ),
    ],
    ({ role }) => role,
  );
  const resourcePolicies = new Map([
    ...list("AWS::KMS::Key", z.object({ KeyPolicy: z.unknown() })).map(
      ([id, { KeyPolicy }]) => [arnOf(id), KeyPolicy] as const,
    ),
    ...list("AWS::S3::BucketPolicy", BucketPolicyProperties).map(
      ([, { Bucket, PolicyDocument }]) => [bucketArn(Bucket), PolicyDocument] as const,
    ),
  ]);
  return {
    functions: new Map(
      list("AWS::Lambda::Function", FunctionProperties).map(([id, properties]) => [
        id.replace(/^Functions(\w+)Function[0-9A-F]{8}$/u, "$1"),
        {
          role: properties.Role,
          variables: properties.Environment.Variables,
          logStream: arn("logs", `log-group:${properties.LoggingConfig.LogGroup}:log-stream:one`),
        },
      ]),
    ),
    machines: list("AWS::StepFunctions::StateMachine", MachineProperties).map(([, machine]) => ({
      role: machine.RoleArn,
      functionArns: Object.values(machine.DefinitionSubstitutions),
    })),
    arnOf,
    identityPolicies: (role) => (rolePolicies.get(role) ?? []).map((one) => one.PolicyDocument),
    resourcePolicy: (resource) => resourcePolicies.get(resource) ?? resourcePolicies.get(resource.split("/")[0] ?? ""),
  };
}
