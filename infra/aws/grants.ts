import { PolicyStatement } from "aws-cdk-lib/aws-iam";
import type { Grants, TableAction } from "#functions/manifest.ts";
import { workTable } from "#schemas/runtime/tables.ts";
import { simulatorDomain, trialMailPrefix } from "#schemas/runtime/trial.ts";
import type { ResourceArns } from "./resource-arns.ts";
import { writeOncePrefixes } from "./write-once-prefixes.ts";

/** Converts a function's manifest grants, except key grants, to least-privilege IAM statements. */
export const statementsFor = (grants: Grants, arns: ResourceArns): PolicyStatement[] => [
  ...tableStatements(grants.table, arns.tables.work, workTable.indexes),
  ...tableStatements(grants.ballots, arns.tables.ballots, []),
  ...fileStatements(grants.files, arns),
  ...(grants.machines ?? []).flatMap((grant) => machineStatements(grant, arns)),
  ...(grants.mail ? mailStatements(arns) : []),
  ...((grants.table ?? grants.ballots ?? grants.files) ? [encryptionAtRestStatement(arns)] : []),
];

/**
 * Converts a function's key grants to IAM statements. They are separate because key policies refer back to the roles.
 */
export const keyStatementsFor = ({ keys = [] }: Grants, arns: ResourceArns): PolicyStatement[] =>
  keys.map((grant) => keyStatement(grant, arns));

function tableStatements(
  actions: readonly TableAction[] = [],
  table: string,
  indexes: readonly { readonly name: string }[],
): PolicyStatement[] {
  if (actions.length === 0) return [];
  const all = actions.map((action) => `dynamodb:${action}`);
  const indexArns = indexes.map(({ name }) => `${table}/index/${name}`);
  return [
    allow(all, table),
    // Indexes are granted Query only.
    ...(actions.includes("Query") && indexArns.length > 0 ? [allow(["dynamodb:Query"], ...indexArns)] : []),
  ];
}

function fileStatements(granted: readonly string[] = [], { buckets }: ResourceArns): PolicyStatement[] {
  const actions = {
    read: ["s3:GetObject", "s3:GetObjectVersion"],
    write: ["s3:PutObject"],
    delete: ["s3:DeleteObject"],
  };
  const paths = {
    incoming: `${buckets.dossiers}/incoming/*`,
    dossiers: `${buckets.dossiers}/dossiers/*`,
    decisions: `${buckets.decisions}/decisions/*`,
    checkpoints: `${buckets.decisions}/checkpoints/*`,
    casts: `${buckets.decisions}/casts/*`,
    passkeys: `${buckets.decisions}/passkeys/*`,
    numbers: `${buckets.decisions}/numbers/*`,
    issued: `${buckets.decisions}/issued/*`,
    seal: `${buckets.decisions}/seal/*`,
  };
  const objectStatements = Object.entries(actions).flatMap(([verb, allowed]) =>
    Object.entries(paths).flatMap(([prefix, path]) =>
      granted.includes(`${verb} ${prefix}`) ? [allow(allowed, path)] : [],
    ),
  );
  // Write-once objects have no table entry, so readers list them, including overwritten versions.
  const listed = writeOncePrefixes.filter((prefix) => granted.includes(`read ${prefix}`));
  return [
    ...objectStatements,
    ...writeOncePrefixes
      .filter((prefix) => granted.includes(`write ${prefix}`))
      .map((prefix) => allow(["s3:PutObjectRetention"], paths[prefix])),
    ...listStatements(buckets.decisions, listed),
    // An upload has no table entry until it is checked.
    ...listStatements(buckets.dossiers, granted.includes("read incoming") ? ["incoming"] : []),
  ];
}

const listStatements = (bucket: string, prefixes: readonly string[]): PolicyStatement[] =>
  prefixes.length === 0
    ? []
    : [
        new PolicyStatement({
          actions: ["s3:ListBucketVersions"],
          resources: [bucket],
          conditions: { StringLike: { "s3:prefix": prefixes.map((prefix) => `${prefix}/*`) } },
        }),
      ];

function machineStatements(grant: NonNullable<Grants["machines"]>[number], { machines }: ResourceArns) {
  const all = Object.values(machines);
  switch (grant) {
    case "start nomination":
      return allow(["states:StartExecution"], machines.nomination);
    case "start session":
      return allow(["states:StartExecution"], machines.session);
    case "start decision":
      return allow(["states:StartExecution"], machines.decision);
    case "resume":
      return allow(["states:SendTaskSuccess"], ...all);
    case "describe":
      return [
        allow(["states:ListExecutions"], ...all),
        allow(["states:DescribeExecution"], ...all.map((arn) => `${arn.replace(":stateMachine:", ":execution:")}:*`)),
      ];
  }
}

function keyStatement(grant: NonNullable<Grants["keys"]>[number], { keys }: ResourceArns) {
  switch (grant) {
    case "create ballot key":
      return allow(["kms:GenerateDataKeyPairWithoutPlaintext"], keys.ballots);
    case "open ballots":
      return allow(["kms:Decrypt"], keys.ballots);
    case "sign ballots":
      return allow(["kms:Sign"], keys.stamps);
    case "verify ballots":
      return allow(["kms:GetPublicKey"], keys.stamps);
    case "sign access":
      return allow(["kms:Sign"], keys.access);
    case "verify access":
      return allow(["kms:GetPublicKey"], keys.access);
    case "sign checkpoints":
      return allow(["kms:Sign", "kms:GetPublicKey"], keys.checkpoints);
    case "verify checkpoints":
      return allow(["kms:GetPublicKey"], keys.checkpoints);
    case "sign decisions":
      return allow(["kms:Sign", "kms:GetPublicKey"], keys.decisions);
    case "read signing key":
      return allow(["kms:GetPublicKey"], keys.decisions);
  }
}

function mailStatements({ sender, trialMailBucket }: ResourceArns): PolicyStatement[] {
  const send = new PolicyStatement({
    actions: ["ses:SendEmail"],
    resources: [...sender.arns],
    conditions: { StringEquals: { "ses:FromAddress": sender.address } },
  });
  if (trialMailBucket === undefined) return [send];
  send.addCondition("ForAllValues:StringLike", { "ses:Recipients": [`*@${simulatorDomain}`] });
  return [send, allow(["s3:PutObject"], `${trialMailBucket}/${trialMailPrefix}*`)];
}

/** Allows use of the records key only through DynamoDB and S3, on the caller's behalf. */
const encryptionAtRestStatement = ({ keys, services }: ResourceArns) =>
  new PolicyStatement({
    actions: [
      "kms:Decrypt",
      "kms:DescribeKey",
      "kms:Encrypt",
      "kms:GenerateDataKey",
      "kms:ReEncryptFrom",
      "kms:ReEncryptTo",
    ],
    resources: [keys.records],
    conditions: { StringEquals: { "kms:ViaService": [...services] } },
  });

const allow = (actions: readonly string[], ...resources: readonly string[]) =>
  new PolicyStatement({ actions: [...actions], resources: [...resources] });
