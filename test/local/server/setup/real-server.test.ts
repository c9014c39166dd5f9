// @module-tag long

import { execFile } from "node:child_process";
import { chmodSync, rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { scriptPath } from "#infra/installation.ts";
import { verifyBackup } from "#infra/local/host/backup/contents.ts";
import { type Machine, paths } from "#infra/local/host/server/setup/machine.ts";
import { setUpServer } from "#infra/local/host/server/setup/set-up-server.ts";
import { readSettingsFile } from "#infra/local/host/server/setup/settings-file.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { hostCommands, spawnHostProcess } from "../../host/spawn-host-process.ts";
import { findFreePort } from "../smtp-inbox.ts";
import { createTestMachine } from "./test-machine.ts";

it("sets up a real server through its wrapper, and recovers it after a lost disk", async () => {
  const { machine, saveSettings, read, write } = await createTestMachine();
  const { root } = machine;
  const [PORT, COPY_TO] = [String(await findFreePort()), join(root, "copies")];
  saveSettings({ PORT, COPY_TO });
  write(paths.program, `#!/bin/sh\nexec "${process.execPath}" "${scriptPath("infra/cli/suy-ton")}" "$@"\n`);
  write("stubs/runuser", `#!/bin/sh\necho "$5" >>"${root}/unprivileged"\nshift 3\nexec "$@"\n`);
  for (const path of [paths.program, "stubs/runuser"]) chmodSync(join(root, path), 0o755);

  const relocate = (text: string) => text.replaceAll(/\/(?:opt|etc|var\/lib)\/suy-ton/gu, `${root}$&`);
  const env = { ...minimalEnv, PATH: `${root}/stubs:${process.env["PATH"]}` };
  const runWrapper = (...args: string[]) =>
    promisify(execFile)("sh", ["-ec", ...[read(paths.wrapper), "suy-ton", ...args].map(relocate)], { env });
  let host: ReturnType<typeof spawnHostProcess> | undefined;
  onTestFinished(() => host?.[Symbol.asyncDispose]());
  const run: Machine["run"] = async (program, ...args) => {
    if (program === paths.wrapper) return { isOk: true, output: (await runWrapper(...args)).stdout };
    if (args[0] === "is-active") return { isOk: host!.isAlive(), output: "" };
    if (args[0] !== "restart") return machine.run(program, ...args);
    host = spawnHostProcess(hostCommands.main, { ...readSettingsFile(machine), DATA_DIR: relocate(paths.data) });
    return { isOk: true, output: "" };
  };
  const setUp = (isDeclaredNew: boolean) => setUpServer({ ...machine, run }, { terminal: undefined, isDeclaredNew });

  expect(await setUp(true)).toEqual([]);
  expect(read("unprivileged")).toBe("backup\n");
  const latest = join(COPY_TO, readSettingsFile(machine)["SYSTEM_ID"]!, "latest");
  const first = await verifyBackup(latest);

  await host!.kill("SIGTERM");
  for (const path of [paths.data, paths.backup]) rmSync(relocate(path), { recursive: true });
  expect(await setUp(false)).toEqual([expect.stringContaining('"Recover"')]);
  await runWrapper("restore", latest);
  await runWrapper("go-live");
  expect(await setUp(false)).toEqual([]);
  expect((await verifyBackup(latest)).madeAt > first.madeAt).toBe(true);

  await expect(runWrapper("copy", paths.backup, `${paths.settings}/copies`)).rejects.toThrow("rsync ended");
  expect(await (await fetch(`http://127.0.0.1:${PORT}/healthz`)).json()).toMatchObject({ status: "backup-stale" });
});
