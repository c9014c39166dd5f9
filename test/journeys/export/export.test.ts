// @module-tag long

import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, posix, relative } from "node:path";
import { text } from "node:stream/consumers";
import * as mupdf from "mupdf";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { writeExport } from "#infra/export/write-export.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { startSeasonCopy } from "#test/browser/support/season-copy.ts";
import type { BrowserSeason } from "#test/browser/support/seed-browser-season.ts";
import { aReadyAccount, startFakeAccount } from "#test/infra/fake-account.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import type { SeasonHost } from "../support/season-host.ts";
import { type ExportedFiles, exportHost, readExport, readTable } from "./exported-files.ts";
import { collectStoredSecrets, plantSecrets } from "./secrets.ts";

let host: SeasonHost;
let stage: BrowserSeason;
let scratch: Awaited<ReturnType<typeof createTempFolder>>;
let planted: Awaited<ReturnType<typeof plantSecrets>>;
let whole: Awaited<ReturnType<typeof runExport>>;
let files: ExportedFiles;
beforeAll(async () => {
  ({ host, stage } = await startSeasonCopy());
  scratch = await createTempFolder();
  planted = await plantSecrets(host, stage);
  whole = await runExport("whole");
  if (whole.code !== 0) throw new Error(whole.stderr);
  files = readExport(whole.folder);
});
afterAll(async () => {
  await host[Symbol.asyncDispose]();
  await scratch[Symbol.asyncDispose]();
});

async function runExport(name: string, args: readonly string[] = [], env: object = { DATA_DIR: host.folder }) {
  const folder = join(scratch.path, name);
  const script = join(import.meta.dirname, "../../../infra/cli/export.ts");
  const options = { cwd: scratch.path, env: { ...minimalEnv, HOME: scratch.path, ...env } };
  const child = spawn(process.execPath, [script, folder, ...args], options);
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  return { folder, stdout, stderr, code: child.exitCode };
}

const sha256 = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");
const listPaths = (exported: ExportedFiles) => [...exported.keys()].toSorted();

function readText(path: string, bytes: Buffer): string {
  if (!path.endsWith(".pdf")) return bytes.toString();
  const document = mupdf.Document.openDocument(bytes, "application/pdf");
  const pages = Array.from({ length: document.countPages() }, (_, index) => document.loadPage(index));
  return [bytes.toString(), ...pages.map((page) => page.toStructuredText("").asText())].join("\n");
}

const bagit = process.env["BAGIT"] ?? "";
const validate = (folder: string) => spawnSync(bagit, ["--validate", folder], { encoding: "utf8" });

