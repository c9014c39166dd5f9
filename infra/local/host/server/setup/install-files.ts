import { hash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { writeDurably } from "#infra/local/emulators/write-durably.ts";
import { flushFolder } from "../../data-folder/flush.ts";
import { readTextFile } from "../../data-folder/state-files.ts";
import { type Machine, paths } from "./machine.ts";
import type { ConfigFile } from "./render-files.ts";
import { isRemark } from "./settings-file.ts";

/** `keep` and `advise` leave somebody's own file alone. With `advise`, it lacks a line that the server needs. */
export type PlannedFile = ConfigFile & { readonly action: "advise" | "create" | "keep" | "none" | "replace" };

const checksumPrefix = '# "suy-ton setup" updates this file until somebody changes it. Checksum: ';

const withChecksum = (text: string) => `${text}${checksumPrefix}${hash("sha256", text).slice(0, 16)}\n`;

export async function planFile(machine: Machine, file: ConfigFile): Promise<PlannedFile> {
  const existing = readTextFile(join(machine.root, file.path));
  if (existing === undefined) return { ...file, action: "create" };
  if (existing === withChecksum(file.text)) return { ...file, action: "none" };

  const isAsSetupWrote = existing === withChecksum(existing.slice(0, existing.lastIndexOf(checksumPrefix)));
  const isAsPackaged = file.path === paths.caddyfile && (await isPackagedCaddyfile(machine, existing));
  if (isAsSetupWrote || isAsPackaged) return { ...file, action: "replace" };

  return { ...file, action: hasEveryLine(existing, file.text) ? "keep" : "advise" };
}

/** dpkg records the MD5 of each configuration file as its package shipped it. */
async function isPackagedCaddyfile(machine: Machine, text: string): Promise<boolean> {
  const { output } = await machine.run("dpkg-query", "--status", "caddy");
  return output.includes(`${paths.caddyfile} ${hash("md5", text)}`);
}

/** An existing line may continue, as a nightly job does that has its own way to copy. */
function hasEveryLine(existing: string, wanted: string): boolean {
  const existingLines = listLines(existing);
  return listLines(wanted).every((line) => existingLines.some((other) => `${other} `.startsWith(`${line} `)));
}

/** An office that switches its server off at night chooses another hour. */
const cronTime = /^[\d,]+ [\d,]+ (?=\*)/u;

const listLines = (text: string) =>
  text
    .split("\n")
    .map((line) => line.trim().replace(cronTime, ""))
    .filter((line) => !isRemark(line));

export function describePlannedFile({ path, text, action }: PlannedFile): string {
  if (action === "none") return `Leave ${path}, which is up to date.`;
  if (action === "keep" || action === "advise") return `Leave ${path}, which somebody wrote or changed.`;
  return `${action === "create" ? "Create" : "Replace"} ${path}:\n${indent(text)}\n`;
}

/** Returns what the operator must do about a file that is hers. */
export async function installFile({ root }: Machine, file: PlannedFile): Promise<string[]> {
  if (file.action === "advise") return [adviseOnFile(file)];
  if (file.action === "keep" || file.action === "none") return [];

  const path = join(root, file.path);
  mkdirSync(dirname(path), { recursive: true });
  await writeDurably(path, withChecksum(file.text), file.mode);
  flushFolder(dirname(path));
  return [];
}

function adviseOnFile({ path, text }: ConfigFile): string {
  const advice =
    path === paths.caddyfile
      ? "Add what it lacks of the following. Caddy allows one block without a name, at the top of the file"
      : `Change it to the following, or move it out of its folder and run "sudo ${paths.program} setup"`;
  return `${path} was left as it is, because somebody wrote or changed it. ${advice}:\n\n${indent(text)}`;
}

export const indent = (text: string): string => text.trimEnd().replaceAll(/^(?=.)/gmu, "    ");
