import { describe, expect, it } from "vitest";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { workTable } from "#schemas/runtime/tables.ts";
import { stateMachines, type MachineName } from "#workflows/definitions.ts";
import { formatTemplateValue, type TemplateResource, synthesiseStacks } from "./synthesise-stacks.ts";

const { resources } = synthesiseStacks();

type Statement = {
  readonly Effect: "Allow" | "Deny";
  readonly Action: string | readonly string[];
  readonly Resource: unknown;
  readonly Condition?: unknown;
};
type Document = { readonly PolicyDocument: { readonly Statement: readonly Statement[] } };

const toArray = <Item>(value: Item | readonly Item[]): readonly Item[] =>
  Array.isArray(value) ? (value as readonly Item[]) : [value as Item];

/** Returns each role's permissions as "action on resource" strings. */
const accessByRole = (resources: readonly TemplateResource[]): ReadonlyMap<string, string[]> => {
  const roles = resources.filter(({ type }) => type === "AWS::IAM::Role");
  return new Map(
    roles.map(({ id, properties }) => {
      if ("ManagedPolicyArns" in properties) {
        throw new Error(`${id} has policies elsewhere than the matrix looks`);
      }
      const inlinePolicies = (properties["Policies"] ?? []) as readonly Document[];
      const attachedPolicies = resources
        .filter(
          ({ type, properties: { Roles } }) =>
            type === "AWS::IAM::Policy" && (Roles as unknown[]).map(formatTemplateValue).includes(`<${id}>`),
        )
        .map((policy) => policy.properties as Document);
      const statements = [...inlinePolicies, ...attachedPolicies].flatMap(
        ({ PolicyDocument }) => PolicyDocument.Statement,
      );
      return [id, statements.flatMap(permissionsOf).sort()];
    }),
  );
};

const permissionsOf = ({ Action, Resource, Condition }: Statement) =>
  toArray(Action).flatMap((action) =>
    toArray(Resource).map(
      (resource) =>
        `${action} on ${withoutPartition(formatTemplateValue(resource))}${Condition ? " under a condition" : ""}`,
    ),
  );

const withoutPartition = (arn: string) =>
  arn.replace("arn:<AWS::Partition>:", "").replace("<AWS::Region>:<AWS::AccountId>:", "");

const access = accessByRole(resources);
const specs = Object.entries<FunctionSpec>(manifest);
const roleOf = (name: string) => `Functions${name}Access`;
const allowed = (role: string) => access.get(role) ?? [];

const arns = {
  work: "<TablesWork>",
  ballots: "<TablesBallots>",
  incoming: "<BucketsDossiers>/incoming/*",
  dossiers: "<BucketsDossiers>/dossiers/*",
  decisions: "<BucketsDecisions>/decisions/*",
  checkpoints: "<BucketsDecisions>/checkpoints/*",
  casts: "<BucketsDecisions>/casts/*",
  passkeys: "<BucketsDecisions>/passkeys/*",
  numbers: "<BucketsDecisions>/numbers/*",
  issued: "<BucketsDecisions>/issued/*",
  seal: "<BucketsDecisions>/seal/*",
};
const machineNames = Object.keys(stateMachines) as MachineName[];

/**
 * The permissions that each manifest grant implies. Deliberately written independently of the
 * stack.
 */
const permissionsByGrant: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(
    (["incoming", "dossiers", "seal"] as const).flatMap((place) => [
      [
        `read ${place}`,
        [
          `s3:GetObject on ${arns[place]}`,
          `s3:GetObjectVersion on ${arns[place]}`,
          ...(place === "incoming" ? ["s3:ListBucketVersions on <BucketsDossiers> under a condition"] : []),
        ],
      ],
      [`write ${place}`, [`s3:PutObject on ${arns[place]}`]],
    ]),
  ),
  ...Object.fromEntries(
    (["decisions", "checkpoints", "casts", "passkeys", "numbers", "issued"] as const).flatMap((place) => [
      [
        `read ${place}`,
        [
          `s3:GetObject on ${arns[place]}`,
          `s3:GetObjectVersion on ${arns[place]}`,
          "s3:ListBucketVersions on <BucketsDecisions> under a condition",
        ],
      ],
      [`write ${place}`, [`s3:PutObject on ${arns[place]}`, `s3:PutObjectRetention on ${arns[place]}`]],
    ]),
  ),
  ...Object.fromEntries(
    machineNames.map((name) => [`start ${name}`, [`states:StartExecution on states:stateMachine:suy-ton-${name}`]]),
  ),
  "read submissions": ["GetObject", "GetObjectVersion"].map(
    (action) => `s3:${action} on <BucketsDossiers>/dossiers/t-*`,
  ),
  resume: machineNames.map((name) => `states:SendTaskSuccess on states:stateMachine:suy-ton-${name}`),
  describe: machineNames.flatMap((name) => [
    `states:ListExecutions on states:stateMachine:suy-ton-${name}`,
    `states:DescribeExecution on states:execution:suy-ton-${name}:*`,
  ]),
  "create ballot key": ["kms:GenerateDataKeyPairWithoutPlaintext on <KeysBallots>"],
  "open ballots": ["kms:Decrypt on <KeysBallots>"],
  "sign ballots": ["kms:Sign on <KeysStamps>"],
  "verify ballots": ["kms:GetPublicKey on <KeysStamps>"],
  "sign access": ["kms:Sign on <KeysAccess>"],
  "verify access": ["kms:GetPublicKey on <KeysAccess>"],
  "sign checkpoints": ["kms:Sign on <KeysCheckpoints>", "kms:GetPublicKey on <KeysCheckpoints>"],
  "verify checkpoints": ["kms:GetPublicKey on <KeysCheckpoints>"],
  "sign decisions": ["kms:Sign on <KeysDecisions>", "kms:GetPublicKey on <KeysDecisions>"],
  "read signing key": ["kms:GetPublicKey on <KeysDecisions>"],
};

