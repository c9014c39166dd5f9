// @module-tag long

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Form, signedInBrowser, pollUntil } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { linkPattern, waitForReviewUrl, postForm, rawRequest } from "../support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const reviewer = demoUsers.reviewerIn["Gia Lai"];
let season: SeasonHost;

beforeAll(async () => {
  season = await startSeasonHost();
});
afterAll(() => season[Symbol.asyncDispose]());

const linkOf = (address: string, { name }: TestNomination) => waitForReviewUrl(season.url, address, name);
/** Returns all items of a nomination: its record, events and stages. */
const recordOf = async ({ id }: TestNomination) =>
  (await season.items("work")).filter(({ PK }) => PK === `NOMINATION#${id}`);
const eventKinds = async (nomination: TestNomination) => (await recordOf(nomination)).flatMap(({ kind }) => kind ?? []);

describe("links of one season, in order", { shuffle: false }, () => {
  describe("an earlier review link stops working, with an explanation, after", () => {
    /** Expects a 410 with the given explanation, and that posting an answer changes nothing. */
    const expectRevoked = async (reviewUrl: string, about: TestNomination, explanation: string) => {
      const before = await recordOf(about);
      const page = await rawRequest(reviewUrl);
      const posted = await postForm(reviewUrl, { answer: "approve" });
      expect([page.status, posted.status]).toEqual([410, 410]);
      for (const { text } of [page, posted]) expect(text).toContain(explanation);
      expect(page.text).toMatch(/liên hệ/i);
      expect(await recordOf(about)).toEqual(before);
    };

    it("reminders on two days, which carry new working links", async () => {
      const nomination = await createSubmittedNomination(season, { person: "Ksor Nhắc" });
      const old = await linkOf(reviewer, nomination);
      const remind = postsTo(`/desk/nominations/${nomination.id}/remind`);
      for (const secondsLater of [0, 86_400]) {
        await season.advanceTime(secondsLater * 1000);
        const desk = await signedInBrowser(season.url, demoUsers.desk);
        const page = await desk.send(await desk.open(`/nominations/${nomination.id}`), remind);
        expect(page.text).toContain("Thư nhắc đang được gửi");
      }
      await expectRevoked(old, nomination, "Đã có thư mới thay thư này");
      const fresh = await linkOf(reviewer, nomination);
      expect(fresh).not.toBe(old);
      expect((await postForm(fresh, { answer: "approve" })).status).toBe(303);
    });

    it("the review is reassigned to another alliance", async () => {
      const nomination = await createSubmittedNomination(season, { person: "Rah Lan Giao" });
      const old = await linkOf(reviewer, nomination);
      await reassignTo(nomination, "reviewer@lien-minh-htx-kon-tum");
      await expectRevoked(old, nomination, "Việc này đã được giao cho người khác");
      const fresh = await linkOf(demoUsers.reviewerIn["Kon Tum"], nomination);
      expect((await postForm(fresh, { answer: "approve" })).status).toBe(303);
    });

    it("the nomination is withdrawn", async () => {
      const nomination = await createSubmittedNomination(season, { person: "Nay Rút" });
      const old = await linkOf(reviewer, nomination);
      const officer = await signedInBrowser(season.url, nomination.officer);
      const path = `/nominations/${nomination.id}/withdraw`;
      await officer.send(await officer.open(path), postsTo(path));
      await season.settled();
      await expectRevoked(old, nomination, "Hồ sơ này đã được rút");
    });

    it("a colleague returns the dossier and it is resubmitted", async () => {
      const nomination = await createSubmittedNomination(season, { person: "Siu Bản Mới" });
      await postForm(await linkOf(reviewer, nomination), { answer: "approve" });
      await season.settled();
      const [first, second] = await Promise.all([
        linkOf(demoUsers.desk, nomination),
        linkOf("tccb2@lmhtxvn.example", nomination),
      ]);
      await postForm(first, { answer: "return", "fix-text": "yes", "why-text": "Ghi rõ năm." });
      await season.settled();
      const meanwhile = await postForm(second, { answer: "approve", score: "90" });
      expect(meanwhile.status).toBe(409);
      expect(meanwhile.text).toContain("Ghi rõ năm.");
      await editAchievements(nomination);
      await submitNomination(season.url, nomination.id, nomination.officer, "again");
      await season.settled();
      for (const old of [first, second]) {
        const response = await postForm(old, { answer: "approve", score: "90" });
        expect([response.status, response.text.includes("Hồ sơ đã có bản mới")]).toEqual([409, true]);
      }
      expect((await eventKinds(nomination)).filter((kind) => kind === "stage-approved")).toHaveLength(1);
      const fresh = await linkOf("tccb2@lmhtxvn.example", nomination);
      expect((await postForm(fresh, { answer: "approve", score: "90" })).status).toBe(303);
    });

    const editAchievements = async ({ id, officer }: TestNomination) => {
      const owner = await signedInBrowser(season.url, officer);
      const path = `/nominations/${id}/details`;
      const saved = await owner.send(await owner.open(path), postsTo(path), {
        achievements: "Năm 2022 bao tiêu toàn bộ sản lượng của thành viên.",
      });
      expect(saved.status).toBe(200);
    };

    it("the seat is handed over, and the successor gets a new link", async () => {
      const nomination = await createSubmittedNomination(season, { person: "Ksor Bàn Giao" });
      const old = await linkOf(reviewer, nomination);
      const successor = { name: "Kpă Thị Thay", email: "thay@lmhtx-gia-lai.example" };
      await handOver("lien-minh-htx-gia-lai", "p-duyet-gia-lai", successor);
      await expectRevoked(old, nomination, "Ông/bà không còn giữ vai trò này");
      const fresh = await linkOf(successor.email, nomination);
      expect((await postForm(fresh, { answer: "approve" })).status).toBe(303);
    });
  });

  const postsTo = (path: string) => (form: Form) => new URL(form.action).pathname === path;

  const reassignTo = async ({ id }: TestNomination, seat: string) => {
    const desk = await signedInBrowser(season.url, demoUsers.desk);
    const path = `/desk/nominations/${id}/reassign`;
    const formInput = { to: seat, reason: "Cán bộ thẩm định nghỉ phép." };
    const done = await desk.send(await desk.open(path), postsTo(path), formInput);
    expect([done.status, new URL(done.url).pathname]).toEqual([200, "/desk"]);
    await season.settled();
  };

  const handOver = async (
    organisation: string,
    from: string,
    successor: { readonly name: string; readonly email: string },
  ) => {
    const administrator = await signedInBrowser(season.url, "quantri@lmhtxvn.example");
    const path = `/registry/roles/${organisation}/reviewer`;
    const passed = await administrator.send(await administrator.open(path), postsTo(path), {
      from,
      ...successor,
    });
    expect([passed.status, new URL(passed.url).pathname]).toEqual([200, "/registry"]);
    await season.settled();
  };

  it("shows a bounced email on the desk's board", async () => {
    const nomination = await createSubmittedNomination(season, { person: "Siu Thư Trả" });
    const successor = { name: "K’ Thị Lạc", email: "bounce-lac@lmhtx-lam-dong.example" };
    await handOver("lien-minh-htx-lam-dong", "p-duyet-lam-dong", successor);
    const desk = await signedInBrowser(season.url, demoUsers.desk);
    await reassignTo(nomination, "reviewer@lien-minh-htx-lam-dong");
    await pollUntil("the bounce on the board", async () => {
      const { text } = await desk.open("/desk");
      return text.includes(`Thư chưa tới ${successor.name}`) ? true : undefined;
    });
  });

  it("keeps task and link tokens out of logs, and sends each link to one person only", async () => {
    const mails = await fetchEmailsTo(season.url, "");
    const holders = new Map<string, Set<string>>();
    for (const { text, to } of mails) {
      for (const [, token = ""] of text.matchAll(new RegExp(linkPattern, "g"))) {
        holders.set(token, (holders.get(token) ?? new Set()).add(to));
      }
    }
    expect(holders.size).toBeGreaterThan(5);
    for (const [token, people] of holders) expect([token, people.size]).toEqual([token, 1]);

    const items = await season.items("work");
    const tasks = items.flatMap(({ taskToken }) => (typeof taskToken === "string" ? [taskToken] : []));
    expect(tasks.length).toBeGreaterThan(4);
    const logs = await Promise.all(
      ["requests", "functions"].map((name) => readFile(join(season.folder, "logs", `${name}.jsonl`), "utf8")),
    );
    const everything = [...logs, ...mails.map(({ text }) => text.replaceAll(new RegExp(linkPattern, "g"), ""))].join();
    for (const secret of [...holders.keys(), ...tasks]) expect(everything).not.toContain(secret);
    expect(JSON.stringify(items)).not.toMatch(new RegExp([...holders.keys()].join("|")));
  });
});
