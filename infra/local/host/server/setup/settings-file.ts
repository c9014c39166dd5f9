import { chmodSync, existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { StartFailure } from "#infra/local/errors.ts";
import { flushFolder } from "../../data-folder/flush.ts";
import { resolveLinks } from "../../data-folder/folder-paths.ts";
import { writeFileAtomically } from "../../data-folder/state-files.ts";
import { type Machine, paths } from "./machine.ts";

/*
 * Both systemd and a shell read this file. They agree on a plain word, on single quotes, and on double quotes in which
 * each of "\`$ has a backslash before it: see EnvironmentFile in systemd.exec(5).
 */

export type Settings = Readonly<Record<string, string>>;

export function readSettingsFile({ root }: Machine): Settings {
  const lines = readText(join(root, paths.settings)).split("\n");
  return Object.fromEntries(lines.flatMap((line, index) => (isRemark(line) ? [] : [parseLine(line, index + 1)])));
}

/** Whether a line of a configuration file is empty or a comment. */
export const isRemark = (line: string): boolean => /^[ \t]*(?:#|$)/u.test(line);

function parseLine(line: string, lineNumber: number): [name: string, value: string] {
  const [, name, text = ""] = /^[ \t]*([A-Za-z_]\w*)=(.*?)[ \t]*$/u.exec(line) ?? [];
  const value = parseValue(text);
  if (name !== undefined && value !== undefined) return [name, value];

  // The line is not quoted, because it may hold the mail password.
  throw new StartFailure(
    `systemd and the shell may read line ${lineNumber} of ${paths.settings} differently: write it as NAME='value', with no comment or Windows line ending after it`,
  );
}

function parseValue(text: string): string | undefined {
  if (/^(?!~)[^\s"'`$\\;&|<>()]*$/u.test(text)) return text;
  if (/^'[^']*'$/u.test(text)) return text.slice(1, -1);
  if (/^"(?:[^"`$\\]|\\.)*"$/u.test(text)) return text.slice(1, -1).replaceAll(/\\(["`$\\])/gu, "$1");
  return undefined;
}

/** Keeps every existing line, and leaves the file readable only by its owner. */
export function appendSettings({ root }: Machine, added: Settings): void {
  const path = resolveLinks(join(root, paths.settings));
  const lines = formatSettings(added);
  if (lines.length === 0) {
    chmodSync(path, 0o600);
    return;
  }

  writeFileAtomically(path, `${[readText(path).trimEnd(), ...lines].filter(Boolean).join("\n")}\n`);
  flushFolder(dirname(path));
}

export const formatSettings = (settings: Settings): string[] =>
  Object.entries(settings).map(([name, value]) => `${name}=${quoteValue(value)}`);

const quoteValue = (value: string) =>
  /^[\w.,:/@-]+$/u.test(value) ? value : `"${value.replaceAll(/["`$\\]/gu, String.raw`\$&`)}"`;

const readText = (path: string) => (existsSync(path) ? readFileSync(path, "utf8") : "");