const emailPermissions = ["identity/suyton.example", "identity/*", "configuration-set/suy-ton"].flatMap((resource) => [
  `ses:SendEmail on ses:${resource} under a condition`,
]);
const atRestActions = ["Decrypt", "DescribeKey", "Encrypt", "GenerateDataKey", "ReEncryptFrom", "ReEncryptTo"];

/** Queue permissions of an event-driven function (`true`) and of a scheduled one (`false`). */
const queuePermissions = {
  true: (name: string) =>
    ["ChangeMessageVisibility", "DeleteMessage", "GetQueueAttributes", "GetQueueUrl"]
      .concat("ReceiveMessage")
      .map((action) => `sqs:${action} on <Happenings${name}Waiting>`),
  false: () =>
    ["GetQueueAttributes", "GetQueueUrl", "SendMessage"].map((action) => `sqs:${action} on <HappeningsFailed>`),
};

const expectedPermissions = (name: string, { grants, on }: FunctionSpec): string[] => {
  const { table = [], ballots = [], files = [], machines: machineGrants = [], keys = [], mail } = grants;
  const queried = table.includes("Query")
    ? workTable.indexes.map((index) => `dynamodb:Query on ${arns.work}/index/${index.name}`)
    : [];
  const stores = table.length + ballots.length + files.length > 0;
  return [
    ...table.map((action) => `dynamodb:${action} on ${arns.work}`),
    ...queried,
    ...ballots.map((action) => `dynamodb:${action} on ${arns.ballots}`),
    ...[...files, ...machineGrants, ...keys].flatMap((grant) => permissionsByGrant[grant] ?? [`nothing for ${grant}`]),
    ...(mail ? emailPermissions : []),
    // Implicit permissions: encryption at rest, logs, traces and queues.
    ...(stores ? atRestActions.map((action) => `kms:${action} on <KeysRecords> under a condition`) : []),
    ...["CreateLogStream", "PutLogEvents"].map((a) => `logs:${a} on <Functions${name}Log>`),
    ...["PutTelemetryRecords", "PutTraceSegments"].map((action) => `xray:${action} on *`),
    ...(typeof on === "object" ? queuePermissions[`${"event" in on}`](name) : []),
  ];
};

describe("a function", () => {
  it.each(specs)("has exactly the permissions that the manifest grants: %s", (name, spec) => {
    expect(allowed(roleOf(name))).toEqual([...new Set(expectedPermissions(name, spec))].sort());
  });

  it("has its own role", () => {
    const roles = resources
      .filter(({ type }) => type === "AWS::Lambda::Function")
      .map(({ properties }) => JSON.stringify(properties["Role"]));
    expect(new Set(roles).size).toBe(roles.length);
    expect(roles).toHaveLength(specs.length);
  });
});

describe("a state machine", () => {
  it.each(machineNames)("may invoke only its own task functions: %s", (name) => {
    const calls = allowed(`Machines${name}Role`).filter((pair) => pair.startsWith("lambda:"));
    expect(calls).toEqual(
      stateMachines[name].tasks.map((task) => `lambda:InvokeFunction on <Functions${task}Function>`).sort(),
    );
  });
});

