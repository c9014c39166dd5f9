// @module-tag long

import { expect, it } from "vitest";
import { type Form, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers, demoReviewerFor } from "#infra/scenarios/demo/demo-users.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { createScenarioContext } from "#infra/scenarios/demo/scenario.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { createSubmittedNomination } from "./support/create-nomination.ts";
import { startSeasonHost } from "./support/season-host.ts";

const hasNameField = ({ fields }: Form) => fields.has("name");
const nominees = ["htx-nam-yang", "htx-dan-len-quy-anh"] as const;

it("an administrator sets up a new year whose flag nominations reach a decision", async () => {
  await using season = await startSeasonHost({ clockStart: Date.parse("2024-09-04T02:00:00Z") });
  const { url } = season;
  const administrator = await signedInBrowser(url, "quantri@lmhtxvn.example");

  const registry = await administrator.open("/registry/seasons");
  const again = registry.links.find(({ href }) => href.includes("like=co-thi-dua-2022"));
  const opened = await administrator.send(await administrator.open(again?.href ?? ""), hasNameField, {
    name: "Xét tặng Cờ thi đua năm 2024",
    year: "2024",
    opens: "2024-09-01",
    closes: "2024-12-15",
  });
  expect(opened.text).toContain("Xét tặng Cờ thi đua năm 2024");
  expect(opened.text).toContain("Năm 2024 chưa có cụm nào");
  const clusters = await administrator.open(opened.links.find(({ text }) => text === "Hoàn thiện các cụm")?.href ?? "");
  const next = clusters.links.find(({ href }) => href.endsWith("/clusters/2024/tay-nguyen"));
  const cluster = await administrator.send(await administrator.open(next?.href ?? ""), hasNameField, {
    leader: "lien-minh-htx-kon-tum",
  });
  expect(cluster.text).toContain("Cụm thi đua Liên minh HTX 5 tỉnh Tây Nguyên");

  const of = "xet-tang-co-thi-dua-nam-2024";
  const names: string[] = [];
  for (const nominee of nominees) {
    const { name } = await createSubmittedNomination(season, {
      nominee,
      season: of,
      award: "FLAG_VCA",
    });
    const { province } = readDemoNominees().find(({ id }) => id === nominee)!;
    await reviewByMail(url, demoReviewerFor(province), name, { answer: "approve" });
    names.push(name);
  }
  const { scene } = createScenarioContext(url);
  const vote = async (body: "cluster" | "council", opener: string, voters: readonly string[]) => {
    const title = `Cờ thi đua năm 2024, ${body}`;
    const list = { opener, season: of, body, title, candidates: names, note: "" };
    await openSession(url, {
      ...list,
      date: body === "cluster" ? "2024-09-12" : "2024-09-25",
      time: "17:00",
    });
    await season.settled();
    for (const voter of voters) await castByMail(url, voter, title, () => "agree");
    await season.settled();
  };
  await scene("2024-09-09T09:00", "the cluster votes, led by whom the desk chose", () =>
    vote("cluster", demoUsers.voters["Kon Tum"], Object.values(demoUsers.voters)),
  );
  await scene("2024-09-19T09:00", "the desk appraises", async () => {
    for (const name of names) await reviewByMail(url, demoUsers.desk, name, { answer: "approve", score: "95" });
  });
  await scene("2024-09-20T09:00", "the council votes", () => vote("council", demoUsers.desk, demoUsers.council));
  await scene("2024-09-27T09:00", "the chairman signs", () => signByMail(url, demoUsers.chairman, "Cờ thi đua"));
  await season.settled();
  const { text } = await administrator.open("/verify/1/2024");
  for (const name of names) expect(text).toContain(name);
});
