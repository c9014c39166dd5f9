// @module-tag long

import { execFile, spawnSync } from "node:child_process";
import { createPublicKey } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { verifyPdfSignature } from "#functions/adapters/signature/check-signature.ts";
import { startHost } from "#infra/local/host/host.ts";
import { createBrowser } from "#infra/scenarios/demo/browser.ts";
import { waitForAnnouncedDecision } from "#infra/scenarios/demo/collect-output.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { demoStartMs } from "#infra/scenarios/demo/start-demo.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { createSubmittedNomination } from "#test/journeys/support/create-nomination.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { aCertificateChain } from "#test/support/a-certificate-chain.ts";
import { aCertificate, certificatesToPem } from "#test/support/a-certificate.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { type AccountState, aReadyAccount, startFakeAccount } from "./fake-account.ts";

const run = promisify(execFile);
const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;
const name = "Liên minh Hợp tác xã Mẫu";

async function runCsr(cwd: string, aws: AccountState, args: readonly string[]) {
  using account = await startFakeAccount(() => aws);
  const script = join(import.meta.dirname, "../../infra/cli/csr.ts");
  return await run(process.execPath, [script, ...args], { cwd, env: { ...minimalEnv, HOME: cwd, ...account.env } });
}

/** Plays the certificate authority, and fills `folder` with the seal files. */
async function certify(folder: string): Promise<void> {
  const { root, middle } = aCertificateChain();
  const openssl = (args: string) => run("openssl", args.split(" "), { cwd: folder });
  const checked = await openssl("req -verify -noout -subject -nameopt utf8 -in out/certificate-request.pem");
  expect(checked.stdout + checked.stderr).toMatch(/verify OK/u);
  expect(checked.stdout).toContain(`CN=${name}`);
  const publicKey = createPublicKey((await openssl("req -noout -pubkey -in out/certificate-request.pem")).stdout);
  // The private key stays in KMS. The one given here is not used.
  const own = aCertificate({ name, by: middle, key: { publicKey, privateKey: middle.privateKey } });
  writeFileSync(join(folder, "certificate.pem"), certificatesToPem(own.der, middle.der, root.der));
  writeFileSync(join(folder, "seal.png"), aSealPicture());
}

it.skipIf(!hasOpenssl)("writes a request that OpenSSL accepts, and whose certificate signs a decision", async () => {
  await using seal = await createTempFolder();
  await using data = await createTempFolder();
  const before = await startHost({ dataDir: data.path, port: 0, clockStart: demoStartMs, env: {} });
  const resources = [{ id: "FunctionsIssueDecisionFunction0123ABCD", physicalId: "IssueDecision", type: "" }];
  const aws = { ...aReadyAccount(), stacks: { "suy-ton": "CREATE_COMPLETE" }, resources, invokeUrl: before.url };
  try {
    await runCsr(seal.path, aws, [name]);
  } finally {
    await before.close();
  }
  await certify(seal.path);

  await using host = await startSeasonHost({ dataDir: data.path, env: { SEAL_DIR: seal.path } });
  const person = "Siu Ký";
  await createSubmittedNomination(host, { person });
  await reviewByMail(host.url, demoUsers.reviewerIn["Gia Lai"], person, { answer: "approve" });
  await reviewByMail(host.url, demoUsers.desk, person, { answer: "approve", score: "90" });
  await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await signByMail(host.url, demoUsers.chairman, "");
  await waitForAnnouncedDecision(host.url, demoUsers.chairman);
  const { valid, certificates } = await verifyPdfSignature(
    await createBrowser(host.url).download("/verify/1/2022/decision.pdf"),
  );
  expect([valid, certificates[0]?.subject]).toEqual([true, expect.stringContaining(`CN=${name}`)]);
});

it.each([
  [[], 2, "usage:"],
  [["x".repeat(65)], 2, "at most 64 characters"],
  [[name], 1, "suy-ton is not deployed"],
])("refuses %j", async (args, code, text) => {
  await using folder = await createTempFolder();
  await expect(runCsr(folder.path, aReadyAccount(), args)).rejects.toMatchObject({
    code,
    stderr: expect.stringContaining(text),
  });
});
