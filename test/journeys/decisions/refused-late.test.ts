// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { postForm, waitForReviewUrl } from "../support/http-helpers.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";

const title = "Hội đồng xét Bằng khen, có người chưa đủ điều kiện";
const reason = "Chưa đủ năm năm công tác.";
let season: SeasonHost;
beforeAll(async () => {
  season = await startSeasonHost();
});
afterAll(() => season[Symbol.asyncDispose]());

async function nominateToCouncil(person: string): Promise<TestNomination> {
  const nominee = await createSubmittedNomination(season, { season: "bang-khen-2022", person });
  for (const by of [demoUsers.reviewerIn["Gia Lai"], demoUsers.desk]) {
    const score = by === demoUsers.desk && { score: "90" };
    await postForm(await waitForReviewUrl(season.url, by, nominee.name), { answer: "approve", ...score });
    await season.settled();
  }
  return nominee;
}

const recordOf = async ({ id }: TestNomination) =>
  (await season.items("work")).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION");

it("refuses one of the council's choices with two people, and decides on the other", async () => {
  const [refused, awarded] = [await nominateToCouncil("Siu Một"), await nominateToCouncil("Siu Hai")];
  const vote = { opener: demoUsers.desk, season: "bang-khen-2022", body: "council", title, note: "" } as const;
  const candidates = [refused.name, awarded.name];
  const session = await openSession(season.url, { ...vote, candidates, date: "2022-10-05", time: "17:00" });
  await season.settled();
  for (const member of demoUsers.council) await castByMail(season.url, member, title, () => "agree");
  await season.settled();

  const desk = await signedInBrowser(season.url, demoUsers.desk);
  const path = `/desk/nominations/${refused.id}/refuse`;
  expect((await desk.open(`/nominations/${refused.id}`)).html).toContain(path);
  await desk.send(await desk.open(path), ({ action }) => action.endsWith(path), { reason });
  await season.settled();
  expect(await recordOf(refused)).toMatchObject({ state: "in-stage" });

  const link = await waitForEmailedLink(season.url, demoUsers.chairman, "seat", "Không khen thưởng");
  const chairman = createBrowser(season.url);
  const proposal = await chairman.open(link);
  await chairman.send(proposal, ({ action }) => action.includes("/seat/"), { answer: "agreed" });
  await season.settled();
  expect(await recordOf(refused)).toMatchObject({ state: "closed", ending: "rejected" });
  expect((await fetchEmailsTo(season.url, demoUsers.council.at(-1)!))[0]?.subject).toBe(
    `Không khen thưởng: ${refused.name}`,
  );
  expect((await desk.open(`/api/v1/nominations/${refused.id}`)).html).toContain('"ending":"rejected"');
  expect((await desk.open("/search?q=Siu")).text).toMatch(/Siu Một[^]*không (được )?chấp thuận/iu);

  await signByMail(season.url, demoUsers.chairman, "Bằng khen");
  await season.settled();
  const decided = await recordOf(awarded);
  expect(decided).toMatchObject({ ending: "decided" });
  for (const asked of [decided?.["decisionId"], session, refused.id, "seats"])
    expect(await season.invoke("VerifyRecord", { asked })).toMatchObject({ outcome: "fits" });
});
