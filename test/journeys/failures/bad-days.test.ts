// @module-tag long

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { classifyFeedback } from "#functions/jobs/email/bounce.rules.ts";
import { findFeedback } from "#infra/local/emulators/mail/feedback.ts";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { toSqsEvent } from "#infra/routing/routes.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { RecordBounceInput } from "#schemas/runtime/steps.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

let folder: Awaited<ReturnType<typeof createTempFolder>>;
beforeAll(async () => {
  folder = await createTempFolder();
});
afterAll(() => folder[Symbol.asyncDispose]());

const startIn = (name: string) => {
  closeBrowsers();
  return startSeasonHost({ dataDir: join(folder.path, name) });
};
const deskPage = async ({ url }: SeasonHost) => (await (await signedInBrowser(url, demoUsers.desk)).open("/desk")).text;
const outagesOf = async (host: SeasonHost) =>
  (await host.items("work")).find(({ PK }) => PK === "OPERATION")?.["outages"] as
    | { from: string; to: string }[]
    | undefined;

it("records the day that the host was off, and not the days that its clock was moved", async () => {
  {
    await using host = await startIn("data");
    await host.advanceTime(2 * 86_400_000);
    expect(await outagesOf(host)).toEqual([]);
  }
  const clockFile = join(folder.path, "data/clock.txt");
  writeFileSync(clockFile, String(Number(readFileSync(clockFile, "utf8")) + 86_400_000));
  await using host = await startIn("data");
  const hours = (await outagesOf(host))?.map(({ from, to }) =>
    Math.round((Date.parse(to) - Date.parse(from)) / 3_600_000),
  );
  expect(hours).toEqual([24]);
  expect(await deskPage(host)).not.toContain("bản sao khôi phục");
});

it("holds the emails of a copied data folder until it is declared live", async () => {
  cpSync(join(folder.path, "data"), join(folder.path, "copy"), { recursive: true });
  await using host = await startIn("copy");
  const sent = async () => (await host.mailbox!.list({})).length;
  const before = await sent();
  await createSubmittedNomination(host, {});
  await host.advanceTime(3 * 3_600_000);
  expect(await sent()).toBe(before);
  expect(await deskPage(host)).toContain("bản sao khôi phục");
  expect(await host.invoke("WatchOperation", {})).toMatchObject({
    sending: "held",
    oldestUnsentMailSeconds: expect.toSatisfy((seconds: number) => seconds > 7200) as number,
  });
  writeSendingState(host.folder, "declared");
  await vi.waitUntil(async () => (await sent()) > before, { timeout: 30_000, interval: 300 });
  await host.settled();

  const mail = (await host.items("work")).find(({ SK, state }) => SK === "MAIL" && state === "sent");
  const detail = { mail: { tags: { mail: [mail?.["id"]] } }, ...findFeedback("bounce-tls@x") };
  await host.invoke("RecordBounce", toSqsEvent(detail));
  expect(await deskPage(host)).toContain("không có mã hóa TLS");
});

it.each([
  ["bounce", "rejected"],
  ["bounce-full", "temporary"],
  ["bounce-expired", "temporary"],
  ["bounce-tls", "tls"],
  ["complaint", "complaint"],
  ["ooto", "delivered"],
])("reads SES's event about %s@ as %s", (name, expected) => {
  const event = RecordBounceInput.parse({ mailId: "m", ...findFeedback(`${name}@x.example`) });
  expect(classifyFeedback(event)).toBe(expected);
});
