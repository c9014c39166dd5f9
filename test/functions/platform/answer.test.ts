import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { toHttpResponse } from "../../../functions/platform/http-response.ts";
import { attachment, show } from "../../../functions/platform/reply.ts";
import { isNonceFor, nonceFor } from "../../../functions/platform/visitor.ts";

const browser = { headers: { "accept-encoding": "gzip, deflate, br" } };
const words = "Liên minh Hợp tác xã tỉnh Kon Tum ".repeat(100);

describe("an answer", () => {
  it("travels compressed when it is a text, for who can read that", async () => {
    const page = await show(words);
    const { body = "", headers, isBase64Encoded } = toHttpResponse(page, browser);
    expect(headers).toMatchObject({ "content-encoding": "gzip", vary: "accept-encoding" });
    expect(isBase64Encoded).toBe(true);
    expect(gunzipSync(Buffer.from(body, "base64")).toString()).toBe(`<!doctype html>${words}`);

    const plain = toHttpResponse(page, { headers: {} });
    expect(plain).toMatchObject({ body: `<!doctype html>${words}`, isBase64Encoded: false });
    expect(plain.headers).not.toHaveProperty("content-encoding");
    expect(plain.headers).toMatchObject({ vary: "accept-encoding" });
  });

  it("leaves files as they are", () => {
    const file = Buffer.from(words);
    const { body, headers } = toHttpResponse(attachment(file, "application/pdf", "a.pdf"), browser);
    expect(headers).not.toHaveProperty("content-encoding");
    expect(body).toBe(file.toString("base64"));
  });
});

describe("the word that a form brings back", () => {
  it("is another one on each page, so that a compressed page's size says nothing of it", () => {
    const seen = Array.from({ length: 200 }, () => nonceFor("a secret"));
    for (let from = 0; from + 4 <= 34; from++) {
      expect(new Set(seen.map((word) => word.slice(from, from + 4))).size).toBeGreaterThan(190);
    }
  });

  it("counts for the secret that it was made for, whole, and for no other", () => {
    const word = nonceFor("a secret");
    expect(isNonceFor("a secret", word)).toBe(true);
    const changed = Array.from({ length: word.length }, (_, at) => {
      const letter = word[at] === "A" ? "B" : "A";
      return word.slice(0, at) + letter + word.slice(at + 1);
    });
    for (const other of [null, "", "A", word.slice(0, -1), `${word}A`, ...changed]) {
      expect(isNonceFor("a secret", other)).toBe(false);
    }
    expect(isNonceFor("another secret", word)).toBe(false);
  });
});