describe("IAM permissions", () => {
  it("use the wildcard resource only where AWS requires it", () => {
    const logDelivery =
      /^logs:(Create|Get|Update|Delete)LogDelivery|^logs:ListLogDeliveries|^logs:(Put|Describe)Resource|^logs:DescribeLogGroups/u;
    const stray = [...access].flatMap(([role, pairs]) =>
      pairs
        .filter((pair) => pair.endsWith(" on *") && !pair.startsWith("xray:"))
        .filter((pair) => !(role.startsWith("Machines") && logDelivery.test(pair)))
        .map((pair) => `${role}: ${pair}`),
    );
    expect(stray).toEqual([]);
  });

  it("use no wildcard actions", () => {
    const starred = [...access.values()].flat().filter((pair) => /^\S*\*/u.test(pair));
    expect(starred).toEqual([]);
  });

  it("let only tallying and verification decrypt with the ballot key", () => {
    expect(keyPolicyDenial("KeysBallots")).toEqual({
      actions: ["kms:CreateGrant", "kms:Decrypt", "kms:GenerateDataKeyPair", "kms:ReEncryptFrom"],
      except: ["FunctionsTallySessionAccess", "FunctionsVerifyRecordAccess"],
    });
    expect(rolesWith("kms:Decrypt on <KeysBallots>")).toEqual([
      "FunctionsTallySessionAccess",
      "FunctionsVerifyRecordAccess",
    ]);
  });

  it("let only ballot-casting functions sign with the ballot signing key", () => {
    expect(keyPolicyDenial("KeysStamps")).toEqual({
      actions: ["kms:Sign"],
      except: ["FunctionsCastBallotAccess", "FunctionsEnterOpinionAccess"],
    });
    expect(rolesWith("kms:Sign on <KeysStamps>")).toEqual(["FunctionsCastBallotAccess", "FunctionsEnterOpinionAccess"]);
  });

  it("let only checkpoint-writing functions sign with the checkpoint key", () => {
    const sealing = [
      "FunctionsAnnounceResultAccess",
      "FunctionsIssueDecisionAccess",
      "FunctionsSealRecordsAccess",
      "FunctionsReviewKeysAccess",
    ];
    expect(keyPolicyDenial("KeysCheckpoints")).toEqual({ actions: ["kms:Sign"], except: sealing });
    expect(rolesWith("kms:Sign on <KeysCheckpoints>")).toEqual(sealing.toSorted());
  });

  it("let only IssueDecision sign with the organisation's key", () => {
    expect(keyPolicyDenial("KeysDecisions")).toEqual({
      actions: ["kms:Sign"],
      except: ["FunctionsIssueDecisionAccess"],
    });
    expect(rolesWith("kms:Sign on <KeysDecisions>")).toEqual(["FunctionsIssueDecisionAccess"]);
  });

  it("match the reviewed snapshot", async () => {
    const matrix = [...access].map(([role, pairs]) => [role, ...formatByResource(pairs)].join("\n"));
    const text = `Every function also writes its own log and its traces.\n\n${matrix.join("\n\n")}\n`;
    await expect(text).toMatchFileSnapshot("./access-matrix.txt");
  });
});

/** Formats a role's permissions as one line per resource. */
const formatByResource = (pairs: readonly string[]) => {
  const actions = new Map<string, Set<string>>();
  for (const pair of pairs.filter((one) => !/^xray:|^logs:.* on <Functions/u.test(one))) {
    const [action = "", resource = ""] = pair.split(" on ");
    const place = resource.replace(/\/index\/\w+$/u, "/index/*");
    actions.set(place, (actions.get(place) ?? new Set()).add(action.replace(/^\w+:/u, "")));
  }
  return [...actions].map(([place, all]) => `  ${place}: ${[...all].join(", ")}`);
};

const rolesWith = (pair: string) => [...access].flatMap(([role, pairs]) => (pairs.includes(pair) ? [role] : [])).sort();

type Denial = {
  readonly Effect: string;
  readonly Action: string | string[];
  readonly Condition: {
    readonly ArnNotEquals: { "aws:PrincipalArn": readonly { "Fn::GetAtt": [string] }[] };
  };
};

const keyPolicyDenial = (id: string) => {
  const key = resources.find((one) => one.type === "AWS::KMS::Key" && one.id === id);
  const policy = key?.properties["KeyPolicy"] as { Statement: Denial[] };
  const denials = policy.Statement.filter(
    ({ Effect, Action }) => Effect === "Deny" && Action !== "kms:ScheduleKeyDeletion",
  );
  expect(denials).toHaveLength(1);
  const [{ Action, Condition }] = denials as [Denial];
  const roles = Condition.ArnNotEquals["aws:PrincipalArn"];
  return {
    actions: [Action].flat(),
    except: roles.map((role) => role["Fn::GetAtt"][0].slice(0, -8)),
  };
};
