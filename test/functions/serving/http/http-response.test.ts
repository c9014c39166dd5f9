import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { downloadReply } from "#functions/platform/reply.ts";
import { isValidCsrfToken, createCsrfToken } from "#functions/serving/http/authentication.ts";
import { toHttpResponse } from "#functions/serving/http/http-response.ts";
import { anHtmlReply } from "#test/support/a-request.ts";

const browser = { headers: { "accept-encoding": "gzip, deflate, br" } };
const longText = "Liên minh Hợp tác xã tỉnh Kon Tum ".repeat(100);

describe("toHttpResponse", () => {
  it("gzips text if the client accepts gzip", async () => {
    const page = await anHtmlReply(longText);
    const { body = "", headers, isBase64Encoded } = toHttpResponse(page, browser);
    expect(headers).toMatchObject({ "content-encoding": "gzip", vary: "accept-encoding" });
    expect(isBase64Encoded).toBe(true);
    expect(gunzipSync(Buffer.from(body, "base64")).toString()).toBe(`<!doctype html>${longText}`);

    const plain = toHttpResponse(page, { headers: {} });
    expect(plain).toMatchObject({ body: `<!doctype html>${longText}`, isBase64Encoded: false });
    expect(plain.headers).not.toHaveProperty("content-encoding");
    expect(plain.headers).toMatchObject({ vary: "accept-encoding" });
  });

  it("does not compress files", () => {
    const file = Buffer.from(longText);
    const { body, headers } = toHttpResponse(downloadReply(file, "application/pdf", "a.pdf"), browser);
    expect(headers).not.toHaveProperty("content-encoding");
    expect(body).toBe(file.toString("base64"));
  });
});

describe("the CSRF token", () => {
  it("differs on every page, so that a compressed page's size does not leak it", () => {
    const tokens = Array.from({ length: 200 }, () => createCsrfToken("a secret"));
    for (let from = 0; from + 4 <= 34; from++) {
      expect(new Set(tokens.map((token) => token.slice(from, from + 4))).size).toBeGreaterThan(190);
    }
  });

  it("is valid only unmodified and for its own secret", () => {
    const token = createCsrfToken("a secret");
    expect(isValidCsrfToken("a secret", token)).toBe(true);
    const changed = Array.from({ length: token.length }, (_, index) => {
      const letter = token[index] === "A" ? "B" : "A";
      return token.slice(0, index) + letter + token.slice(index + 1);
    });
    for (const other of [null, "", "A", token.slice(0, -1), `${token}A`, ...changed]) {
      expect(isValidCsrfToken("a secret", other)).toBe(false);
    }
    expect(isValidCsrfToken("another secret", token)).toBe(false);
  });
});
