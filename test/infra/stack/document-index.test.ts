import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";

const renderer = /providers\.(?:draw(?!Code|Sealed)\w+|makeDocument|makeWorkbook)\b/u;
const renders = (file: string): boolean =>
  renderer.test(readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8"));

// A missing grant does not fail the download, so nothing else would notice it.
it("lets every Lambda that renders documents add them to the index", () => {
  const rendering = Object.entries<FunctionSpec>(manifest).filter(([, spec]) =>
    (spec.routes ? Object.values(spec.routes) : [spec.entry]).some(renders),
  );
  const lacking = rendering.filter(
    ([, { env, grants }]) => !env.includes("DECISION_BUCKET") || grants.files?.includes("write issued") !== true,
  );
  expect(rendering.length).toBeGreaterThan(0);
  expect(lacking.map(([name]) => name)).toEqual([]);
});
