import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { minimalEnv, replacedCdkEnv } from "#test/support/child-env.ts";

/** Runs `trial` in `folder`, with a `cdk` that only records its calls. `env` names the imitated account. */
export async function runTrialCommand(
  folder: string,
  env: Readonly<Record<string, string>> & { readonly AWS_ENDPOINT_URL: string },
  args: readonly string[],
) {
  const cdk = '#!/bin/sh\necho "$@" >> cdk-calls\nexit ${CDK_STATUS:-0}\n';
  writeFileSync(join(folder, "cdk"), cdk, { mode: 0o755 });
  writeFileSync(join(folder, "cdk-calls"), "");
  const script = join(import.meta.dirname, "../../../infra/cli/trial.ts");
  const child = spawn(process.execPath, [script, ...args], {
    cwd: folder,
    env: {
      ...minimalEnv,
      HOME: folder,
      ...env,
      NODE_OPTIONS: `${replacedCdkEnv.NODE_OPTIONS} ${env["NODE_OPTIONS"] ?? ""}`,
    },
  });
  const [stdout, stderr, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  const cdkCalls = readFileSync(join(folder, "cdk-calls"), "utf8").split("\n").slice(0, -1);
  return { status: status as number, output: stdout + stderr, cdkCalls };
}
