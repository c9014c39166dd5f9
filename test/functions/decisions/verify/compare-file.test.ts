// @module-tag premerge

import { createHash } from "node:crypto";
import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { compareUploadedFile } from "#functions/decisions/verify/compare-file.handler.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { assetPaths } from "#functions/platform/assets/paths.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { maxFormUploadBytes, parseUploadedFile } from "#functions/platform/request.ts";
import type { Decision } from "#schemas/decision.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let first: Decision;
let second: Decision;
let bytes: Buffer;
const createIssuedDecision = async () => {
  const { id } = await deps.createApproved(1);
  await issueDecision(deps, { decisionId: id });
  return deps.getDecision(id);
};
beforeAll(async () => {
  deps = await decisionFixture();
  first = await createIssuedDecision();
  second = await createIssuedDecision();
  bytes = Buffer.from(deps.kept.get(first.file!.key)!.bytes);
});
afterAll(() => deps.close());

/** Builds a multipart request event as API Gateway's HTTP API delivers it. */
const buildMultipartEvent = async (file: Uint8Array | undefined) => {
  const form = new FormData();
  if (file) form.set("file", new File([new Uint8Array(file)], "quyết định.pdf"));
  const response = new Response(form);
  return {
    headers: { "content-type": response.headers.get("content-type")! },
    body: Buffer.from(await response.arrayBuffer()).toString("base64"),
    isBase64Encoded: true,
  };
};
const sameOriginHeaders = { "sec-fetch-site": "same-origin" };
const upload = async (
  file: Uint8Array | undefined,
  params: Record<string, string>,
  headers: Readonly<Record<string, string>> = sameOriginHeaders,
) => {
  const event = await buildMultipartEvent(file);
  const request = aPageRequest({ params, headers, path: "/verify", method: "POST" });
  return compareUploadedFile(deps, { ...request, readUpload: () => parseUploadedFile(event) });
};
const get = (url: string, headers: Readonly<Record<string, string>>) => {
  const [path = "", query = ""] = url.split("?");
  const [, , number, year] = path.split("/");
  const params: Record<string, string> = number === undefined ? {} : { number, year: year ?? "" };
  return verifyDecision(deps, aPageRequest({ path: url, params, query: new URLSearchParams(query), headers }));
};
const getHtml = async (url: string, headers: Readonly<Record<string, string>>) =>
  String((await get(url, headers)).body);
const extractNotice = ({ body }: Pick<Reply, "body">) => {
  const notice = parse(String(body)).querySelector("main .notice");
  return `${notice?.getAttribute("role") ?? ""}: ${notice?.querySelector("h2")?.textContent ?? ""}`;
};
const getNotice = async (
  url: string,
  headers: Readonly<Record<string, string>> = sameOriginHeaders,
): Promise<string> => {
  const reply = await get(url, headers);
  return reply.status === 303 ? getNotice(reply.headers!["location"]!, headers) : extractNotice(reply);
};
/**
 * Uploads a file without JavaScript and returns the resulting notice. `params` defaults to the
 * first decision; pass `{}` to search all decisions.
 */
const uploadAndGetNotice = async (file: Uint8Array, params: Record<string, string> = firstDecisionParams()) => {
  const reply = await upload(file, params);
  return reply.status === 303 ? getNotice(reply.headers!["location"]!) : extractNotice(reply);
};
const firstDecisionParams = () => ({ number: String(first.number), year: "2022" });

