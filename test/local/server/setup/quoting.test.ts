import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { text as readText } from "node:stream/consumers";
import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { codeRoot } from "#infra/installation.ts";
import { type Machine, paths } from "#infra/local/host/server/setup/machine.ts";
import { renderNightlyJob, renderServerFiles } from "#infra/local/host/server/setup/render-files.ts";
import { appendSettings, readSettingsFile } from "#infra/local/host/server/setup/settings-file.ts";
import { openTerminal } from "#infra/local/host/server/setup/terminal.ts";
import { createTestFolder } from "../../s3/test-store.ts";

const awkward = 'Ea H\'leo "5%" $HOME $& `echo x` {$A} {{port}} <b> #ệ';
const itWithShell = it.skipIf(process.platform === "win32");
const runShell = (script: string, ...args: string[]) =>
  execFileSync("sh", ["-c", script, ...args], { encoding: "utf8" });

async function createSettingsFile(text: string) {
  const root = await createTestFolder();
  mkdirSync(join(root, "etc"));
  writeFileSync(join(root, paths.settings), text);
  return { machine: { root } as Machine, path: join(root, paths.settings) };
}

itWithShell.each([awkward, "a\\", String.raw`a\$b\n`, "~", ""])("saves %j as text for the shell", async (value) => {
  const { machine, path } = await createSettingsFile("# Mine\nOLD='a $b'");
  appendSettings(machine, { NEW: value });
  expect(runShell('. "$0"; printf %s "$NEW"', path)).toBe(value);
  expect(readSettingsFile(machine)).toEqual({ OLD: "a $b", NEW: value });
});

it.each(['A="pa$word"', "A=two words", "A=b # remark", "export A=b", "A=b\r", String.raw`A='H'\''leo'`])(
  "refuses the line %j, which systemd and the shell may read differently",
  async (line) => {
    const { machine } = await createSettingsFile(`\n${line}\n`);
    expect(() => readSettingsFile(machine)).toThrow("line 2 of");
  },
);

itWithShell("keeps a destination one word for cron and its shell", () => {
  const [, word = ""] = /copy \S+ (.*) >/u.exec(renderNightlyJob({ COPY_TO: `/mnt/${awkward}` }).text)!;
  expect(word).not.toMatch(/(?<!\\)%/u);
  expect(runShell(`printf '[%s]' ${word.replaceAll(String.raw`\%`, "%")}`)).toBe(`[/mnt/${awkward}]`);
});

it("keeps the help line text for Caddy and the browser", () => {
  const { text } = renderServerFiles({ PUBLIC_URL: "https://suyton.coop.example", HELP_LINE: awkward }).at(-1)!;
  const [, page = ""] = text.split("`");
  expect(page).not.toMatch(/[{}]/u);
  expect(parse(page).textContent).toContain(awkward);
});

it("writes the cron line that the manual shows", () => {
  const { text } = renderNightlyJob({ COPY_TO: "keeper@other.coop.example:suy-ton-copies" });
  expect(readFileSync(join(codeRoot, "infra/local/host/server/README.md"), "utf8")).toContain(text.split("\n")[1]);
});

it("shows an answer, but not a password", async () => {
  const [input, output] = [new PassThrough(), new PassThrough()];
  using terminal = openTerminal(input, output);

  const user = terminal.ask("User");
  input.write("suyton \r");
  expect(await user).toBe("suyton");
  const password = terminal.askSecret("Password");
  input.write("s3cret \r");
  expect(await password).toBe("s3cret ");

  expect(await readText(output.end())).toMatch(/suyton.*Password\n> \n$/su);
});
