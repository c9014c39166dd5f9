// @module-tag premerge

import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import { syncBuiltinESMExports } from "node:module";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import timers from "node:timers/promises";
import { PutObjectCommand } from "@aws-sdk/client-s3";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import * as z from "zod";
import { callAws } from "#functions/adapters/aws-errors.ts";
import { openBallotTable, queryBoxItems } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { createBatchReader } from "#functions/adapters/dynamodb/batch-reader.ts";
import { createTableClient } from "#functions/adapters/dynamodb/table-client.ts";
import { createS3Client } from "#functions/adapters/s3/s3-client.ts";
import { s3DecisionArchive } from "#functions/adapters/s3/s3-decision-archive.ts";
import { sesSender } from "#functions/adapters/ses/ses-sender.ts";
import { sfnWorkflowClient } from "#functions/adapters/sfn/sfn-executions.ts";
import { kmsSigner } from "#functions/adapters/signature/kms-signer.ts";
import { notRegisteredMail } from "#functions/auth/sign-in/sign-in.mails.ts";
import { Unavailable } from "#functions/platform/pure/errors.ts";

/** Points the SDK at a loopback service, and returns the bodies of the requests that it gets. */
const serve = async (respond: (response: ServerResponse, body: string, count: number) => void) => {
  const requests: string[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      respond(response, body, requests.push(body));
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  vi.stubEnv("AWS_ENDPOINT_URL", `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  vi.stubEnv("AWS_REGION", "ap-southeast-1");
  vi.stubEnv("AWS_ACCESS_KEY_ID", "test");
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", "test");
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  // The SDK pauses before a retry for a random share of a growing limit.
  const random = vi.spyOn(Math, "random").mockReturnValue(0);
  onTestFinished(() => {
    random.mockRestore();
    vi.unstubAllEnvs();
    server.close();
    server.closeAllConnections();
  });
  return requests;
};

it("finds stopped workflows on every page of the list", async () => {
  await serve((response, body) => {
    const page = Number((JSON.parse(body) as { nextToken?: string }).nextToken ?? 1);
    const next = page < 8 && { nextToken: String(page + 1) };
    response.end(JSON.stringify({ executions: [{ name: `n-${page}` }], ...next }));
  });
  const arn = () => "machine";
  const hasFailed = await sfnWorkflowClient({
    nomination: arn,
    session: arn,
    decision: arn,
  }).loadFailureCheck("nomination");
  expect(["n-1", "n-8", "n-9"].map((id) => hasFailed({ id }))).toEqual([true, true, false]);
});

it.each([
  ["suy-ton", "lan@coop.example", "/v2/email/"],
  ["suy-ton-trial", "lan@coop.example", "/mailbox/mail/"],
  ["suy-ton-trial", "bounce@simulator.amazonses.com", "/v2/email/"],
])("with a mail bucket, %s sends an email for %s to %s", async (stack, address, path) => {
  const paths: unknown[] = [];
  await serve((response) => {
    paths.push(response.req.url);
    response.end();
  });
  vi.stubEnv("TRIAL_MAIL_BUCKET", "mailbox");
  vi.stubEnv("INSTALLATION_ID", `1/ap-southeast-1/${stack}`);
  const url = "https://suyton.example";
  const send = sesSender({
    from: "A <a@suyton.example>",
    helpLine: "024 0000 0000",
    privacyUrl: url,
  });
  expect(await send({ mail: notRegisteredMail("m", address, url), alliance: undefined })).toBe("accepted");
  expect(paths).toEqual([expect.stringContaining(path)]);
});

it("waits longer for a code than the four seconds of another email", async () => {
  const requests = await serve((response) => {
    setTimeout(() => response.end(), 4_500);
  });
  const url = "https://suyton.example";
  const send = sesSender({ from: "A <a@suyton.example>", helpLine: "024 0000 0000", privacyUrl: url });
  expect(await send({ mail: notRegisteredMail("m", "lan@coop.example", url), alliance: undefined })).toBe("accepted");
  expect(requests).toHaveLength(1);
});

describe("an S3 error", () => {
  const put = () => callAws(createS3Client().send(new PutObjectCommand({ Bucket: "b-1", Key: "k", Body: "x" })));
  const refuse = (response: ServerResponse, status: number, code: string) =>
    response.writeHead(status).end(`<Error><Code>${code}</Code><Message>No</Message></Error>`);

  it.each([
    [409, "ConditionalRequestConflict"],
    [409, "OperationAborted"],
    [500, "InternalError"],
    [400, "RequestTimeout"],
    [403, "RequestTimeTooSkewed"],
  ])("%i %s is retried, and then left to the state machine", async (status, code) => {
    const requests = await serve((response, _body, count) => {
      if (count === 2) response.end();
      else refuse(response, status, code);
    });
    await put();
    await expect(put()).rejects.toBeInstanceOf(Unavailable);
    expect(requests).toHaveLength(5);
  });

  it.each([
    [400, "RequestTimeout"],
    [403, "RequestTimeTooSkewed"],
  ])("%i %s stays temporary when a retried step looks up its signed file", async (status, code) => {
    await serve((response, _body, count) => {
      if (count === 1) refuse(response, 412, "PreconditionFailed");
      else refuse(response, status, code);
    });
    await expect(
      s3DecisionArchive("b-1").saveIfAbsent("a.pdf", new Uint8Array(1), "2032-01-01T00:00:00Z"),
    ).rejects.toBeInstanceOf(Unavailable);
  });

  it("that is permanent is not retried", async () => {
    const requests = await serve((response) => refuse(response, 403, "AccessDenied"));
    await expect(put()).rejects.toMatchObject({ name: "AccessDenied" });
    expect(requests).toHaveLength(1);
  });
});

it.each(["DependencyTimeoutException", "KeyUnavailableException", "KMSInternalException"])(
  "signing retries KMS's %s, and then leaves it to the state machine",
  async (type) => {
    const requests = await serve((response) => response.writeHead(500).end(JSON.stringify({ __type: type })));
    await expect(kmsSigner("key").sign(new Uint8Array(32))).rejects.toBeInstanceOf(Unavailable);
    expect(requests).toHaveLength(3);
  },
);

describe("a table read", () => {
  const readAll = (count: number, timeoutMs?: number) => {
    const read = createBatchReader(createTableClient(timeoutMs), "work");
    return Promise.all(Array.from({ length: count }, (_, n) => read({ PK: `${n}`, SK: "row" })));
  };
  const processOnly = (count: number) => (response: ServerResponse, body: string) => {
    const { Keys } = (JSON.parse(body) as { RequestItems: { work: { Keys: object[] } } }).RequestItems.work;
    const rest = Keys.slice(count);
    const UnprocessedKeys = rest.length > 0 ? { work: { Keys: rest } } : {};
    response.end(JSON.stringify({ Responses: { work: Keys.slice(0, count) }, UnprocessedKeys }));
  };

  it("fails as unavailable when the service never answers", async () => {
    await serve(() => undefined);
    await expect(readAll(1, 50)).rejects.toBeInstanceOf(Unavailable);
  });

  it("of a ballot box fails as unavailable when it is throttled, so that a workflow retries it", async () => {
    await serve((response) => {
      response.writeHead(400).end(JSON.stringify({ __type: "ProvisionedThroughputExceededException" }));
    });
    const reading = queryBoxItems(openBallotTable("ballots"), z.unknown(), "BOX#s-1#1", "BALLOT#");
    await expect(reading).rejects.toBeInstanceOf(Unavailable);
  });

  it("asks again for unprocessed keys after growing pauses", async () => {
    await serve(processOnly(1));
    const sleep = vi.spyOn(timers, "setTimeout");
    syncBuiltinESMExports();
    onTestFinished(() => {
      sleep.mockRestore();
      syncBuiltinESMExports();
    });
    expect((await readAll(5)).map((item) => item?.["PK"])).toEqual(["0", "1", "2", "3", "4"]);
    const pauses = sleep.mock.calls.map(([milliseconds = 0]) => milliseconds);
    expect(pauses).toHaveLength(4);
    for (const [index, pause] of pauses.entries()) expect(pause).toBeGreaterThan(pauses[index - 1] ?? 0);
  });

  it("fails as unavailable when no key is ever processed", async () => {
    await serve(processOnly(0));
    await expect(readAll(2)).rejects.toBeInstanceOf(Unavailable);
  });
});

it("every SDK client has timeouts", () => {
  const root = join(import.meta.dirname, "../../..");
  const clients = globSync("{functions,infra}/**/*.ts", { cwd: root }).flatMap((file) =>
    [...readFileSync(join(root, file), "utf8").matchAll(/new \w+Client\([^;]*/gu)].map(([code]) => `${file}: ${code}`),
  );
  expect(clients.length).toBeGreaterThan(5);
  expect(clients.filter((code) => !/clientOptions\(|requestTimeout.*socketTimeout/su.test(code))).toEqual([]);
});