describe("comparing a visitor's file with the issued decision", () => {
  it("matches the issued file byte for byte", async () => {
    expect(await uploadAndGetNotice(bytes)).toBe("status: Đúng là tệp đã ban hành");
    expect(await uploadAndGetNotice(bytes, {})).toBe("status: Đúng là tệp đã ban hành");
  });

  it("rejects a file with a changed byte, a copied QR code or a truncated end", async () => {
    const changed = Buffer.from(bytes);
    changed[changed.length - 10]! ^= 1;
    const forged = Buffer.from("%PDF-1.7 giấy khác mang cùng mã QR");
    for (const file of [changed, bytes.subarray(0, -1)]) {
      expect(await uploadAndGetNotice(file)).toBe("alert: Không phải tệp đã ban hành");
      expect(await uploadAndGetNotice(file, {})).toBe("alert: Không phải tệp đã ban hành");
    }
    expect(await uploadAndGetNotice(forged)).toBe("status: Tệp này khác tệp của quyết định");
    expect(await uploadAndGetNotice(forged, {})).toBe("status: Hệ thống chưa nhận ra tệp này");
  });

  it("rejects a file with content appended after the signature, and reports that", async () => {
    const shadow = Buffer.concat([bytes, Buffer.from("\n5 0 obj <<>> endobj\n%%EOF\n")]);
    expect(await uploadAndGetNotice(shadow)).toContain("alert: Không phải tệp đã ban hành: có nội dung thêm vào");
  });

  it("recognises the file of another decision", async () => {
    const other = deps.kept.get(second.file!.key)!.bytes;
    expect(await uploadAndGetNotice(other)).toBe("status: Tệp này là một quyết định khác");
  });

  it.each([
    ["the issued one", () => bytes, "status: Đúng là tệp đã ban hành"],
    ["one cut short", () => bytes.subarray(0, -1), "alert: Không phải tệp đã ban hành"],
    [
      "one with an addition",
      () => Buffer.concat([bytes, Buffer.from("\n%%EOF\n")]),
      "alert: Không phải tệp đã ban hành: có nội dung thêm vào sau chữ ký",
    ],
  ])("reports on %s to a browser without Sec-Fetch-Site too", async (_, file, notice) => {
    const reply = await upload(file(), firstDecisionParams(), {});
    expect([reply.status, extractNotice(reply)]).toEqual([200, notice]);
  });

  it("finds the decision without a number for a browser without Sec-Fetch-Site, and links to it", async () => {
    const reply = await upload(bytes, {}, {});
    expect(extractNotice(reply)).toBe("status: Đúng là tệp đã ban hành");
    expect(String(reply.body)).toContain(`/verify/${first.number}/2022/decision.pdf`);
    const unknown = await upload(Buffer.from("%PDF-1.7 khác"), {}, {});
    expect(extractNotice(unknown)).toBe("status: Hệ thống chưa nhận ra tệp này");
    await expect(upload(bytes, { number: "99", year: "2022" }, {})).rejects.toThrow("decision");
  });

  it("falls back to a plain form upload when the script's digest is not trusted", async () => {
    const sha256 = createHash("sha256").update(bytes).digest("hex");
    const scripts = async (headers: Record<string, string>) =>
      (await getHtml(`/verify/${first.number}/2022?file=${sha256}`, headers)).includes(assetPaths.compare);
    expect([await scripts(sameOriginHeaders), await scripts({})]).toEqual([true, false]);
  });

  it("returns a client error for a missing, oversized or malformed upload", async () => {
    expect((await upload(undefined, firstDecisionParams())).status).toBe(422);
    const large = await upload(Buffer.alloc(maxFormUploadBytes + 1), firstDecisionParams());
    expect([large.status, String(large.body)]).toEqual([413, expect.stringContaining("lớn hơn 4 MB")]);
    const malformed = { ...(await buildMultipartEvent(bytes)), body: "AAAA" };
    await expect(parseUploadedFile(malformed)).rejects.toMatchObject({ name: "InvalidInput" });
  });

  it.each([
    ["a QR code or a mail", { "sec-fetch-site": "none" }],
    ["another site", { "sec-fetch-site": "cross-site" }],
    ["a neighbouring site", { "sec-fetch-site": "same-site" }],
    ["a browser without Sec-Fetch-Site", {}],
  ])("ignores a digest in a URL opened from %s, even that of the issued file", async (_by, from) => {
    const sha256 = createHash("sha256").update(bytes).digest("hex");
    for (const url of [`/verify/${first.number}/2022`, "/verify"]) {
      for (const query of [`file=${sha256}`, `file=${"a".repeat(64)}&start=${sha256}`])
        expect(await getNotice(`${url}?${query}`, from)).toBe("status: Chưa so tệp nào");
    }
  });

  it("compares nothing when the URL has no valid digest", async () => {
    const page = await getNotice(`/verify/${first.number}/2022?file=<script>`);
    expect(page).not.toContain("tệp");
    const sha256 = createHash("sha256").update(bytes).digest("hex");
    expect(await getNotice(`/verify?file=${sha256}`)).toBe("status: Đúng là tệp đã ban hành");
  });
});
