import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import { listFilesRecursively } from "#infra/local/host/backup/contents.ts";
import { type SendingState, writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { type Machine, paths } from "#infra/local/host/server/setup/machine.ts";
import { setUpServer } from "#infra/local/host/server/setup/set-up-server.ts";
import { appendSettings } from "#infra/local/host/server/setup/settings-file.ts";
import { createTestFolder } from "../../s3/test-store.ts";
import { startSmtpInbox } from "../smtp-inbox.ts";

const packagedCaddyfile = ":80 {\n\tfile_server\n}\n";
const programs = ["node", "systemctl", "useradd", "runuser", "caddy", "cron", "rsync"];

/** A temporary folder as a fresh Debian machine. It records its commands and runs none. */
export async function createTestMachine() {
  const root = await createTestFolder();
  const inbox = await startSmtpInbox();
  onTestFinished(inbox.stop);
  const health = await startLoopbackServer((_request, response) => {
    response.end('{"status":"ok"}');
    return Promise.resolve();
  });
  onTestFinished(health.close);

  const read = (path: string) => readFileSync(join(root, path), "utf8");
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const writeData = (state: SendingState) => {
    write(`${paths.data}/kms/ballots.key.json`, "key");
    write(`${paths.data}/loaded-registry.txt`, "");
    writeSendingState(join(root, paths.data), state);
  };
  for (const path of [paths.program, ...programs.map((name) => `/usr/bin/${name}`)]) write(path, "");
  write(paths.caddyfile, packagedCaddyfile);
  write(paths.settings, `PORT=${new URL(health.url).port}\n`);

  const commands: string[] = [];
  const printed: string[] = [];
  /** The output with which a command fails, by a part of its line. */
  const failures = new Map<string, string>();
  const hasRun = (start: string) => commands.some((line) => line.startsWith(start));
  const answer = (words: string[]) => {
    const line = words.join(" ");
    const failure = [...failures].find(([part]) => line.includes(part));
    if (failure) return { isOk: false, output: failure[1] };

    commands.push(line);
    if (line === "id suy-ton") return { isOk: hasRun("useradd"), output: "" };
    if (line === "systemctl is-enabled suy-ton") return { isOk: hasRun("systemctl enable suy-ton"), output: "" };
    if (line === "systemctl restart suy-ton" && !existsSync(join(root, paths.data))) writeData("live");
    const conffiles = `Conffiles:\n ${paths.caddyfile} ${hash("md5", packagedCaddyfile)}`;
    return { isOk: true, output: words[0] === "dpkg-query" ? conffiles : "" };
  };
  const machine: Machine = {
    root,
    print: (text) => {
      printed.push(text);
    },
    run: (...words) => Promise.resolve(answer(words)),
    awaitHandshake: (site) => {
      const { isOk, output } = answer(["handshake", site.host]);
      return Promise.resolve(isOk ? undefined : output);
    },
  };

  return {
    machine,
    inbox,
    commands,
    printed,
    failures,
    read,
    write,
    writeData,
    hasRun,
    has: (path: string) => existsSync(join(root, path)),
    snapshot: () => listFilesRecursively(root).map((path) => [path, read(path)]),
    saveSettings: (overrides = {}) => {
      appendSettings(machine, {
        SMTP_URL: inbox.url(),
        PUBLIC_URL: "https://suyton.coop.example",
        MAIL_FROM: "thu@coop.example",
        PROVINCE: "",
        ADMIN_EMAIL: "admin@coop.example",
        ALARM_EMAIL: "operator@coop.example",
        ...overrides,
      });
    },
    setUp: (flag?: "--new") => setUpServer(machine, { terminal: undefined, isDeclaredNew: flag === "--new" }),
    setUpAnswering: (answers: string[]) => {
      const ask = async (question: string) => answers.shift() ?? Promise.reject(new Error(`Unanswered: ${question}`));
      return setUpServer(machine, { terminal: { ask, askSecret: ask }, isDeclaredNew: false });
    },
  };
}
