import { describe, expect, it } from "vitest";
import { assetContents } from "#functions/platform/assets/contents.ts";
import { assetPaths } from "#functions/platform/assets/paths.ts";
import { showAsset } from "#functions/serving/site/show-asset.handler.ts";
import { aRequest } from "#test/support/a-request.ts";

const getAsset = (path: string) => showAsset(aRequest({ params: { name: path.replace("/assets/", "") } }));

describe("an asset", () => {
  it.each([
    [assetPaths.stylesheet, "text/css; charset=utf-8"],
    [assetPaths.upload, "text/javascript; charset=utf-8"],
    [assetPaths.icon, "image/svg+xml"],
    [assetPaths.handoutUpload, "image/webp"],
    [assetPaths.regularVietnamese, "font/woff2"],
  ])("%s is served as %s and cached for a year", (path, type) => {
    const { status, headers, body } = getAsset(path);
    expect(status).toBe(200);
    expect(headers).toMatchObject({
      "content-type": type,
      "cache-control": "public, max-age=31536000, immutable",
    });
    expect(Buffer.from(body).toString("base64")).toBe(assetContents[path]);
  });

  it.each(["nothing.css", "../paths.ts", "toString", "__proto__", ""])("%j is not found", (name) => {
    expect(() => getAsset(name)).toThrow(expect.objectContaining({ name: "NotFound" }));
  });
});
