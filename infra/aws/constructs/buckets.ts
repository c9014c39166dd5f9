import { Duration, RemovalPolicy } from "aws-cdk-lib";
import { AnyPrincipal, Effect, PolicyStatement } from "aws-cdk-lib/aws-iam";
import type { IKey } from "aws-cdk-lib/aws-kms";
import {
  BlockPublicAccess,
  Bucket,
  BucketEncryption,
  CfnBucket,
  HttpMethods,
  ObjectOwnership,
  type IBucket,
  type LifecycleRule,
} from "aws-cdk-lib/aws-s3";
import { Construct } from "constructs";
import { uploadLifecycle } from "#infra/buckets/upload-lifecycle.ts";
import { writeOncePrefixes } from "../write-once-prefixes.ts";

interface BucketsProps {
  readonly key: IKey;
  /** The only origin whose pages may post files. */
  readonly publicUrl: string;
  readonly isTrial: boolean;
}

const privateDefaults = {
  blockPublicAccess: BlockPublicAccess.BLOCK_ALL,
  objectOwnership: ObjectOwnership.BUCKET_OWNER_ENFORCED,
  enforceSSL: true,
  versioned: true,
  removalPolicy: RemovalPolicy.RETAIN,
};

const expireUploads: LifecycleRule = {
  id: "uploads are kept under dossiers/ once checked",
  prefix: uploadLifecycle.prefix,
  // With an expiration in days, S3 also removes the expired delete markers.
  expiration: Duration.days(uploadLifecycle.currentDays),
  noncurrentVersionExpiration: Duration.days(uploadLifecycle.noncurrentDays),
  abortIncompleteMultipartUploadAfter: Duration.days(1),
};

/** The S3 buckets: one for uploads and dossiers, one for issued decisions, one for access logs. */
export class Buckets extends Construct {
  readonly dossiers: Bucket;
  readonly decisions: Bucket;
  readonly trialMail: Bucket | undefined;

  constructor(scope: Construct, id: string, { key, publicUrl, isTrial }: BucketsProps) {
    super(scope, id);

    const accessLogs = new Bucket(this, "AccessLogs", {
      ...privateDefaults,
      encryption: BucketEncryption.S3_MANAGED, // S3 delivers access logs only to buckets with S3-managed encryption.
      lifecycleRules: [{ expiration: Duration.days(365), noncurrentVersionExpiration: Duration.days(30) }],
    });
    // @ts-expect-error -- CDK's own class misses its interface under exactOptionalPropertyTypes.
    const serverAccessLogsBucket: IBucket = accessLogs;
    const encryptedDefaults = {
      ...privateDefaults,
      encryption: BucketEncryption.KMS,
      encryptionKey: key,
      bucketKeyEnabled: true,
      serverAccessLogsBucket,
    };

    this.dossiers = new Bucket(this, "Dossiers", {
      ...encryptedDefaults,
      serverAccessLogsPrefix: "dossiers/",
      cors: [
        {
          allowedMethods: [HttpMethods.POST],
          allowedOrigins: [publicUrl],
          allowedHeaders: ["content-type"],
          maxAge: 3600,
        },
      ],
      lifecycleRules: [expireUploads],
    });
    enableEventBridge(this.dossiers);

    this.decisions = new Bucket(this, "Decisions", {
      ...encryptedDefaults,
      serverAccessLogsPrefix: "decisions/",
      objectLockEnabled: true, // No default retention: each object is written with its own.
    });
    protectWriteOnceObjects(this.decisions);

    this.trialMail = isTrial
      ? new Bucket(this, "TrialMail", { ...encryptedDefaults, serverAccessLogsPrefix: "mail/" })
      : undefined;
  }
}

/** Object Lock protects each version, but lets anyone with `PutObject` place a new one over it. */
function protectWriteOnceObjects(bucket: Bucket): void {
  const writeOnce = writeOncePrefixes.map((prefix) => bucket.arnForObjects(`${prefix}/*`));
  const statements = [
    {
      sid: "NoOverwrite",
      actions: ["s3:PutObject"],
      resources: writeOnce,
      conditions: { Null: { "s3:if-none-match": "true" } },
    },
    // `If-None-Match` succeeds over a delete marker.
    { sid: "NoDeleteMarker", actions: ["s3:DeleteObject"], resources: writeOnce },
    // Nobody could ever remove such an object, not even one written by mistake or by an intruder.
    {
      sid: "NoComplianceRetention",
      actions: ["s3:PutObject", "s3:PutObjectRetention"],
      resources: [bucket.arnForObjects("*")],
      conditions: { StringEquals: { "s3:object-lock-mode": "COMPLIANCE" } },
    },
  ];

  for (const statement of statements) {
    bucket.addToResourcePolicy(
      new PolicyStatement({ effect: Effect.DENY, principals: [new AnyPrincipal()], ...statement }),
    );
  }
}

/**
 * Enables the EventBridge notifications that the malware scanner needs. CDK's `eventBridgeEnabled` would add a
 * custom-resource Lambda.
 */
function enableEventBridge(bucket: Bucket) {
  const { defaultChild } = bucket.node;
  if (!(defaultChild instanceof CfnBucket)) throw new TypeError("The bucket's default child is not a CfnBucket");
  defaultChild.addPropertyOverride("NotificationConfiguration.EventBridgeConfiguration", {
    EventBridgeEnabled: true,
  });
}
