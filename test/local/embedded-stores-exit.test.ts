import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const stores = new URL("../support/embedded-stores.ts", import.meta.url).href;

it("lets a program that used the embedded stores exit by itself, as the bench must", async () => {
  const program = `
    const { startEmbeddedStores, stopIdleStores } = await import(${JSON.stringify(stores)});
    await (await startEmbeddedStores()).close();
    await stopIdleStores();
    process.once("beforeExit", () => console.log("nothing is left running"));`;
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program], {
    timeout: 100_000,
  });
  expect(stdout).toContain("nothing is left running");
});
