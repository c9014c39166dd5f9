import { PolicyStatement } from "aws-cdk-lib/aws-iam";
import type { Grants, TableAction } from "#functions/manifest.ts";
import { workTable } from "#schemas/runtime/tables.ts";
import { simulatorDomain, trialMailPrefix } from "#schemas/runtime/trial.ts";
import { submissionKeyPrefix } from "#schemas/values/id-kind.ts";
import type { ResourceArns } from "./resource-arns.ts";
import { writeOncePrefixes } from "./write-once-prefixes.ts";

/** Converts a function's manifest grants, except key grants, to least-privilege IAM statements. */
export function statementsFor(grants: Grants, arns: ResourceArns): PolicyStatement[] {
  const usesStoredData = (grants.table ?? grants.ballots ?? grants.files) !== undefined;
  return [
    ...tableStatements(grants.table, arns.tables.work, workTable.indexes),
    ...tableStatements(grants.ballots, arns.tables.ballots, []),
    ...fileStatements(grants.files, arns),
    ...(grants.machines ?? []).flatMap((grant) => machineStatements(grant, arns)),
    ...(grants.mail ? mailStatements(arns) : []),
    ...(usesStoredData ? [encryptionAtRestStatement(arns)] : []),
  ];
}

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

  const tableActions = actions.map((action) => `dynamodb:${action}`);
  const onTable = allow(tableActions, table);

  const queriesIndexes = actions.includes("Query") && indexes.length > 0;
  if (!queriesIndexes) return [onTable];

  const indexArns = indexes.map(({ name }) => `${table}/index/${name}`);
  return [onTable, allow(["dynamodb:Query"], ...indexArns)];
}

const objectActions = {
  read: ["s3:GetObject", "s3:GetObjectVersion"],
  write: ["s3:PutObject"],
  delete: ["s3:DeleteObject"],
};

/** A file grant is a verb and a prefix, such as `read dossiers`. */
function fileStatements(granted: readonly string[] = [], { buckets }: ResourceArns): PolicyStatement[] {
  const isGranted = (verb: string, prefix: string) => granted.includes(`${verb} ${prefix}`);
  const paths = {
    incoming: `${buckets.dossiers}/incoming/*`,
    dossiers: `${buckets.dossiers}/dossiers/*`,
    submissions: `${buckets.dossiers}/${submissionKeyPrefix}*`,
    decisions: `${buckets.decisions}/decisions/*`,
    checkpoints: `${buckets.decisions}/checkpoints/*`,
    casts: `${buckets.decisions}/casts/*`,
    passkeys: `${buckets.decisions}/passkeys/*`,
    numbers: `${buckets.decisions}/numbers/*`,
    issued: `${buckets.decisions}/issued/*`,
    seal: `${buckets.decisions}/seal/*`,
  };

  const objectStatements = Object.entries(objectActions).flatMap(([verb, actions]) =>
    Object.entries(paths)
      .filter(([prefix]) => isGranted(verb, prefix))
      .map(([, path]) => allow(actions, path)),
  );
  const retentionStatements = writeOncePrefixes
    .filter((prefix) => isGranted("write", prefix))
    .map((prefix) => allow(["s3:PutObjectRetention"], paths[prefix]));

  // Write-once objects and unchecked uploads have no table entry, so their readers must list them.
  const listedWriteOnce = writeOncePrefixes.filter((prefix) => isGranted("read", prefix));
  const listedUploads = isGranted("read", "incoming") ? ["incoming"] : [];
  return [
    ...objectStatements,
    ...retentionStatements,
    ...listStatements(buckets.decisions, listedWriteOnce),
    ...listStatements(buckets.dossiers, listedUploads),
  ];
}

function listStatements(bucket: string, prefixes: readonly string[]): PolicyStatement[] {
  if (prefixes.length === 0) return [];
  return [
    new PolicyStatement({
      actions: ["s3:ListBucketVersions"],
      resources: [bucket],
      conditions: { StringLike: { "s3:prefix": prefixes.map((prefix) => `${prefix}/*`) } },
    }),
  ];
}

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
