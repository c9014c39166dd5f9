import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline/promises";
import * as z from "zod";
import { processGroupMegabytes } from "./process-group-memory.ts";

const root = join(import.meta.dirname, "../../..");
const Package = z.object({ scripts: z.object({ start: z.string() }) });

/**
 * Runs `npm start`'s command in its own process group. Returns the host's URL, startup time and
 * peak memory.
 */
export const spawnHost = async (dataDir: string, env: Readonly<Record<string, string>>) => {
  const { scripts } = Package.parse(JSON.parse(readFileSync(join(root, "package.json"), "utf8")));
  const path = [join(root, "node_modules/.bin"), process.env["PATH"] ?? ""].join(delimiter);
  const begun = performance.now();
  const child = spawn("sh", ["-c", scripts.start], {
    cwd: root,
    env: { PATH: path, PORT: "0", DATA_DIR: dataDir, ...env },
    stdio: ["ignore", "pipe", "inherit"],
    detached: true,
  });
  const exited = once(child, "close");
  const group = child.pid ?? 0;
  let peakMegabytes = 0;
  const watching = setInterval(() => {
    peakMegabytes = Math.max(peakMegabytes, processGroupMegabytes(group));
  }, 250);
  const kill = () => {
    try {
      process.kill(-group, "SIGKILL");
    } catch {
      // The group has already exited.
    }
  };
  process.once("exit", kill);
  const stop = async () => {
    kill();
    process.off("exit", kill);
    await exited;
  };
  for await (const line of createInterface(child.stdout)) {
    const url = /^ready (\S+)/.exec(line)?.[1];
    if (url === undefined) continue;
    const seconds = (performance.now() - begun) / 1000;
    child.stdout.resume();
    clearInterval(watching);
    return {
      url,
      seconds,
      megabytes: Math.max(peakMegabytes, processGroupMegabytes(group)),
      group,
      [Symbol.asyncDispose]: stop,
    };
  }
  clearInterval(watching);
  await stop();
  throw new Error("the host ended before it was ready");
};
