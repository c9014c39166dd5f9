import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { codeRoot } from "#infra/installation.ts";

const read = (path: string) => readFileSync(join(codeRoot, path), "utf8");

it("packs every guide at the path by which the README or another guide links to it", () => {
  const { files } = JSON.parse(read("package.json")) as { files: string[] };
  // npm always adds the README.
  const packed = globSync(["README.md", ...files], { cwd: codeRoot }).filter((path) => path.endsWith(".md"));
  const linked = packed.flatMap((guide) =>
    (read(guide).match(/(?<=\]\()[^):#]+\.md/gu) ?? []).map((link) => join(dirname(guide), link)),
  );
  expect(linked).toContain("infra/local/host/server/README.md");
  expect(linked.filter((path) => !packed.includes(path))).toEqual([]);
});
