// @module-tag premerge

import { createHash } from "node:crypto";
import { PutObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { parse } from "node-html-parser";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { verifyPdfSignature } from "#functions/adapters/signature/check-signature.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { createInMemorySigner } from "#test/functions/adapters/pdf/in-memory-signer.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

const sha256 = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");

let season: Awaited<ReturnType<typeof startDecidedSeason>>;
let issued: Uint8Array;
let systemKey: string | undefined;

const loadDecision = async () => (await season.deps.decisions.find(season.decisionId))!;

beforeAll(async () => {
  season = await startDecidedSeason();
  issued = await season.deps.archive.read((await loadDecision()).file!);
  systemKey = (await verifyPdfSignature(issued)).signer?.publicKey;
});
afterEach(() => season.restore());
afterAll(async () => {
  await season.close();
  await season.remove();
});

/**
 * Returns the verification page's verdict on a file, queried by digest as the browser script and
 * the upload form do.
 */
const pageVerdict = async (bytes: Uint8Array) => {
  const query = new URLSearchParams({ file: sha256(bytes) });
  if (bytes.length > issued.length) query.set("start", sha256(bytes.subarray(0, issued.length)));
  const params = { number: "1", year: "2022" };
  const headers = { "sec-fetch-site": "same-origin" };
  const request = aPageRequest({ path: "/verify/1/2022", params, query, headers });
  const { body } = await verifyDecision(season.deps, request);
  return parse(String(body)).querySelector("main .notice h2")?.textContent;
};

/** Returns whether the signature alone shows that the system signed the whole file. */
const hasSystemSignature = async (bytes: Uint8Array) => {
  const { valid, coversWholeFile, signer } = await verifyPdfSignature(bytes);
  return valid && coversWholeFile && signer?.publicKey === systemKey;
};

/** Replaces the archived file with `bytes` and returns the differences that the audit reports. */
const auditWithFile = async (bytes: Uint8Array) => {
  const { key } = (await loadDecision()).file!;
  const { VersionId: versionId } = await new S3Client({}).send(
    new PutObjectCommand({ Bucket: localConfig.buckets.decisions, Key: key, Body: bytes }),
  );
  await season.tamper("work", keys.decision(season.decisionId), (item) => ({
    ...item,
    file: { ...(item["file"] as object), versionId, sha256: sha256(bytes), size: bytes.length },
  }));
  return season.findDifferences();
};

const oneByteChanged = () => {
  const bytes = Uint8Array.from(issued);
  bytes[2000]! ^= 1;
  return Promise.resolve(bytes);
};
const withAppendedUpdate = () => {
  const update = "\n5 0 obj\n<< /Type /Page >>\nendobj\nxref\n0 0\ntrailer\n<<>>\n%%EOF\n";
  return Promise.resolve(new Uint8Array(Buffer.concat([issued, Buffer.from(update)])));
};
/** Renders a decision with other awardees but the same number, date, signer and QR code. */
const forgedWithSameQrCode = async () => {
  const genuine = await loadDecision();
  const forged = {
    ...genuine,
    awardees: genuine.awardees.map((awardee) => ({
      ...awardee,
      nominee: { ...awardee.nominee, name: "HTX Giả Mạo" },
    })),
  };
  const composition = { signer: genuine.approval!, day: genuine.date!, mode: "mock" } as const;
  return drawDecision(await composeDecision(season.deps, forged, composition));
};
const signedWithAnotherKey = async () => {
  const { approval } = await loadDecision();
  return signPdf({
    pdf: await forgedWithSameQrCode(),
    signer: createInMemorySigner(),
    at: approval!.at,
    name: "Kẻ khác",
    reason: `Ban hành Quyết định số 01/QĐ-LMHTXVN, đã được phê duyệt lúc ${approval!.at}`,
  });
};

describe("a forged decision is rejected by the verification page, the signature check and the audit", () => {
  it.each([
    ["one byte changed", oneByteChanged, "the signature does not match the signed bytes"],
    ["an update after the signature", withAppendedUpdate, "the signature does not cover the whole file"],
    ["the QR code on another document", forgedWithSameQrCode, "the signature does not match the signed bytes"],
    [
      "the QR code on another document signed with another key",
      signedWithAnotherKey,
      "the file was not signed with the system's key",
    ],
  ])("%s", async (_what, forge, difference) => {
    const bytes = await forge();
    expect(await pageVerdict(bytes)).toMatch(/^(Không phải tệp đã ban hành|Tệp này khác tệp của quyết định)/u);
    expect(await hasSystemSignature(bytes)).toBe(false);
    expect(await auditWithFile(bytes)).toContain(difference);
  });

  it("while the issued file passes all three", async () => {
    expect(await pageVerdict(issued)).toBe("Đúng là tệp đã ban hành");
    expect(await hasSystemSignature(issued)).toBe(true);
    expect(await season.findDifferences()).toEqual([]);
  });
});
