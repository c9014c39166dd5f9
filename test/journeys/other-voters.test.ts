// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { type BrowserPage, createBrowser, postsTo, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { demoProvince, seedBlocInProgress } from "#infra/scenarios/demo/province/seed-bloc.ts";
import { createScenarioContext } from "#infra/scenarios/demo/scenario.ts";
import { seedSeasonInProgress } from "#infra/scenarios/demo/seed.ts";
import { loadDemoProvince } from "#infra/scenarios/demo/start-demo.ts";
import { demoNominationId } from "#infra/scenarios/demo/steps/nominate.ts";
import { openSession, type SessionPlan } from "#infra/scenarios/demo/steps/vote.ts";
import { createTour } from "#infra/scenarios/tour/tour.ts";
import { type SeasonHost, startSeasonHost } from "./support/season-host.ts";

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost();
  await loadDemoProvince(host);
  const scenario = createScenarioContext(host.url);
  await seedSeasonInProgress(scenario);
  await seedBlocInProgress(scenario, "2022-10-10T10:00");
});
afterAll(() => host[Symbol.asyncDispose]());

const isOffer = postsTo("/_local/tour");

const open = (plan: Omit<SessionPlan, "date" | "note" | "time">) =>
  openSession(host.url, { ...plan, date: "2022-10-16", time: "17:00", note: "" });

/** Casts a ballot from the mailbox, and returns its receipt. */
async function vote(address: string, sessionId: string, answers: Readonly<Record<string, string>>) {
  const browser = createBrowser(host.url);
  const link = await waitForEmailedLink(host.url, address, "ballot", sessionId);
  const review = await browser.send(await browser.open(link), postsTo(link), { ...answers, step: "review" });
  return browser.send(review, postsTo(link), { step: "cast" });
}

const acceptOffer = (page: BrowserPage) => createBrowser(host.url).send(page, isOffer);

it("lets a cluster's other members answer as the visitor did, and shows her the result", async () => {
  host.extend(createTour(host));
  const season = "co-thi-dua-2022";
  const names = ["HTX nông nghiệp Công bằng Pô Kô", "Liên minh HTX tỉnh Đắk Lắk"];
  const [first, second] = names.map((name) => `choice-${demoNominationId(season, "FLAG_VCA", name)}`);
  const visitor = demoUsers.voters["Gia Lai"];
  const id = await open({ opener: visitor, season, body: "cluster", title: "Cụm", candidates: names });
  const receipt = await vote(visitor, id, { [first!]: "disagree", [second!]: "agree" });
  expect(receipt.text).toContain("Cho các thành viên khác trả lời như tôi");
  const sessionPage = await (await signedInBrowser(host.url, demoUsers.desk)).open(`/sessions/${id}`);
  expect(sessionPage.text).toContain("Cho các thành viên khác trả lời như tôi");

  const result = await acceptOffer(receipt);
  expect(result.text).toMatch(/Đắk Lắk\W+Được chọn\n(?:.*\n){1,2}Đồng ý 4/u);
  expect(result.text).toMatch(/Pô Kô\W+Không được chọn\n.*\n.*\nKhông đồng ý 4/u);
  expect(result.forms.some(isOffer)).toBe(false);
  expect((await acceptOffer(receipt)).text).toBe(result.text);
});

it("lets the council return a dossier with the visitor's reason", async () => {
  host.extend(createTour(host));
  const [season, name] = ["bang-khen-2022", "HTX nông nghiệp Công Bằng Thuận An"];
  const id = await open({ opener: demoUsers.desk, season, body: "council", title: "Hội đồng", candidates: [name] });
  const nominationId = demoNominationId(season, "MERIT_CHAIR", name);
  const reason = "Thiếu xác nhận thuế năm 2021.";
  const answers = { [`choice-${nominationId}`]: "return", [`reason-${nominationId}`]: reason };
  const result = await acceptOffer(await vote(demoUsers.council[1]!, id, answers));
  expect(result.text).toContain("Trả lại để bổ sung");
  const dossier = await (await signedInBrowser(host.url, demoUsers.desk)).open(`/nominations/${nominationId}`);
  expect(dossier.text).toContain(reason);
});

it("lets a bloc agree before the visitor has voted, only in the demonstration, and leaves her ballot to her", async () => {
  host.extend({ pages: {}, aroundRoute: (_request, _body, invokeRoute) => invokeRoute() });
  const { leader, season, bloc, members, nominees } = demoProvince;
  const candidates = nominees.map(({ name }) => name);
  const id = await open({ opener: leader, season, body: "cluster", bloc, title: "Khối", candidates });
  const browser = await signedInBrowser(host.url, leader);
  const path = `/sessions/${id}`;
  await host.settled();
  expect((await browser.open(path)).html).not.toMatch(/_local\/tour|thành viên khác/u);
  const body = new URLSearchParams({ action: "others", round: `${id} 1`, back: path });
  expect((await fetch(`${host.url}/_local/tour`, { method: "POST", body })).status).toBe(404);

  host.extend(createTour(host));
  const page = await browser.open(path);
  expect(page.text).toContain("Cho các thành viên khác đồng ý");
  expect((await browser.send(page, isOffer, { back: "//elsewhere.example" })).status).toBe(400);
  expect((await browser.open(path)).text).toContain(`0 trên ${members.length}`);
  const after = await browser.send(page, isOffer);
  expect(after.text).toContain(`${members.length - 1} trên ${members.length}`);
  const ballot = await browser.send(after, postsTo(`${path}/ballot`));
  expect(ballot.text).toContain("Xem lại phiếu");
});
