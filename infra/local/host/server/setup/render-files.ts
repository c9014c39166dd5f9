import { readFileSync } from "node:fs";
import { join } from "node:path";
import { quoteForShell } from "#infra/installation.ts";
import { readPort } from "../../settings.ts";
import { readPublicUrl } from "../server-settings.ts";
import { paths } from "./machine.ts";
import type { Settings } from "./settings-file.ts";

export type ConfigFile = { readonly path: string; readonly text: string; readonly mode: number };

/** Every file but the nightly job's. */
export function renderServerFiles(settings: Settings): ConfigFile[] {
  const files = [
    { path: paths.service, text: fillTemplate("suy-ton.service"), mode: 0o644 },
    { path: paths.wrapper, text: fillTemplate("suy-ton.sh"), mode: 0o755 },
  ];

  const { PUBLIC_URL = "", HELP_LINE } = settings;
  const { protocol, host } = readPublicUrl(PUBLIC_URL);
  // Only a loopback address may lack TLS, and it needs no proxy.
  if (protocol === "http:") return files;

  const help = HELP_LINE ? ` Hỗ trợ: ${escapeForCaddyPage(HELP_LINE)}.` : "";
  const text = fillTemplate("Caddyfile", { host, port: String(readPort(settings)), help });
  return [...files, { path: paths.caddyfile, text, mode: 0o644 }];
}

export function renderNightlyJob({ COPY_TO }: Settings): ConfigFile {
  const copy = COPY_TO ? ` && suy-ton copy ${paths.backup} ${quoteForCron(COPY_TO)} >/dev/null` : "";
  return { path: paths.job, text: fillTemplate("suy-ton.cron", { copy }), mode: 0o644 };
}

function fillTemplate(name: string, values: Readonly<Record<string, string>> = {}): string {
  const template = readFileSync(join(import.meta.dirname, "templates", name), "utf8");
  return template.replaceAll(/\{\{(\w+)\}\}/gu, (placeholder, key: string) => values[key] ?? placeholder);
}

/** The page is HTML between backticks, which have no escape. Caddy also expands `{…}` there. */
const escapeForCaddyPage = (text: string) => text.replaceAll(/[&<>`{}\\]/gu, (mark) => `&#${mark.codePointAt(0)};`);

/** crontab(5): a `%` without a backslash ends the command, even inside quotes. */
const quoteForCron = (text: string) => quoteForShell(text).replaceAll("%", String.raw`\%`);
