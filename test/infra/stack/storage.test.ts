// @module-tag premerge

import { describe, expect, it } from "vitest";
import { formatTemplateValue, synthesiseStacks, type TemplateResource } from "./synthesise-stacks.ts";

const { resources } = synthesiseStacks();
const ofType = (type: string) => resources.filter((one) => one.type === type);

const tables = ofType("AWS::DynamoDB::Table");
const buckets = ofType("AWS::S3::Bucket");
const resourceById = (id: string): TemplateResource => {
  const found = resources.find((one) => one.id === id);
  if (!found) throw new Error(`no ${id}`);
  return found;
};

describe("every table", () => {
  it("is the work table or the ballots table", () => {
    expect(tables.map(({ id }) => id).sort()).toEqual(["TablesBallots", "TablesWork"]);
  });

  it.each(tables)("is encrypted and cannot be deleted: $id", (one) => {
    expect(one.properties).toMatchObject({
      BillingMode: "PAY_PER_REQUEST",
      SSESpecification: { SSEEnabled: true, SSEType: "KMS" },
      DeletionProtectionEnabled: true,
    });
    expect(one.retainedOnDeletion).toBe(true);
  });

  it("has point-in-time recovery, except the ballots table", () => {
    const specified = (id: string) => resourceById(id).properties["PointInTimeRecoverySpecification"];
    expect(specified("TablesWork")).toEqual({ PointInTimeRecoveryEnabled: true });
    // Comparing two points in time would link a ballot to its voter.
    expect(specified("TablesBallots")).toBeUndefined();
  });

  it("has a TTL and indexes, except the ballots table", () => {
    expect(resourceById("TablesWork").properties["TimeToLiveSpecification"]).toEqual({
      AttributeName: "ttl",
      Enabled: true,
    });
    const ballots = resourceById("TablesBallots").properties;
    expect(Object.keys(ballots)).not.toContain("TimeToLiveSpecification");
    expect(Object.keys(ballots)).not.toContain("GlobalSecondaryIndexes");
  });
});

describe("a first deployment", () => {
  it("retains no table or key on failure, and has no deletion protection", () => {
    const first = synthesiseStacks({ isDeployed: false }).resources;
    const made = first.filter(({ type }) => type === "AWS::DynamoDB::Table" || type === "AWS::KMS::Key");
    expect(made.map(({ retainedOnFailure }) => retainedOnFailure)).toEqual(made.map(() => false));
    for (const table of made.filter(({ type }) => type === "AWS::DynamoDB::Table"))
      expect(table.properties["DeletionProtectionEnabled"]).toBe(false);
  });
});

describe("a later deployment", () => {
  it("retains a table or key that it added, even if it is rolled back", () => {
    const stateful = [...tables, ...ofType("AWS::KMS::Key")];
    expect(stateful.filter(({ retainedOnFailure }) => !retainedOnFailure)).toEqual([]);
  });
});

describe("every bucket", () => {
  it.each(buckets)("is encrypted, private and versioned: $id", (one) => {
    expect(formatTemplateValue(one.properties["BucketEncryption"])).toContain("ServerSideEncryptionByDefault");
    expect(one.properties).toMatchObject({
      PublicAccessBlockConfiguration: {
        BlockPublicAcls: true,
        BlockPublicPolicy: true,
        IgnorePublicAcls: true,
        RestrictPublicBuckets: true,
      },
      OwnershipControls: { Rules: [{ ObjectOwnership: "BucketOwnerEnforced" }] },
      VersioningConfiguration: { Status: "Enabled" },
    });
    expect(one.retainedOnDeletion).toBe(true);
  });

  it.each(buckets)("requires TLS: $id", ({ id }) => {
    expect(policiesOn("AWS::S3::BucketPolicy", "Bucket", id)).toContainEqual(
      expect.objectContaining({
        Effect: "Deny",
        Action: "s3:*",
        Condition: { Bool: { "aws:SecureTransport": "false" } },
      }),
    );
  });

  it.each(buckets.filter(({ id }) => id !== "BucketsAccessLogs"))(
    "has access logging and KMS encryption: $id",
    ({ properties }) => {
      const logging = properties["LoggingConfiguration"] as { DestinationBucketName: unknown };
      expect(formatTemplateValue(logging.DestinationBucketName)).toBe("<BucketsAccessLogs>");
      expect(properties["BucketEncryption"]).toMatchObject({
        ServerSideEncryptionConfiguration: [{ ServerSideEncryptionByDefault: { SSEAlgorithm: "aws:kms" } }],
      });
    },
  );

  it("has Object Lock if it holds decisions", () => {
    expect(resourceById("BucketsDecisions").properties["ObjectLockEnabled"]).toBe(true);
  });

  it("allows cross-origin requests only as uploads from the website", () => {
    const { CorsConfiguration } = resourceById("BucketsDossiers").properties as {
      CorsConfiguration: { CorsRules: { AllowedMethods: string[]; AllowedOrigins: unknown[] }[] };
    };
    expect(CorsConfiguration.CorsRules).toHaveLength(1);
    const [rule] = CorsConfiguration.CorsRules;
    expect(rule?.AllowedMethods).toEqual(["POST"]);
    expect(rule?.AllowedOrigins.map(formatTemplateValue)).toEqual([
      "https://<WebsiteApi>.execute-api.<AWS::Region>.<AWS::URLSuffix>",
    ]);
    expect(Object.keys(resourceById("BucketsDecisions").properties)).not.toContain("CorsConfiguration");
  });

  it("has no lifecycle rule that only removes delete markers, which CloudFormation forbids", () => {
    const { Rules } = resourceById("BucketsDossiers").properties["LifecycleConfiguration"] as { Rules: object[] };
    expect(Rules).toEqual([expect.objectContaining({ ExpirationInDays: 7 })]);
  });

  it("expires incoming uploads but never a dossier or decision", () => {
    const rules = buckets
      .filter(({ id }) => id !== "BucketsAccessLogs")
      .flatMap(({ properties }) => {
        const lifecycle = properties["LifecycleConfiguration"] as { Rules: { Prefix?: string }[] } | undefined;
        return lifecycle?.Rules ?? [];
      });
    expect(rules.length).toBeGreaterThan(0);
    expect(rules.filter(({ Prefix }) => Prefix !== "incoming/")).toEqual([]);
  });
});

