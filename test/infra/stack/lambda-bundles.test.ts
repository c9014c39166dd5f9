// @module-tag premerge

import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { bundleForLambda } from "#infra/aws/lambda-bundles.ts";
import { codeRoot } from "#infra/installation.ts";

/** Bundles `entry.ts` of the given files, and returns the code that a cold start loads. */
async function bundleColdStart(files: Readonly<Record<string, string>>): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "bundle-"));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  for (const [name, source] of Object.entries(files)) writeFileSync(join(folder, name), source);
  await bundleForLambda(join(folder, "entry.ts"), join(folder, "out"));
  return globSync(["out/index.js", "out/chunks/start-*.js"], { cwd: folder })
    .map((path) => readFileSync(join(folder, path), "utf8"))
    .join("\n");
}

describe("a Lambda bundle", () => {
  it("runs the initialiser of an unread constant, as the embedded host does", async () => {
    const code = await bundleColdStart({
      "entry.ts": `const unread = process.emit("registered");
        export const handler = () => "Cờ thi đua";`,
    });

    expect(code).toContain("registered");
  });

  it("leaves out a provider that shares its file with one that is used", async () => {
    const code = await bundleColdStart({
      "entry.ts": `export { dataFormat } from ${JSON.stringify(join(codeRoot, "functions/adapters/providers.ts"))};`,
    });

    expect(code).toContain("dataFormat");
    expect(code.includes("auditKeyFingerprints")).toBe(false);
  });

  it("loads the adapters of a later page with that page", async () => {
    const providers = `import * as providers from ${JSON.stringify(join(codeRoot, "functions/adapters/providers.ts"))};`;
    const code = await bundleColdStart({
      "entry.ts": `${providers} export const pages = [providers.publicUrl, () => import("./later.ts")];`,
      "later.ts": `${providers} export const dependencies = [providers.executions];`,
    });

    expect(code).toContain("PUBLIC_URL");
    expect(code.includes("SendTaskSuccess")).toBe(false);
  });
});
