// @module-tag long

import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { SFNClient } from "@aws-sdk/client-sfn";
import { afterAll, beforeAll, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { verifyPdfSignature } from "#functions/adapters/signature/check-signature.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { collectDemoOutput, type DemoOutput } from "#infra/scenarios/demo/collect-output.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import type { TayNguyenResult } from "#infra/scenarios/demo/play-tay-nguyen.ts";
import { createDemoContext, demoYearStartMs, playDemoYear } from "#infra/scenarios/demo/play-year.ts";
import { MailRecord } from "#schemas/messaging/mail.ts";
import { NominationEvent } from "#schemas/nominations/event.ts";
import { findChainBreak } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { isWorkingDay } from "#schemas/values/working-days.ts";
import { countTransitions } from "./support/count-transitions.ts";
import { startSeasonHost, operatorClientConfig, type SeasonHost } from "./support/season-host.ts";

const run = promisify(execFile);
const maxTransitions = 15;

let season: SeasonHost;
let played: TayNguyenResult;
let papers: DemoOutput;

beforeAll(async () => {
  season = await startSeasonHost({ clockStart: demoYearStartMs });
  played = await playDemoYear(createDemoContext(season));
  papers = await collectDemoOutput(season.url, {
    desk: demoUsers.desk,
    season: "co-thi-dua-2022",
    ...played,
  });
  await season.settled();
  // Purely informational emails wait for the next morning's digest.
  await season.advanceTime(3 * 86_400_000);
});
afterAll(() => season[Symbol.asyncDispose]());

const eventsOf = async (id: string) =>
  (await season.items("work"))
    .filter(({ PK, SK }) => PK === `NOMINATION#${id}` && SK.startsWith("EVENT#"))
    .map((item) => NominationEvent.parse(item));

const chosen = readDemoNominees().filter(({ standing }) => standing === "put-forward");
const idOf = (nominee: string) => played.nominations[readDemoNominees().findIndex(({ id }) => id === nominee)] ?? "";

it("honours the three real nominees in a single decision", async () => {
  expect(papers.awardeeNames.toSorted()).toEqual(chosen.map(({ name }) => name).toSorted());
  const items = await season.items("work");
  expect(items.filter(({ PK }) => PK.startsWith("DECISION#"))).toHaveLength(1);
  const numbers = items.filter(({ PK }) => PK.startsWith("ISSUED#"));
  expect(numbers.map(({ PK }) => PK)).toEqual(["ISSUED#2022#000001"]);
  expect(papers.number).toBe("01/QĐ-LMHTXVN");
});

it("sends each person at most one digest per working day besides urgent emails, and stops when all is done", async () => {
  const records = (await season.items("work"))
    .filter(({ PK }) => PK.startsWith("MAIL#"))
    .map((item) => MailRecord.parse(item))
    .filter(({ state }) => state === "sent");
  const daily = records.filter(({ kind }) => kind === "daily");
  expect(daily.length).toBeGreaterThan(15);
  const days = daily.map(({ personId, at }) => `${personId} ${toLocalDate(at)}`);
  expect(days.toSorted()).toEqual([...new Set(days)].toSorted());
  // The scenario's clock jumps by half days while emails are still being sent.
  expect(daily.filter(({ at }) => !isWorkingDay(toLocalDate(at)))).toEqual([]);
  // Urgent emails have a deadline of their own, confirm a user's action or prove who signed.
  const urgent = records.filter(({ kind }) => kind !== "daily").map(({ kind }) => kind);
  expect([...new Set(urgent)].toSorted()).toEqual(
    [
      "ballot-asked",
      "sign-asked",
      "pledge-asked",
      "scores-asked",
      "report-asked",
      "returned",
      "ballot-receipt",
      "ballot-reminder",
      "submitted",
      "report-confirmed",
      "objection-code",
      "decided",
      "objection-answered",
    ].toSorted(),
  );
  const issued = records.find(({ kind }) => kind === "decided")?.at ?? "";
  const after = daily.filter(({ at }) => at > issued);
  // After the decision, each person is notified of the outcome once.
  expect(after.map(({ personId }) => personId).toSorted()).toEqual(
    [...new Set(after.map(({ personId }) => personId))].toSorted(),
  );
});

it("issues a PDF whose signature covers the whole file", async () => {
  const pdf = papers.files.find(({ name }) => name === "decision.pdf")?.bytes ?? new Uint8Array();
  expect(await verifyPdfSignature(pdf)).toMatchObject({ valid: true, coversWholeFile: true });
});

it("produces a signature that OpenSSL verifies", async ({ skip }) => {
  const openssl = await run("openssl", ["version"]).catch(() => undefined);
  if (!openssl) skip("there is no openssl on this machine");
  const pdf = Buffer.from(papers.files.find(({ name }) => name === "decision.pdf")?.bytes ?? []);
  const [, first, before, after, rest] = (
    /\/ByteRange\s*\[\s*(\d+)\s+(\d+)\s+(\d+)\s+(\d+)\s*\]/.exec(pdf.toString("latin1")) ?? []
  ).map(Number) as [number, number, number, number, number];
  const folder = await mkdtemp(join(tmpdir(), "suy-ton-openssl-"));
  const [content, cms] = [join(folder, "content"), join(folder, "signature.der")];
  const parts = [pdf.subarray(first, first + before), pdf.subarray(after, after + rest)];
  await writeFile(content, Buffer.concat(parts));
  const hex = pdf.subarray(before + 1, after - 1).toString("latin1");
  await writeFile(cms, Buffer.from(hex, "hex"));
  const [der, own] = [["-inform", "DER", "-in", cms], join(folder, "own.pem")];
  await run("openssl", ["pkcs7", ...der, "-print_certs", "-out", own]);
  const verify = ["cms", "-verify", "-cades", "-binary", "-purpose", "any", "-CAfile", own];
  const files = [...der, "-content", content, "-out", "/dev/null"];
  const { stderr } = await run("openssl", [...verify, ...files]);
  await rm(folder, { recursive: true });
  expect(stderr).toMatch(/Verification successful/i);
});

it("records a nomination's events in order, including a return", async () => {
  const kinds = async (nominee: string) =>
    (await eventsOf(idOf(nominee))).map(({ kind }) => kind).filter((kind) => !/file|desc/.test(kind));
  const voted = ["stage-opened", "voted"];
  const reviewed = ["stage-opened", "stage-approved"];
  const ending = ["stage-opened", "decision-drafted", "signed", "decided", "closed"];
  expect(await kinds("htx-dan-len-quy-anh")).toEqual([
    "drafted",
    "scored",
    "submitted",
    "stage-opened",
    "scores-checked",
    "returned",
    "resubmitted",
    ...reviewed,
    "stage-opened",
    "submission-issued",
    "voted",
    ...reviewed,
    ...voted,
    ...ending,
  ]);
});

it("shows a unit why its scores were challenged and how that was resolved", async () => {
  const nominee = chosen.find(({ id }) => id === "htx-dan-len-quy-anh")!;
  const owner = await signedInBrowser(season.url, nominee.contact.email);
  const { text } = await owner.open(`/nominations/${idOf(nominee.id)}`);
  expect(text).toMatch(/chỉ đếm được 12 người mới[^]*Đã xem sổ gốc: đủ 21 thành viên mới/);
});

it("shows the officer the decision number", async () => {
  const { contact } = chosen[0]!;
  const owner = await signedInBrowser(season.url, contact.email);
  const page = await owner.open(`/nominations/${idOf(chosen[0]!.id)}`);
  expect(page.text).toContain("01/QĐ-LMHTXVN");
});

it("includes the season in the fairness report", async () => {
  const desk = await signedInBrowser(season.url, demoUsers.desk);
  const { text } = await desk.open("/reports/fairness?from=2019&to=2022");
  expect(text).toContain("6 hồ sơ đã nộp và 3 khen thưởng đã ghi");
  expect(text).toContain("Trong 3 cặp có điểm khác nhau, 0 cặp");
  expect(text).toContain("2 trên 3 khen thưởng là của hợp tác xã: chưa trên 70 %");
  expect(text).toContain("2 tỉnh có hồ sơ đã xét xong nhưng chưa được khen");
});

it("includes the season in its half-year results report", async () => {
  const desk = await signedInBrowser(season.url, demoUsers.desk);
  const { text } = await desk.open("/reports/results?year=2022&part=H2");
  expect(text).toContain("đã khen thưởng 03 tập thể; 02 khen thưởng là cho các hợp tác xã (chiếm 66,7%).");
  expect(text).toMatch(/Tặng Cờ thi đua [^;]* cho 03 tập thể \(đợt xét: [^)]*\)\./u);
  expect(text).toMatch(/Có 01 lượt hồ sơ được trả lại để bổ sung; nội dung cần bổ sung: [^.]*01 lượt/u);
  expect(text).toMatch(/Liên minh HTX tỉnh thẩm định: [\d,]+ ngày làm việc; Cụm thi đua/u);
});

