import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { cast } from "../../infra/local/demo/cast.ts";
import { reviewByLink, reviewByMail, reviewOf } from "../../infra/local/demo/reviews.ts";
import { draftDecision, signByMail } from "../../infra/local/demo/sign.ts";
import { demoStart, loadBase, loadDemo } from "../../infra/local/demo/start-demo.ts";
import { visitor } from "../../infra/local/demo/visitor.ts";
import { startHost } from "../../infra/local/host.ts";
import { aFolder } from "../local/host/a-host.ts";
import { nominated } from "./nominated.ts";

const root = new URL("../../", import.meta.url).pathname;

/** Runs a command of the product over a data folder, as `npm run` does. */
const command = async (data: string, name: "backup" | "restore" | "verify", ...given: string[]) => {
  const env = { PATH: process.env["PATH"], DATA_DIR: data };
  const child = spawn(process.execPath, [`infra/local/${name}.ts`, ...given], { cwd: root, env });
  const [out, wrong, [status]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "exit"),
  ]);
  return { status: status as number, said: status === 0 ? out : wrong };
};

const started = (dataDir: string) =>
  startHost({ dataDir, port: 0, clockStart: demoStart, outside: {}, keep: 100 });

let folder: Awaited<ReturnType<typeof aFolder>>;
let data: string;
let copy: string;
beforeAll(async () => {
  folder = await aFolder();
  [data, copy] = [join(folder.path, "data"), join(folder.path, "copy")];
});
afterAll(() => folder[Symbol.asyncDispose]());

it("a season in flight goes on from a backup, though everything was lost", async () => {
  let host = await started(data);
  let link = "";
  try {
    await loadBase(host);
    await loadDemo(host);
    const done = await nominated(host, {});
    await reviewByMail(host.url, cast.reviewerIn["Gia Lai"], done.name, { answer: "approve" });
    await reviewByMail(host.url, cast.desk, done.name, { answer: "approve", score: "92" });
    await draftDecision(host.url, cast.desk, "dot-xuat-2022", "MERIT_CHAIR");
    await signByMail(host.url, cast.chairman, "Bằng khen của Chủ tịch");
    await host.settled();
    const waits = await nominated(host, { person: "Siu Chờ" });
    link = await reviewOf(host.url, cast.reviewerIn["Gia Lai"], waits.name);
    // The system runs meanwhile.
    expect(await command(data, "backup", copy)).toEqual({
      status: 0,
      said: expect.any(String) as string,
    });
  } finally {
    await host.close();
  }
  rmSync(data, { recursive: true });
  expect(await command(data, "restore", copy)).toEqual({
    status: 0,
    said: expect.any(String) as string,
  });

  host = await started(data);
  try {
    await reviewByLink(host.url, link, { answer: "approve" });
    expect(await reviewOf(host.url, cast.desk, "Siu Chờ")).toMatch(/^\/review\//);
    const page = await visitor(host.url).open("/verify/01/2022");
    expect(page.text).toContain("HTX");
  } finally {
    await host.close();
  }
  expect(await command(data, "verify", "01/2022")).toEqual({
    status: 0,
    said: expect.any(String) as string,
  });
});

it("a backup that is broken, cut off or of a newer version changes nothing, nor does one without a word", async () => {
  const before = readdirSync(data).toSorted();
  const refused = async (why: string, ...word: string[]) => {
    const { status, said } = await command(data, "restore", copy, ...word);
    expect([status, said]).toEqual([1, expect.stringContaining(why)]);
    expect(readdirSync(data).toSorted()).toEqual(before);
  };
  await refused("add the word replace");
  const contents = join(copy, "contents.json");
  const listed = readFileSync(contents, "utf8");
  writeFileSync(contents, listed.replace(/"format":\d+/u, '"format":99'));
  await refused("newer version", "replace");
  writeFileSync(contents, listed);
  const tables = join(copy, "dynamodb/tables.sqlite");
  const whole = readFileSync(tables);
  appendFileSync(tables, "x");
  await refused("dynamodb/tables.sqlite is not as it was written", "replace");
  writeFileSync(tables, whole);

  expect(await command(data, "restore", copy, "replace")).toEqual({
    status: 0,
    said: expect.any(String) as string,
  });
  const kept = readdirSync(folder.path).find((name) => name.startsWith("data.before-")) ?? "";
  expect(existsSync(join(folder.path, kept, "secret.txt"))).toBe(true);
});

it("a system without a single paper comes back, too", async () => {
  const [young, kept] = [join(folder.path, "young"), join(folder.path, "kept")];
  const first = await started(young);
  await loadBase(first);
  await first.close();
  expect(await command(young, "backup", kept)).toMatchObject({ status: 0 });
  rmSync(young, { recursive: true });
  expect(await command(young, "restore", kept)).toMatchObject({ status: 0 });
  await (await started(young)).close();
});
