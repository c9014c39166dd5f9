// @module-tag long

import { expect, it } from "vitest";
import { createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { playTayNguyen } from "#infra/scenarios/demo/play-tay-nguyen.ts";
import { demoNominationId } from "#infra/scenarios/demo/steps/nominate.ts";
import { createSampleScan, uploadForSubmission } from "#infra/scenarios/demo/steps/submission.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";

const season = "co-thi-dua-2022";
const nominees = readDemoNominees();
const chosen = nominees.filter(({ standing }) => standing === "put-forward").map(({ name }) => name);
const scan = await createSampleScan("bien-ban-hoi-nghi");

async function recordConference(host: SeasonHost) {
  const leader = await signedInBrowser(host.url, demoUsers.voters["Gia Lai"]);
  const { links } = await leader.open(`/sessions/new?season=${season}&body=cluster`);
  const form = await leader.open(links.find(({ href }) => href.includes("/meetings/new"))!.href);
  const results = nominees.flatMap(({ name }): [string, string][] => {
    const [id, rank] = [demoNominationId(season, "FLAG_VCA", name), chosen.indexOf(name) + 1];
    return [
      [`rank-${id}`, rank > 0 ? String(rank) : "none"],
      [`agree-${id}`, rank > 0 ? "4" : "1"],
    ];
  });
  const draft = await leader.send(form, ({ fields }) => fields.has("date"), {
    date: "10/10/2022",
    consent: "yes",
    attendees: ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"].map((name) => `lien-minh-htx-${name}`),
    ...Object.fromEntries(results),
  });
  await uploadForSubmission(leader, draft, "minutes", scan);
  await leader.send(await leader.open(draft.url), ({ fields }) => fields.has("act"));
}

async function confirmConference({ url }: SeasonHost) {
  const desk = await signedInBrowser(url, demoUsers.desk);
  const task = (await desk.open("/")).links.find(({ href }) => href.includes("/meetings/"))!;
  const page = await desk.send(await desk.open(task.href), ({ fields }) => fields.get("act") === "confirm", {
    checked: "yes",
  });
  expect(page.text).toContain("Đã xác nhận");
}

async function readMinutesFromBallot({ url }: SeasonHost) {
  const member = createBrowser(url);
  const ballot = await member.open(await waitForEmailedLink(url, demoUsers.council[1]!, "ballot", "Hội đồng"));
  const dossier = await member.open(ballot.links.find(({ href }) => /\/n-\w+$/u.test(href))!.href);
  for (const { text } of [ballot, dossier]) expect(text).toContain("Cụm bình xét tại hội nghị");
  const minutes = dossier.links.find(({ text }) => text.startsWith("Mở biên bản"))!;
  expect(await member.download(minutes.href)).toEqual(new Uint8Array(scan.bytes));
}

it("carries the three flags of Tây Nguyên from a recorded conference to their decision", async () => {
  await using host = await startSeasonHost();
  const replaced: Record<string, (host: SeasonHost) => Promise<void>> = {
    "the leader of the cluster opens the vote": recordConference,
    "four alliances vote": confirmConference,
    "the fifth votes in the last hour": () => Promise.resolve(),
  };
  await playTayNguyen({
    baseUrl: host.url,
    scene: async (time, title, play) => {
      await host.settled();
      await host.clock.advance(Math.max(0, Date.parse(`${time}+07:00`) - host.clock.now()), {
        isIdle: true,
      });
      await host.advanceTime(0);
      if (title === "eleven members vote by link") await readMinutesFromBallot(host);
      await (replaced[title] ?? play)(host);
      await host.settled();
    },
  });
  const { text } = await createBrowser(host.url).open("/verify/1/2022");
  for (const name of chosen) expect(text).toContain(name.replace(/^.*HTX /u, ""));
  const report = await host.invoke("VerifyRecord", { asked: "01/2022" });
  expect(report).toMatchObject({ outcome: "fits" });
  expect(JSON.stringify(report)).toContain("Meeting m-");
});
