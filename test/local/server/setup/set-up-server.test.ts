// @module-tag long

import { readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { codeRoot } from "#infra/installation.ts";
import { paths } from "#infra/local/host/server/setup/machine.ts";
import { setUpServer } from "#infra/local/host/server/setup/set-up-server.ts";
import { readSettingsFile } from "#infra/local/host/server/setup/settings-file.ts";
import { smtpPassword } from "../smtp-inbox.ts";
import { createTestMachine } from "./test-machine.ts";

const COPY_TO = "keeper@other.coop.example:suy-ton-copies";

async function createConfigured(settings = {}) {
  const server = await createTestMachine();
  server.saveSettings({ COPY_TO, ...settings });
  return server;
}

function expectNotStarted({ hasRun, has }: Awaited<ReturnType<typeof createTestMachine>>) {
  expect([hasRun("systemctl enable"), hasRun("systemctl restart"), has(paths.job)]).toEqual([false, false, false]);
}

/** The lines of setup's output that the manual shows. */
function readSampleOutput(): string {
  const manual = readFileSync(join(codeRoot, "infra/local/host/server/README.md"), "utf8");
  return /(?<=```text\n).*?(?=\n *```)/su.exec(manual)![0].replaceAll(/^ +/gmu, "");
}

it("sets up a new system from answers, and asks again after each wrong one", async () => {
  const { machine, inbox, printed, read, hasRun, setUpAnswering } = await createTestMachine();
  const mailServer = new URL(inbox.url()).host;
  const answers = [
    ["", "yes"],
    ["http://suyton.coop.example", "https://a`{$b}.example", "https://suyton.coop.example"],
    ["nobody", "Suy Tôn <thu@coop.example>"],
    ["127.0.0.1 465", "127.0.0.1:99999"],
    [mailServer, "suyton", "mistyped", "yes", mailServer, "suyton", smtpPassword],
    ["", "Atlantis", "national"],
    ["admin", "admin@coop.example", "operator@coop.example"],
    ["call us", "024 1234 5678", "", "", ""],
    ["copies", COPY_TO],
    ["sample", "", "yes"],
  ];

  expect(await setUpAnswering(answers.flat())).toEqual([]);

  const SYSTEM_ID = expect.stringMatching(/^\w{8}$/u);
  expect(readSettingsFile(machine)).toMatchObject({
    SMTP_URL: inbox.url(),
    PROVINCE: "",
    SEAL_MODE: "external",
    SYSTEM_ID,
  });
  expect(statSync(join(machine.root, paths.settings)).mode & 0o777).toBe(0o600);
  expect(read(paths.caddyfile)).toMatch(/^suyton\.coop\.example \{.*Hỗ trợ: 024 1234 5678\./msu);
  expect(printed.join("\n")).not.toMatch(/s3cret|mistyped/u);
  expect(inbox.mails.map(({ to }) => to)).toEqual(["operator@coop.example"]);
  expect(printed.join("\n").replace(/(?<=^System )\w{8}/mu, "3fa9c01e")).toContain(readSampleOutput());
  expect(hasRun(`${paths.wrapper} copy ${paths.backup} ${COPY_TO}`)).toBe(true);
});

describe("before it changes anything", () => {
  it("names every missing program", async () => {
    const { machine, commands, setUp } = await createConfigured();
    for (const name of ["caddy", "rsync"]) rmSync(join(machine.root, "usr/bin", name));
    await expect(setUp("--new")).rejects.toThrow(/install caddy\n.*install rsync$/u);
    expect(commands).toEqual([]);
  });

  it("names every missing setting if it cannot ask", async () => {
    const { snapshot, setUp } = await createTestMachine();
    const before = snapshot();
    await expect(setUp("--new")).rejects.toThrow(
      /PUBLIC_URL.*MAIL_FROM.*SMTP_URL.*PROVINCE.*ADMIN_EMAIL.*ALARM_EMAIL/su,
    );
    expect(snapshot()).toEqual(before);
  });

  it.each([
    ["HELP_LINE", "none"],
    ["PORT", "0"],
    ["DATA_DIR", "/srv/data"],
    ["SYSTEM_ID", "3fa9c01e"],
  ])("refuses %s=%s, which does not fit", async (name, value) => {
    const { snapshot, writeData, setUp } = await createConfigured({ [name]: value });
    writeData("held");
    const before = snapshot();
    await expect(setUp()).rejects.toThrow(name);
    expect(snapshot()).toEqual(before);
  });

  it("shows the files, and stops if the operator declines", async () => {
    const { snapshot, printed, hasRun, setUpAnswering } = await createConfigured();
    const before = snapshot();
    await expect(setUpAnswering(["yes", "", "", "", "", "", "no"])).rejects.toThrow("nothing was changed");
    expect(printed.join("")).toMatch(/ExecStart.*runuser.*reverse_proxy.*30 2/su);
    expect([snapshot(), hasRun("useradd")]).toEqual([before, false]);
  });
});

describe("without data", () => {
  it.each([{}, { SYSTEM_ID: "3fa9c01e" }])("only prepares for a restore with %j", async (settings) => {
    const server = await createConfigured(settings);
    expect(await server.setUp()).toEqual([expect.stringContaining('"Recover"')]);
    expect([server.has(paths.wrapper), server.hasRun("useradd")]).toEqual([true, true]);
    expectNotStarted(server);
  });

  it("starts nothing if the operator answers that the system is not new", async () => {
    const server = await createConfigured();
    expect(await server.setUpAnswering(["no", "", "", "", "", "", "yes"])).toEqual([
      expect.stringContaining('"Recover"'),
    ]);
    expectNotStarted(server);
  });

  it("does not let a province that has lost its settings skip its name", async () => {
    const { machine, read, write, setUpAnswering } = await createConfigured();
    write(paths.settings, read(paths.settings).replace(/^PROVINCE=.*\n/mu, ""));
    await setUpAnswering(["no", "", "Đắk Lắk", "", "", "", "", "yes"]);
    expect(readSettingsFile(machine)).toMatchObject({ PROVINCE: "Đắk Lắk" });
  });

  it.each([
    [paths.settings, "SYSTEM_ID=3fa9c01e"],
    [`${paths.backup}/kms/ballots.key.json`, "key"],
  ])("refuses --new if %s shows an earlier system", async (path, text) => {
    const server = await createConfigured();
    server.write(path, text);
    await expect(server.setUp("--new")).rejects.toThrow("is not new");
    expectNotStarted(server);
  });

  it("does not start a new system that cannot send email", async () => {
    const server = await createConfigured();
    server.inbox.refusals.set("operator@coop.example", 550);
    expect(await server.setUp("--new")).toEqual([expect.stringContaining("Check ALARM_EMAIL")]);
    expectNotStarted(server);
  });
});

describe("with data", () => {
  it("does not enable a server that was moved, even with --new", async () => {
    const server = await createConfigured();
    server.writeData("live");
    expect(await server.setUp("--new")).toEqual([expect.stringContaining("as after a move")]);
    expectNotStarted(server);
  });

  it("starts restored data without going live or installing the job", async () => {
    const { writeData, setUp, hasRun, has, read } = await createConfigured();
    writeData("held");
    expect(await setUp()).toEqual([expect.stringContaining("go-live")]);
    expect([hasRun("systemctl restart"), has(paths.job), hasRun(paths.wrapper)]).toEqual([true, false, false]);
    expect(read(`${paths.data}/sending.txt`)).toMatch(/^held/u);
  });

  it("finishes a recovery after go-live, although the mail server is down", async () => {
    const { inbox, writeData, setUp, has } = await createConfigured();
    writeData("declared");
    inbox.refusals.set("thu@coop.example", 421);
    expect(await setUp()).toEqual([expect.stringContaining("test email was not sent")]);
    expect(has(paths.job)).toBe(true);
  });
});

it.each([
  ["/mnt/disk/copies", true],
  [COPY_TO, false],
])("says whether the copy in %s shares the data's disk", async (destination, warns) => {
  const { setUp, write, printed } = await createConfigured({ COPY_TO: destination });
  write("/mnt/disk/copies/contents.json", "");
  expect([await setUp("--new"), printed.join("").includes("on the same disk")]).toEqual([[], warns]);
});

describe("a later run", () => {
  it("changes no file", async () => {
    const { setUp, snapshot, commands } = await createConfigured();
    await setUp("--new");
    const before = snapshot();
    expect([await setUp(), snapshot()]).toEqual([[], before]);
    expect(commands.filter((line) => line.startsWith("useradd"))).toHaveLength(1);
  });

  it.each([
    "useradd",
    "install -d",
    "daemon-reload",
    "enable suy-ton",
    "restart suy-ton",
    "is-active",
    "restart caddy",
    "--now cron",
    "suy-ton backup",
    "suy-ton copy",
  ])("finishes after %s has failed", async (command) => {
    const { setUp, failures, read } = await createConfigured();
    failures.set(command, "the cause").set("journalctl", "the cause");
    expect(await setUp("--new").then(String, String)).toContain("the cause");

    failures.clear();
    expect(await setUp("--new")).toEqual([]);
    expect(read(paths.settings).match(/SYSTEM_ID/gu)).toHaveLength(1);
    expect(read(paths.job)).toContain(COPY_TO);
  });

  it("adds the second machine", async () => {
    const { setUp, setUpAnswering, read, printed } = await createConfigured({ COPY_TO: "" });
    await setUp("--new");
    expect(printed).toContainEqual(expect.stringContaining("COPY_TO is not set"));
    expect(await setUpAnswering(["", "", "", "", COPY_TO, "", "yes"])).toEqual([]);
    expect(read(paths.job)).toContain(COPY_TO);
  });

  it.each([
    [paths.caddyfile, "\treverse_proxy", "\ttls internal\n\treverse_proxy"],
    [paths.job, "30 2", "0 12"],
  ])("accepts a harmless change of %s", async (path, from, to) => {
    const { setUp, read, write } = await createConfigured();
    await setUp("--new");
    const changed = read(path).replace(from, to);
    write(path, changed);
    expect([await setUp(), read(path)]).toEqual([[], changed]);
  });
});

it.each([
  [paths.caddyfile, "reverse_proxy"],
  [paths.service, "ExecStart"],
  [paths.wrapper, "runuser"],
  [paths.job, COPY_TO],
])("keeps somebody's own %s, and prints what it lacks", async (path, lacking) => {
  const { setUp, read, write } = await createConfigured();
  write(path, "my own\n");
  expect([await setUp("--new"), read(path)]).toEqual([[expect.stringContaining(lacking)], "my own\n"]);
});

describe("the certificate", () => {
  it.each(["new", "live"])("is missed on a %s system, after the other steps", async (state) => {
    const server = await createConfigured({ PUBLIC_URL: "https://suyton.coop.example:8443" });
    if (state === "live") server.writeData("declared");
    server.failures.set("handshake suyton.coop.example:8443", "alert internal error");

    const todos = await server.setUp(state === "new" ? "--new" : undefined);

    expect(todos).toEqual([expect.stringMatching(/DNS.*80 and 443.*tls internal.*root\.crt.*alert internal error/su)]);
    expect(server.hasRun(`${paths.wrapper} copy`)).toBe(true);
  });

  it("is not awaited for restored data, whose name still leads to the other machine", async () => {
    const server = await createConfigured();
    server.writeData("held");
    await server.setUp();
    expect([server.hasRun("systemctl restart"), server.hasRun("handshake")]).toEqual([true, false]);
  });
});

it("names the first administrator's address, and the line that corrects it", async () => {
  const server = await createConfigured();
  await server.setUp("--new");
  expect(server.printed.join("\n")).toMatch(/goes to admin@coop\.example.*ADMIN_EMAIL in \/etc\/suy-ton\.env/su);
});

it("warns of kept copies and of the providers' passwords before it asks for the mail account", async () => {
  const { machine, printed } = await createTestMachine();
  const answers = ["https://suyton.coop.example", "thu@coop.example", "127.0.0.1:465", "suyton"];
  const ask = async (question: string) => {
    printed.push(question);
    return answers.shift() ?? Promise.reject(new Error("Interrupted"));
  };
  const operator = { terminal: { ask, askSecret: ask }, isDeclaredNew: true };

  await expect(setUpServer(machine, operator)).rejects.toThrow("Interrupted");

  expect(printed.join("\n")).toMatch(
    /keeps no copies.*app password.*SMTP passwords off.*SMTP_URL.*The password.*app password/su,
  );
});

it("gives the same warnings if it cannot ask for the mail account", async () => {
  const { setUp, printed } = await createTestMachine();
  await expect(setUp("--new")).rejects.toThrow("SMTP_URL");
  expect(printed.join("\n")).toMatch(/keeps no copies.*app password.*SMTP passwords off/su);
});
