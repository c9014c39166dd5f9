import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, it, onTestFinished } from "vitest";
import { pollUntil } from "../../infra/local/demo/browser.ts";
import { readProcessStartTime } from "../../infra/local/emulators/dynamodb/folder-owner.ts";

it("identifies a running process by its start time", async () => {
  expect(await readProcessStartTime(process.pid)).toMatch(/^\d+$/u);
  expect(await readProcessStartTime(2 ** 22 + 1)).toBeUndefined();
});

it("treats a zombie process as dead", async () => {
  // The shell execs `sleep` and so never reaps its killed child.
  const shell = spawn("sh", ["-c", "sleep 60 & echo $!; exec sleep 60"]);
  onTestFinished(() => void shell.kill("SIGKILL"));
  const [line] = (await once(shell.stdout, "data")) as [Buffer];
  const pid = Number(line.toString());
  expect(await readProcessStartTime(pid)).toMatch(/^\d+$/u);
  process.kill(pid, "SIGKILL");
  await pollUntil("its end", async () =>
    (await readProcessStartTime(pid)) === undefined ? true : undefined,
  );
});
