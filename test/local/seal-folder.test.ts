// @module-tag premerge

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { verifyPdfSignature } from "#functions/adapters/signature/check-signature.ts";
import { kmsDecisionSigner } from "#functions/adapters/signature/kms-decision-signer.ts";
import { createSignatureReader } from "#functions/adapters/signature/read-signature.ts";
import { s3SealFilesLoader } from "#functions/adapters/signature/s3-seal.ts";
import { manifest } from "#functions/manifest.ts";
import { startHost, type Host } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { createEnvBuilder } from "#infra/local/host/settings.ts";
import { flagDecision } from "#test/functions/adapters/pdf/sample-decisions.ts";
import { aCertificateChain } from "#test/support/a-certificate-chain.ts";
import { certificatesToPem, privateKeyToPem } from "#test/support/a-certificate.ts";
import { aSealPicture, aSignaturePicture } from "#test/support/a-picture.ts";
import { fakeTimestampResponder, startTimestampServer, timestampCertificates } from "#test/support/a-time-authority.ts";

const { root, middle, own } = aCertificateChain();
const time = timestampCertificates();
const functions = { IssueDecision: manifest.IssueDecision, VerifyRecord: manifest.VerifyRecord };
const folder = mkdtempSync(join(tmpdir(), "suy-ton-seal-"));
const seal = mkdtempSync(join(tmpdir(), "seal-"));
const put = (name: string, content: string | Uint8Array) => {
  writeFileSync(join(seal, name), content);
};
const start = (env: Record<string, string>) => startHost({ dataDir: folder, port: 0, functions, env });

describe("a host with an organisation's own seal", () => {
  let host: Host;
  let authority: Awaited<ReturnType<typeof startTimestampServer>>;
  const before = { ...process.env };
  beforeAll(async () => {
    authority = await startTimestampServer(fakeTimestampResponder(time));
    put("certificate.pem", certificatesToPem(own.der, middle.der, root.der));
    put("key.pem", privateKeyToPem(own.privateKey));
    put("seal.png", aSealPicture());
    put("signature.png", aSignaturePicture());
    put("time-roots.pem", certificatesToPem(time.root.der));
    host = await start({ SEAL_DIR: seal, TSA_URL: authority.url });
    const { access, endpoints } = host;
    const parts = { functions, access, endpoints, publicUrl: host.url };
    const machines = { nomination: "x", session: "x", decision: "x" };
    const settings = { SEAL_MODE: "configured", TSA_URL: authority.url } as const;
    Object.assign(
      process.env,
      createEnvBuilder({
        ...parts,
        machines,
        seal: settings,
        helpLine: "024 1234 5678",
        demoPeople: "",
      })("IssueDecision"),
    );
  });
  afterAll(async () => {
    process.env = before;
    await host.close();
    await authority.close();
    for (const path of [folder, seal]) rmSync(path, { recursive: true });
  });

  it("verifies the configured seal on request", async () => {
    expect(await host.invoke("VerifyRecord", { asked: "seal" })).toMatchObject({
      outcome: "fits",
      checks: [{ checked: "Seal, signing key and certificates, as configured." }],
    });
  });

  it("signs with the configured key, chain and timestamp, using only IssueDecision's grants", async () => {
    const files = s3SealFilesLoader(localConfig.buckets.decisions);
    const sign = kmsDecisionSigner(localConfig.keys.decisions, {
      seal: files,
      time: { url: authority.url, roots: files },
    });
    const stamps = { seal: readFileSync(join(seal, "seal.png")) };
    const bytes = await drawDecision(flagDecision({ mode: "configured" }), stamps);
    const at = new Date().toISOString();
    const signed = await sign({ bytes, at, reason: "Ban hành" });
    const { certificates, valid, coversWholeFile } = await verifyPdfSignature(signed);
    expect([valid, coversWholeFile]).toEqual([true, true]);
    expect(certificates.map(({ raw }) => raw.toString("base64"))).toEqual(
      [own, middle].map(({ der }) => Buffer.from(der).toString("base64")),
    );
    expect(await createSignatureReader(files)(signed)).toMatchObject({
      certificate: { name: own.name, sample: false, problems: [] },
      stamp: { authority: "Dịch vụ cấp dấu thời gian (thử)", problems: [] },
    });
    const stranger = () => files().then((all) => ({ ...all, certificate: all.timeRoots }));
    expect((await createSignatureReader(stranger)(signed)).certificate?.problems).toHaveLength(1);
  });
});

describe("a host with an unusable seal", () => {
  it.each<[string, Record<string, string>, string]>([
    ["is in a missing folder", { SEAL_DIR: "/nowhere/seal" }, "there is no such folder"],
    ["has an invalid timestamp authority URL", { TSA_URL: "soon" }, "it must be the URL of a timestamp authority"],
  ])("does not start when it %s", async (_what, env, line) => {
    const dataDir = mkdtempSync(join(tmpdir(), "suy-ton-unsealed-"));
    const starting = startHost({ dataDir, port: 0, functions, env });
    await expect(starting).rejects.toMatchObject({
      name: "StartFailure",
      message: expect.stringContaining(line) as unknown,
    });
    rmSync(dataDir, { recursive: true });
  });

  it("does not start with another key's certificate, and lists the problems", async () => {
    const dataDir = mkdtempSync(join(tmpdir(), "suy-ton-unsealed-"));
    const other = mkdtempSync(join(tmpdir(), "seal-"));
    writeFileSync(join(other, "certificate.pem"), certificatesToPem(own.der, middle.der, root.der));
    writeFileSync(join(other, "key.pem"), privateKeyToPem(aCertificateChain().own.privateKey));
    const starting = startHost({ dataDir, port: 0, functions, env: { SEAL_DIR: other } });
    await expect(starting).rejects.toMatchObject({
      name: "StartFailure",
      message: `the seal of ${other} cannot be used: the first certificate in certificate.pem does not match the signing key; seal.png is missing or not readable`,
    });
    for (const path of [dataDir, other]) rmSync(path, { recursive: true });
  });
});
