// @module-tag long

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DeleteObjectCommand, PutObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { listAllVersions } from "#infra/buckets/list-versions.ts";
import { createAccess, operator } from "#infra/local/access.ts";
import { startS3 } from "#infra/local/emulators/s3/start-s3.ts";
import { type AccountState, aReadyAccount, startFakeAccount } from "../fake-account.ts";
import { runTrialCommand } from "./run-trial-command.ts";

let aws: AccountState;
let folder: string;

beforeEach(() => {
  aws = aReadyAccount();
  aws.stacks["suy-ton"] = "CREATE_COMPLETE";
  folder = mkdtempSync(join(tmpdir(), "suy-ton-trial-"));
  return () => {
    rmSync(folder, { recursive: true });
  };
});

async function trial(args: string[], env: Record<string, string> = {}) {
  using server = await startFakeAccount(() => aws);
  return await runTrialCommand(folder, { ...server.env, ...env }, args);
}

async function expectRefusal(args: string[], reason: string, expectedStatus = 1) {
  const { status, output, cdkCalls } = await trial(args);
  expect(output).toContain(reason);
  expect([status, cdkCalls, aws.changes]).toEqual([expectedStatus, [], []]);
}

describe("deploying a trial", () => {
  it("needs no setting, and says how to clean up after a failure", async () => {
    const { status, output, cdkCalls } = await trial([], {
      CDK_STATUS: "1",
      RESTORED_TABLE: "real",
    });
    expect(cdkCalls).toEqual([
      expect.stringMatching(/^deploy suy-ton-trial .*" -c stage=trial --require-approval never$/u),
    ]);
    expect([status, output]).toEqual([1, expect.stringContaining("npm run trial -- destroy")]);
  });

  it("names the memory cap after a failure, and passes it to the CDK", async () => {
    const { output } = await trial([], { CDK_STATUS: "1" });
    const [, setting = ""] = /MemorySize.*\n +npm run trial -- -c (\w+=\d+)$/mu.exec(output) ?? [];
    const { cdkCalls } = await trial(["-c", setting], { CDK_STATUS: "1" });
    expect(cdkCalls).toEqual([expect.stringContaining("-c stage=trial -c maxMemory=512")]);
  });

  it("stops in an account without GuardDuty", async () => {
    aws.guardDutyError = "SubscriptionRequiredException";
    await expectRefusal([], "cannot use GuardDuty");
  });

  it("creates a domain's identity only if SES lacks it, and waits for its records", async () => {
    const args = ["-c", "domain=suyton.example"];
    expect((await trial(args)).cdkCalls).toEqual([expect.stringMatching(/^deploy suy-ton-trial-mail /u)]);
    aws.identities["suyton.example"] = { verified: false };
    await expectRefusal(args, "one._domainkey.suyton.example CNAME");
  });
});

it.each([
  [["destroy", "suy-ton"], "unexpected arguments"],
  [["-c", "sealMode=configured"], "takes no setting"],
  [["-c", "domain=a b"], "must be a host name"],
  [["-c", "maxMemory=256"], "whole number of megabytes, from 512"],
  [["-c", "maxMemory=1GB"], "whole number of megabytes, from 512"],
])("rejects %j", (args, reason) => expectRefusal(args, reason, 2));

it.each([[[]], [["destroy"]]])("%j refuses a stack that only has the trial's name", async (args) => {
  aws.stacks["suy-ton-trial"] = "CREATE_COMPLETE";
  aws.trialTags = {};
  await expectRefusal(args, "is not a trial");
});

describe("destroying a trial", () => {
  it("leaves a real stack alone", () => expectRefusal(["destroy"], "There is no trial", 0));

  it("gives up on a stack that cannot be deleted", async () => {
    aws.stacks["suy-ton-trial"] = "ROLLBACK_FAILED";
    aws.canDelete = () => Promise.resolve(false);
    expect(await trial(["destroy"])).toMatchObject({
      status: 1,
      output: expect.stringContaining("suy-ton-trial was not deleted"),
    });
  });

  it("stops workflows, and removes locked versions, delete markers and late objects", async () => {
    const access = createAccess("secret");
    const credentials = access.credentialsFor(operator);
    const buckets = {
      dossiers: { name: "files" },
      decisions: { name: "locked", objectLock: true },
    };
    const s3 = await startS3({ folder, clock: Date, access, buckets });
    onTestFinished(s3.close);
    const client = new S3Client({ endpoint: s3.url, region: "ap-southeast-1", credentials });
    const put = (Bucket: string, lock = {}) =>
      client.send(new PutObjectCommand({ Bucket, Key: "k", Body: "x", ...lock }));
    const lock = {
      ObjectLockMode: "GOVERNANCE",
      ObjectLockRetainUntilDate: new Date("2099-01-01"),
    };
    await Promise.all([put("locked", lock), put("locked", lock), put("files")]);
    await client.send(new DeleteObjectCommand({ Bucket: "files", Key: "k" }));
    const countIn = async (Bucket: string) =>
      Object.values(await listAllVersions(client, { Bucket, MaxKeys: 1 })).flat().length;
    const count = async () => (await countIn("files")) + (await countIn("locked"));
    expect(await count()).toBe(4);

    Object.assign(aws.stacks, {
      "suy-ton-trial": "CREATE_COMPLETE",
      "suy-ton-trial-mail": "CREATE_COMPLETE",
    });
    aws.resources = [
      { id: "BucketsDossiers1", type: "AWS::S3::Bucket", physicalId: "files" },
      { id: "BucketsDecisions1", type: "AWS::S3::Bucket", physicalId: "locked" },
      { id: "BucketsAccessLogs1", type: "AWS::S3::Bucket", physicalId: "gone" },
      { id: "Machine", type: "AWS::StepFunctions::StateMachine", physicalId: "machine" },
    ];
    aws.runningExecutions = ["one", "two"];
    let lateObject: Promise<unknown> | undefined;
    aws.canDelete = async () => {
      await (lateObject ??= put("locked", lock));
      return (await count()) + aws.runningExecutions.length === 0;
    };
    const { status, output } = await trial(["destroy"], {
      AWS_ENDPOINT_URL_S3: s3.url,
      AWS_ACCESS_KEY_ID: credentials.accessKeyId,
      AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
    });
    expect(output).toContain("KMS keys after 7 days");
    expect([status, Object.keys(aws.stacks)]).toEqual([0, ["CDKToolkit", "suy-ton"]]);
  });
});