it("keeps every event hash chain intact and verifies the season from stored data", async () => {
  for (const id of played.nominations) expect(findChainBreak(await eventsOf(id), sha256Hex)).toBeUndefined();
  const asked = "01/2022";
  expect(await season.invoke("VerifyRecord", { asked })).toMatchObject({ outcome: "fits" });
});

it(`carries a nomination from upload to decision in at most ${maxTransitions} transitions`, async () => {
  const client = new SFNClient(operatorClientConfig(season, "states"));
  for (const id of played.nominations) {
    const transitions = await countTransitions(client, id);
    const returned = id === idOf("htx-dan-len-quy-anh") ? 10 : 0;
    expect(transitions).toBeGreaterThan(3);
    expect(transitions - returned).toBeLessThanOrEqual(maxTransitions);
  }
  client.destroy();
});

it("leaves no execution running", () => {
  expect(season.executions().map(({ status }) => status)).not.toContain("RUNNING");
});

it("logs no function error or failed request", async () => {
  const [functions = "", requests = ""] = await Promise.all(
    ["functions", "requests"].map((name) => readFile(join(season.folder, "logs", `${name}.jsonl`), "utf8")),
  );
  expect(functions).toContain("Invocation finished");
  expect(functions.split("\n").filter((line) => /"level":"ERROR"|failed/.test(line))).toEqual([]);
  const wrong = requests.split("\n").filter((line) => /"status":[45]/.test(line));
  // The script checks whether a session exists before it opens one.
  expect(wrong.filter((line) => !line.includes('"GET /sessions/{id}","status":404'))).toEqual([]);
});