describe("one system's exports, in order", { shuffle: false }, () => {
  it("holds every submitted dossier, the decision and the minutes, and reports its progress", async () => {
    const submitted = (await host.items("work")).filter(
      (row) => row.SK === "NOMINATION" && row["dossierVersion"] !== 0,
    );
    expect(readTable(files, "ho-so").map((row) => row["Mã hồ sơ"])).toEqual(
      submitted.map((row) => String(row["reference"])).toSorted(),
    );
    const issued = await (await fetch(`${host.url}${stage.decision}/decision.pdf`)).bytes();
    expect(sha256(files.get(readTable(files, "quyet-dinh")[0]?.["Tệp"] ?? "")!)).toBe(sha256(issued));
    expect(listPaths(files)).toContainEqual(expect.stringContaining(`${stage.sessions.announced}-chua-ky.pdf`));
    expect(whole.stderr).toMatch(/Part \d+ of \d+, dossiers of /u);
    expect(whole.stdout).toContain(`Exported ${submitted.length} dossiers`);
  });

  it("holds no secret of any kind", async () => {
    const texts = [...files].map(([path, bytes]) => ({ path, content: `${path}\n${readText(path, bytes)}` }));
    const findIn = (where: typeof texts, secrets: readonly string[]) =>
      where.flatMap(({ path, content }) =>
        secrets.filter((one) => content.includes(one)).map((one) => `${path}: ${one}`),
      );
    expect(findIn(texts, [planted.openText])).not.toEqual([]);
    const { credentials, addresses } = await collectStoredSecrets(host);
    expect(findIn(texts, [...planted.secrets, ...credentials, stage.receipt])).toEqual([]);
    // A confirmed letter prints who confirmed it.
    const ownFiles = texts.filter(({ path }) => /\.(?:csv|html|json)$/u.test(path));
    expect(findIn(ownFiles, addresses)).toEqual([]);
  });

  it("gives the counts of a vote, unless they would reveal a ballot", () => {
    const listCounts = (vote: string) =>
      readTable(files, "ket-qua")
        .filter((row) => row["Phiên"]?.includes(vote))
        .map((row) => row["Đồng ý (trống: không công bố)"]);
    expect(listCounts("Hội đồng")).toEqual([String(demoUsers.council.length)]);
    expect(listCounts("Cụm thi đua")).toEqual(["", ""]);
  });

  it("lists each file with its hash, under a short ASCII path that the index leads to", () => {
    const manifest = readFileSync(join(whole.folder, "manifest-sha256.txt"), "utf8").trim().split("\n");
    expect(manifest.toSorted()).toEqual([...files].map(([path, bytes]) => `${sha256(bytes)}  data/${path}`).toSorted());
    const reached = new Set(["index.html"]);
    for (const page of reached)
      for (const [, href = ""] of page.endsWith(".html") ? String(files.get(page)).matchAll(/href="([^"]+)"/gu) : [])
        reached.add(posix.join(posix.dirname(page), href));
    expect([...reached].toSorted()).toEqual(listPaths(files).filter((path) => !path.endsWith(".json")));
    expect(listPaths(files).filter((path) => !/^[a-z\d/.-]{1,144}$/u.test(path))).toEqual([]);
  });

  it("shows a dossier's text as text", () => {
    const pages = [...files].filter(([path]) => path.endsWith(".html")).map(([, bytes]) => String(bytes));
    expect(pages.filter((page) => page.includes("&lt;script&gt;"))).not.toEqual([]);
    expect(pages.filter((page) => page.includes("<script"))).toEqual([]);
  });

  it.skipIf(bagit === "")("is a valid bag for the Library of Congress's validator", () => {
    expect(validate(whole.folder)).toMatchObject({ status: 0 });
  });

  it.skipIf(bagit === "")("lets the validator name a stray file", () => {
    const stray = join(whole.folder, "data", "Thumbs.db");
    writeFileSync(stray, "x");
    const result = validate(whole.folder);
    rmSync(stray);
    expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining("Thumbs.db") as string });
  });

  it("takes a province's name without quotes", async () => {
    const { code, folder } = await runExport("named", ["alliance=Gia", "Lai", "year=2022"]);
    const provinces = readTable(readExport(folder), "ho-so").map((row) => row["Tỉnh"]);
    expect([code, new Set(provinces)]).toEqual([0, new Set(["Gia Lai"])]);
  });

  it("gives a province its own dossiers and the decisions that name them, and no national vote", async () => {
    const [giaLai, konTum] = [
      await exportHost(host, { allianceId: "lien-minh-htx-gia-lai" }),
      await exportHost(host, { allianceId: "lien-minh-htx-kon-tum" }),
    ];
    expect(readTable(giaLai, "ho-so")).toEqual(readTable(files, "ho-so").filter((row) => row["Tỉnh"] === "Gia Lai"));
    expect([readTable(giaLai, "quyet-dinh").length, readTable(konTum, "quyet-dinh").length]).toEqual([1, 0]);
    expect(listPaths(giaLai).filter((path) => path.includes("bien-ban/"))).toEqual([]);
    expect(readTable(giaLai, "ket-qua")).toEqual([]);
  });

  it("reads a deployed stack", async () => {
    const resources = [{ id: "FunctionsExportRecordsFunction0123ABCD", physicalId: "ExportRecords", type: "" }];
    const aws = { ...aReadyAccount(), stacks: { "suy-ton": "CREATE_COMPLETE" }, resources, invokeUrl: host.url };
    using account = await startFakeAccount(() => aws);
    const { code, folder } = await runExport("stack", ["stack=suy-ton"], account.env);
    expect([code, listPaths(readExport(folder))]).toEqual([0, listPaths(files)]);
  });

  it.each([
    ["whole", [], "is not empty"],
    ["refused", ["year=1999"], "ExportRecords: No season is of 1999\n"],
    ["refused", ["alliance=khong-co"], "lien-minh-htx-gia-lai"],
    ["refused", ["year=22"], "usage:"],
    ["refused", ["yaer=2022"], "yaer"],
  ])("refuses the folder %s with %j, and writes nothing", async (name, args, cause) => {
    expect(await runExport(name, args)).toMatchObject({ code: 2, stderr: expect.stringContaining(cause) as string });
    expect([existsSync(join(scratch.path, "refused")), readExport(whole.folder).size]).toEqual([false, files.size]);
  });

  it("refuses a folder inside the data folder", async () => {
    const { code, stderr, folder } = await runExport(relative(scratch.path, join(host.folder, "luu-tru")));
    expect([code, existsSync(folder)]).toEqual([2, false]);
    expect(stderr).toContain("name a folder outside it");
  });

  it("tries again after a failed call and an expired link", async () => {
    const failed = new Set<string>();
    const invoke = async (input: { readonly action: string }) => {
      const answer = await host.invoke("ExportRecords", input);
      if (input.action === "plan" || failed.has(input.action)) return answer;
      failed.add(input.action);
      if (input.action === "read") throw new Error("The connection was lost");
      await host.clock.advance(301_000);
      return answer;
    };
    const job = { folder: join(scratch.path, "retried"), scope: {}, day: "2022-12-31", invoke };
    expect(await writeExport({ ...job, onProgress: () => undefined })).toMatchObject({
      problems: [],
      files: files.size,
    });
  });

  it("exports a stopped folder, and names a file that was altered in it", async () => {
    await host.close();
    const { Tệp: path = "", "SHA-256": hash = "" } = readTable(files, "tep")[0]!;
    const stored = join(host.folder, "s3/objects", hash);
    const altered = readFileSync(stored).fill(0, 100, 110);
    rmSync(stored);
    writeFileSync(stored, altered);
    const { code, stderr, folder } = await runExport("stopped");
    expect([code, stderr]).toEqual([1, expect.stringContaining(`${path} is altered`)]);
    expect(listPaths(readExport(folder))).toEqual(listPaths(files));
    if (bagit !== "")
      expect(validate(folder)).toMatchObject({ status: 1, stderr: expect.stringContaining(path) as string });
  });
});
