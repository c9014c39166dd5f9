import { cpSync } from "node:fs";
import { join } from "node:path";
import { codeRoot } from "#infra/installation.ts";

const launcherPaths = [
  "package.json",
  "infra/cli",
  "infra/program/platform-packages.js",
  "infra/program/signals.js",
  "infra/program/skipped-binaries.js",
];

/** Copies the part of a checkout that runs before anything is installed. */
export function copyLauncher(checkout: string): void {
  for (const path of launcherPaths) cpSync(join(codeRoot, path), join(checkout, path), { recursive: true });
}