it("sends each email once, within 72 columns, with one button and the help line", async () => {
  const mails = await fetchEmailsTo(season.url, "");
  expect(mails.length).toBeGreaterThan(50);
  for (const { text, html, subject } of mails) {
    const bodies = [text.replaceAll(/\s+/g, " "), html];
    for (const one of bodies) expect(one, subject).toContain(`điện thoại ${localConfig.helpLine}.`);
    const lines = text.split(/\r?\n/).filter((line) => !/^https?:\S+$/.test(line));
    expect(lines.filter((line) => line.length > 72)).toEqual([]);
    // A pledge's email also gives the site's own address, to pass on.
    const links = text.match(/https?:\/\/\S+/g)?.filter((link) => link !== season.url).length ?? 0;
    for (const one of bodies) expect(one, subject).toContain(`${season.url}/privacy`);
    // A digest's rows have links of their own, and every footer links to the privacy notice.
    // The notice of a ballot has no button, because others may read the mailbox.
    const buttons = subject.startsWith("Đã nhận phiếu") ? 0 : 1;
    if (!html.includes("›")) expect(links - 1, subject).toBe(buttons);
    expect(html.split("mso-padding-alt").length - 1, subject).toBeLessThanOrEqual(1);
    expect(text.split("/review/").length - 1, subject).toBeLessThanOrEqual(1);
  }
  const records = (await season.items("work")).filter(({ PK }) => PK.startsWith("MAIL#"));
  expect(records.map(({ state }) => state)).not.toContain("pending");
  // Reminders of work that is already done are never sent.
  expect(mails).toHaveLength(records.filter(({ state }) => state === "sent").length);
});
