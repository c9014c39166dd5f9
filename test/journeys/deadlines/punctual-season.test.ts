// @module-tag long

import { expect, it } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, findLinkPath } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { signByLink } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import {
  createSubmittedNomination,
  type NominationOptions,
  type TestNomination,
} from "../support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";

const season = "co-thi-dua-2022";
const { desk, chairman, council, reviewerIn, voters } = demoUsers;

it("calls nobody late in a punctual season from October to February", async () => {
  await using host = await startSeasonHost();
  const submit = (options: NominationOptions) => createSubmittedNomination(host, { season, ...options });
  const review = ({ name }: TestNomination, reviewer: string = reviewerIn["Gia Lai"]) =>
    reviewByMail(host.url, reviewer, name, { answer: "approve" });
  const appraise = ({ name }: TestNomination) => reviewByMail(host.url, desk, name, { answer: "approve", score: "92" });

  await planSeason(host);
  const flag = await submit({ award: "FLAG_VCA", nominee: "htx-cong-bang-thuan-an" });
  const october = await submit({ person: "Siu Tháng Mười" });

  await goTo(host, "2022-10-10");
  await review(flag, reviewerIn["Đắk Nông"]);
  await review(october);

  await goTo(host, "2022-11-07");
  await appraise(october);

  await goTo(host, "2022-12-15");
  const seasonPage = await (await signedInBrowser(host.url, desk)).open(`/desk/season?season=${season}`);
  expect(seasonPage.text).toContain("chưa cần bình xét ngay. Hội đồng dự kiến họp ngày 16/01/2023.");
  const december = await submit({ person: "Siu Ngày Cuối" });
  const lastFlag = await submit({ award: "FLAG_VCA", nominee: "htx-cong-bang-po-ko" });

  await goTo(host, "2022-12-22");
  await review(december);
  await review(lastFlag, reviewerIn["Kon Tum"]);
  await vote(host, "cluster", [flag, lastFlag], "2022-12-27");

  await goTo(host, "2023-01-10");
  for (const dossier of [flag, lastFlag, december]) await appraise(dossier);

  await goTo(host, "2023-01-16");
  // One member is absent, so the vote runs beyond 30 January, the last day for opening it.
  await vote(host, "council", [flag, lastFlag, october, december], "2023-01-31");

  await goTo(host, "2023-02-06");
  for (const mail of await fetchEmailsTo(host.url, chairman)) {
    const link = findLinkPath(mail, "sign");
    if (link !== undefined) await signByLink(host.url, link);
  }

  await goTo(host, "2023-02-07");
  const rows = await host.items("work");
  const endings = rows.filter(({ SK }) => SK === "NOMINATION").map(({ ending }) => ending);
  expect(endings).toEqual(["decided", "decided", "decided", "decided"]);
  expect(rows.filter(({ kind }) => kind === "stage-escalated" || kind === "passed-on")).toEqual([]);
  const stageSums = rows.filter((row) => "half" in row && "stage" in row);
  expect(new Set(stageSums.map(({ late = 0 }) => late))).toEqual(new Set([0]));

  const mails = await fetchEmailsTo(host.url, "");
  const delay = /quá hạn|đôn đốc|xử lý thay|đứng yên|chậm trễ/iu;
  expect(mails.length).toBeGreaterThan(council.length);
  expect(mails.map(({ subject, text }) => `${subject} ${text}`).filter((text) => delay.test(text))).toEqual([]);
});

async function planSeason({ url }: SeasonHost): Promise<void> {
  const browser = await signedInBrowser(url, desk);
  const form = await browser.open(`/registry/seasons/${season}`);
  const saved = await browser.send(form, ({ fields }) => fields.has("councilMeets"), {
    councilMeets: "16/01/2023",
    awards: ["FLAG_VCA", "MERIT_CHAIR"],
    published: "10",
    reason: "Theo kế hoạch năm",
  });
  expect(saved.status).toBe(200);
}

/** Checks the open dossiers just before people act, when each has waited longest. */
async function goTo(host: SeasonHost, day: string): Promise<void> {
  await host.advanceTime(Date.parse(`${day}T09:30:00+07:00`) - host.clock.now());

  const browser = await signedInBrowser(host.url, desk);
  const { items } = JSON.parse(Buffer.from(await browser.download("/api/v1/nominations?list=open")).toString());
  for (const { overdue, stall } of items) {
    expect({ day, overdue, stall }).toEqual({ day, overdue: false, stall: undefined });
  }
}

async function vote(host: SeasonHost, body: "cluster" | "council", dossiers: TestNomination[], date: string) {
  const isCouncil = body === "council";
  const title = isCouncil ? "Hội đồng xét năm 2022" : "Cụm bình xét năm 2022";
  const opener = isCouncil ? desk : voters["Gia Lai"];
  const candidates = dossiers.map(({ name }) => name);
  await openSession(host.url, { opener, season, body, title, candidates, date, time: "17:00", note: "" });

  for (const voter of isCouncil ? council.slice(0, -1) : Object.values(voters))
    await castByMail(host.url, voter, title, () => "agree");
}
