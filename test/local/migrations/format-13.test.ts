// @module-tag long

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { DraftResponse } from "#functions/api/drafts/draft-operations.ts";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { ApiKey } from "#schemas/auth/api-key.ts";
import { readRows, unpackOldFolder } from "./old-folder.ts";

let folder: Awaited<ReturnType<typeof unpackOldFolder>>;
let host: Host;
// An upgrade in place, because a copy that is declared live loses its API keys.
beforeAll(async () => {
  folder = await unpackOldFolder("format-13-open-vote");
  host = await startHost({ dataDir: folder.data, port: 0, env: {} });
});
afterAll(async () => {
  closeBrowsers();
  await host.close();
  await folder[Symbol.asyncDispose]();
});

// The tests that move the clock come last, so that the others meet the data before any sweep.
describe("format-13-open-vote, in order", { shuffle: false }, () => {
  it("shows the votes and the draft as its release did", async () => {
    const administrator = await signedInBrowser(host.url, demoUsers.administrator);
    const pages = Object.entries(folder.facts().shown!);

    expect(pages).toHaveLength(4);
    for (const [path, texts] of pages) {
      const { text } = await administrator.open(path);
      for (const expected of texts) expect(text, path).toContain(expected);
    }
  });

  it("accepts the program's key, finds its draft again, and lets it continue", async () => {
    const { key, request, draft } = folder.facts().program!;
    const post = async (path: string, body: object) => {
      const headers = { authorization: `Bearer ${key}`, "content-type": "application/json" };
      const response = await fetch(`${host.url}/api/v1${path}`, {
        method: "POST",
        headers,
        body: JSON.stringify(body),
      });
      return DraftResponse.parse(await response.json());
    };

    const found = await post("/drafts", request);
    expect(found).toMatchObject(draft);

    const changed = await post(`/drafts/${found.id}`, { merit: "Đưa sổ sách và kho hàng lên phần mềm" });
    expect(changed).toMatchObject({ id: found.id, version: found.version + 1 });
  });

  it("lets a new vote pass the nominee who waits because members were silent", async () => {
    const id = "n-2nj5m98r8vjgu7f6";
    const title = "Họp Hội đồng xét lại";
    const readDossier = () =>
      readRows(folder.data).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION");

    const sessionId = await openSession(host.url, {
      opener: demoUsers.desk,
      season: "bang-khen-2022",
      body: "council",
      title,
      candidates: ["Rơ Châm Hồng"],
      date: "2022-10-21",
      time: "17:00",
      note: "",
    });
    for (const member of demoUsers.council) await castByMail(host.url, member, title, () => "agree");

    await expect.poll(readDossier).toMatchObject({ queuePK: "QUEUE#bang-khen-2022#decision" });
    await host.settled();
    for (const asked of [id, sessionId])
      expect(await host.invoke("VerifyRecord", { asked })).toMatchObject({ outcome: "fits" });
  });

  it("finishes the stored follow-up of a moved last day, and tells the draft's unit once", async () => {
    const listFollowUps = () => readRows(folder.data).filter(({ SK }) => SK === "FOLLOW-UP");
    const listNotices = async () =>
      (await fetchEmailsTo(host.url, "hoso@htx-namyang.example")).filter(({ text }) => text.includes("28/12/2022"));
    expect(listFollowUps()).toMatchObject([{ kind: "rescheduled-season" }]);
    expect(await listNotices()).toEqual([]);

    await host.clock.advance(2 * 3_600_000);
    await host.settled();

    expect(listFollowUps()).toEqual([]);
    expect(await listNotices()).toHaveLength(1);
  });

  it("warns once before the program's key expires", async () => {
    const key = ApiKey.parse(readRows(folder.data).find((row) => "maySubmit" in row));
    const sixDaysBefore = Date.parse(key.expires) - 6 * 86_400_000;

    await host.clock.advance(sixDaysBefore - host.clock.now(), { isIdle: true });
    await host.clock.advance(2 * 3_600_000);
    await host.settled();

    const emails = await fetchEmailsTo(host.url, "hoso@htx-namyang.example");
    expect(emails.filter(({ subject }) => subject.includes(`Khóa API sắp hết hạn: ${key.name}`))).toHaveLength(1);
  });
});
