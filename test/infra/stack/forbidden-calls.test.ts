import { S3Client, GetObjectCommand } from "@aws-sdk/client-s3";
import { createPresignedPost } from "@aws-sdk/s3-presigned-post";
import { getSignedUrl } from "@aws-sdk/s3-request-presigner";
import { expect, it } from "vitest";
import { createAccessCheck } from "#test/rehearsal/iam/access-check.ts";
import { readAccount } from "#test/rehearsal/iam/account.ts";
import { checkForbiddenCalls } from "#test/rehearsal/iam/forbidden-calls.ts";
import { findPresignedRequests } from "#test/rehearsal/iam/requests-to-calls.ts";
import { synthesiseStacks } from "./synthesise-stacks.ts";

const account = readAccount(synthesiseStacks().files["suy-ton.template.json"] ?? "");

it("denies every forbidden call, according to an independent evaluator", async () => {
  expect((await checkForbiddenCalls(account)).problems).toEqual([]);
});

it("reports a recorded request that the policies refuse, and one that it cannot map", async () => {
  const check = createAccessCheck({
    ...account,
    functions: new Map([...account.functions].filter(([name]) => name === "IssueDecision")),
  });
  const put = (path: string, headers: Record<string, string>) => {
    check.record("IssueDecision", { DECISION_BUCKET: "local" }, { service: "s3", method: "PUT", path, headers });
  };
  put("/local/decisions/1.pdf", { "if-none-match": "*", "x-amz-object-lock-mode": "GOVERNANCE" });
  put("/local/numbers/1.json", {});
  put("/local/decisions/1.pdf?tagging", {});
  expect((await check.evaluate()).problems).toEqual([
    expect.stringContaining("no mapping to IAM actions"),
    expect.stringMatching(/ExplicitlyDenied.*s3:PutObject on .*\/numbers\/1\.json/u),
  ]);
});

it("finds the presigned download and upload in a function's response", async () => {
  const client = new S3Client({
    region: "ap-southeast-1",
    forcePathStyle: true,
    credentials: { accessKeyId: "sample", secretAccessKey: "sample" },
  });
  const object = { Bucket: "files", Key: "dossiers/one", VersionId: "2" };
  const location = await getSignedUrl(client, new GetObjectCommand(object));
  const { fields } = await createPresignedPost(client, {
    Bucket: "files",
    Key: "incoming/${filename}",
  });
  const response = { headers: { location }, body: `<input value="${fields["Policy"]}">` };
  expect(findPresignedRequests(JSON.stringify(response))).toMatchObject([
    {
      method: "GET",
      path: expect.stringMatching(/^\/files\/dossiers\/one\?.*versionId=2/u) as string,
    },
    { method: "POST", path: "/files/incoming/" },
  ]);
});