describe("every queue and topic", () => {
  it("works without the stack's keys and requires TLS", () => {
    for (const queue of ofType("AWS::SQS::Queue")) {
      expect(queue.properties["SqsManagedSseEnabled"]).toBe(true);
      expect(policiesOn("AWS::SQS::QueuePolicy", "Queues", queue.id)).toContainEqual(denyWithoutTls);
    }
    for (const topic of ofType("AWS::SNS::Topic")) {
      expect(topic.properties).not.toHaveProperty("KmsMasterKeyId");
      expect(policiesOn("AWS::SNS::TopicPolicy", "Topics", topic.id)).toContainEqual(denyWithoutTls);
    }
    expect([ofType("AWS::SQS::Queue").length, ofType("AWS::SNS::Topic").length]).toEqual([3, 1]);
  });

  it("lets CloudWatch publish alarms, which a custom topic policy must allow explicitly", () => {
    const publishers = policiesOn("AWS::SNS::TopicPolicy", "Topics", "AlarmsTopic")
      .filter(({ Effect }) => Effect === "Allow")
      .map(({ Principal }) => formatTemplateValue((Principal as { Service: unknown }).Service));
    expect(publishers.join(" ")).toContain("cloudwatch.amazonaws.com");
  });
});

describe("every key", () => {
  it.each(ofType("AWS::KMS::Key"))("denies its deletion to everybody: $id", ({ properties }) => {
    expect(properties["KeyPolicy"]).toHaveProperty(
      "Statement",
      expect.arrayContaining([
        {
          Sid: "DenyKeyDeletion",
          Effect: "Deny",
          Principal: { AWS: "*" },
          Action: "kms:ScheduleKeyDeletion",
          Resource: "*",
        },
      ]),
    );
  });

  it("is retained on stack deletion and rotates where KMS supports it", () => {
    const keys = ofType("AWS::KMS::Key");
    expect(keys.map(({ id }) => id).sort()).toEqual([
      "KeysAccess",
      "KeysBallots",
      "KeysCheckpoints",
      "KeysDecisions",
      "KeysRecords",
      "KeysStamps",
    ]);
    for (const { retainedOnDeletion, properties } of keys) {
      expect(retainedOnDeletion).toBe(true);
      const signs = properties["KeyUsage"] === "SIGN_VERIFY";
      if (!signs) expect(properties["EnableKeyRotation"]).toBe(true);
    }
    expect(resourceById("KeysDecisions").properties).toMatchObject({
      KeySpec: "RSA_3072",
      KeyUsage: "SIGN_VERIFY",
    });
    expect(resourceById("KeysStamps").properties).toMatchObject({
      KeySpec: "ECC_NIST_P256",
      KeyUsage: "SIGN_VERIFY",
    });
  });
});

type Statement = { readonly Effect: string; readonly Principal?: unknown };

const denyWithoutTls = expect.objectContaining({
  Effect: "Deny",
  Condition: { Bool: { "aws:SecureTransport": "false" } },
}) as unknown;

const policiesOn = (type: string, property: string, id: string): Statement[] =>
  ofType(type)
    .filter(({ properties }) => formatTemplateValue(properties[property]) === `<${id}>`)
    .flatMap(({ properties }) => (properties["PolicyDocument"] as { Statement: Statement[] }).Statement);
