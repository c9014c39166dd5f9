// @module-tag premerge

import { spawnSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { verifyPdfSignature } from "#functions/adapters/signature/check-signature.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { createTimeAuthorityClient } from "#functions/adapters/signature/time-authority.ts";
import { timeStampRules } from "#schemas/catalogue/documents/time-stamp-rules.ts";
import { aCertificate } from "#test/support/a-certificate.ts";
import {
  opensslResponder,
  fakeTimestampResponder,
  startTimestampServer,
  timestampCertificates,
  type TimestampResponder,
} from "#test/support/a-time-authority.ts";
import { keyPairSigner } from "#test/support/key-pair-signer.ts";
import { flagDecision } from "../pdf/sample-decisions.ts";

const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;
const certificates = timestampCertificates();
const signer = keyPairSigner();
const openssl = hasOpenssl ? opensslResponder(certificates) : undefined;
const fastRetryRules = {
  ...timeStampRules,
  maxAttempts: 2,
  retryDelaySeconds: 0.001,
  timeoutSeconds: 0.5,
};
const signatureInfo = { reason: "Ban hành Quyết định số 05/QĐ-LMHTXVN", name: "Liên minh" };

let pdf: Uint8Array;
const servers: { readonly close: () => Promise<void> }[] = [];
beforeAll(async () => {
  pdf = await drawDecision(flagDecision());
});
afterAll(async () => {
  for (const server of servers) await server.close();
  openssl?.remove();
});

const startAuthority = async (respond: TimestampResponder, roots = [certificates.root.der]) => {
  const timeServer = await startTimestampServer(respond);
  servers.push(timeServer);
  return {
    ...timeServer,
    stamp: createTimeAuthorityClient({ url: timeServer.url, roots, rules: fastRetryRules }),
  };
};
const now = () => new Date().toISOString();

describe.each<[string, TimestampResponder]>([
  ["the in-process test authority", fakeTimestampResponder(certificates)],
  ...(openssl ? [["openssl ts", openssl.respond] satisfies [string, TimestampResponder]] : []),
])("a signature timestamped by %s", (_who, respond) => {
  it("meets PAdES baseline T, reports time and authority, and covers the whole file", async () => {
    const { stamp } = await startAuthority(respond);
    const at = now();
    const signed = await signPdf({ pdf, signer, time: stamp, at, ...signatureInfo });
    const found = await verifyPdfSignature(signed);
    expect([found.valid, found.coversWholeFile]).toEqual([true, true]);
    expect(found.stamp).toMatchObject({
      valid: true,
      authority: "Dịch vụ cấp dấu thời gian (thử)",
    });
    expect(Math.abs(found.stamp!.at.getTime() - Date.parse(at))).toBeLessThan(60_000);
    expect(found.reason).toBe(signatureInfo.reason);
  });

  it("is invalid when a byte of the signature, timestamp or padding changes", async () => {
    const { stamp } = await startAuthority(respond);
    const signed = await signPdf({ pdf, signer, time: stamp, at: now(), ...signatureInfo });
    const text = Buffer.from(signed).toString("latin1");
    const start = text.indexOf("/Contents <", pdf.length) + "/Contents <".length;
    const end = text.indexOf(">", start);
    const stampAt = text.indexOf("0b2a864886f70d010910020e".replace("0b2a", "060b2a"), start);
    expect(stampAt).toBeGreaterThan(start);
    for (const at of [start + 400, stampAt + 4, end - 2]) {
      const changed = Buffer.from(signed);
      changed[at] = changed[at] === 0x31 ? 0x32 : 0x31;
      expect((await verifyPdfSignature(changed)).valid).toBe(false);
    }
    const inside = Buffer.from(signed);
    const hit = stampAt + 900;
    inside[hit] = inside[hit] === 0x31 ? 0x32 : 0x31;
    const { valid, stamp: found } = await verifyPdfSignature(inside);
    expect(valid && found?.valid).toBe(false);
  });
});

describe("timestamp validation", () => {
  const untrusted = timestampCertificates();
  const general = aCertificate({ name: "Không phải cơ quan thời gian", by: certificates.root });
  it.each<[string, TimestampResponder, string]>([
    [
      "for another message imprint",
      fakeTimestampResponder(certificates, { imprint: new Uint8Array(32) }),
      "its imprint does not match the request",
    ],
    [
      "with the wrong nonce",
      fakeTimestampResponder(certificates, { nonce: new Uint8Array([0x41, 2, 3]) }),
      "its nonce does not match the request",
    ],
    [
      "with excessive clock skew",
      fakeTimestampResponder(certificates, { at: new Date(Date.now() - 3_600_000) }),
      "its time is too far from ours",
    ],
    ["from an untrusted authority", fakeTimestampResponder(untrusted), "is not trusted"],
    [
      "signed by a certificate not meant for timestamping",
      fakeTimestampResponder({ ...certificates, own: general }),
      "its signature is invalid",
    ],
    ["with a rejection status", fakeTimestampResponder(certificates, { refuses: true }), "refused"],
    ["that is not a timestamp", () => Buffer.from("<html>busy</html>"), ""],
    ["of 100 kilobytes", () => Buffer.alloc(100_000), "too large"],
  ])("rejects a response %s", async (_what, respond, expectedCause) => {
    const { stamp, requestCount } = await startAuthority(respond);
    const failure: unknown = await stamp(new Uint8Array(256), new Date()).catch((error: unknown) => error);
    expect(failure).toMatchObject({ name: "Unavailable" });
    expect(String((failure as Error).cause)).toContain(expectedCause);
    expect(requestCount()).toBe(fastRetryRules.maxAttempts);
  });
});

describe("an unresponsive timestamp authority", () => {
  const startSilentAuthority = () => startAuthority(() => new Promise<Uint8Array>(() => undefined));

  it("is retried, then the decision is signed without a timestamp and the reason notes it", async () => {
    const { stamp, requestCount } = await startSilentAuthority();
    const signed = await signPdf({ pdf, signer, time: stamp, at: now(), ...signatureInfo });
    const { valid, coversWholeFile, ...found } = await verifyPdfSignature(signed);
    expect([valid, coversWholeFile, requestCount()]).toEqual([true, true, fastRetryRules.maxAttempts]);
    expect(found.stamp).toBeUndefined();
    expect(found.reason).toBe(
      `${signatureInfo.reason}; không có dấu thời gian vì cơ quan cấp dấu thời gian không trả lời`,
    );
  });

  it("makes signing fail under the wait policy, so that the workflow step retries", async () => {
    const { stamp } = await startSilentAuthority();
    const request = { pdf, signer, time: stamp, at: now(), ...signatureInfo };
    await expect(signPdf({ ...request, whenSilent: "wait" })).rejects.toMatchObject({
      name: "Unavailable",
    });
  });

  it("still yields a timestamp if it responds to the retry", async () => {
    let calls = 0;
    const { stamp } = await startAuthority((query) => {
      calls += 1;
      if (calls === 1) throw new Error("busy");
      return fakeTimestampResponder(certificates)(query);
    });
    const signed = await signPdf({ pdf, signer, time: stamp, at: now(), ...signatureInfo });
    expect((await verifyPdfSignature(signed)).stamp?.valid).toBe(true);
  });
});
