// @module-tag long

import { expect, it } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { type BrowserPage, pollUntil, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail } from "#infra/scenarios/demo/steps/vote.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { accepted, submit } from "#test/rehearsal/cases.ts";
import {
  appointEverybody,
  chairman,
  council,
  desk,
  goTo,
  name,
  nominate,
  officer,
  openFirstSeason,
  voters,
} from "./new-system.ts";

const season = "thi-dua-thuong-xuyen-nam-2026";

const linkTo = ({ links }: BrowserPage, part: string) => links.find(({ href }) => href.includes(part))?.href;

/** Opens the vote from the organiser's task, with the form as it is served. */
async function vote(host: Host, organiser: string, members: readonly string[]) {
  const browser = await signedInBrowser(host.url, organiser);
  const task = await pollUntil("the task", async () => linkTo(await browser.open("/"), "/sessions/new"));
  const preview = accepted(await browser.send(await browser.open(task), ({ fields }) => fields.has("id")));
  const opened = accepted(
    await browser.send(preview, ({ fields }) => fields.has("id"), { step: "open", consent: "yes" }),
  );
  for (const member of members)
    await castByMail(
      host.url,
      member,
      preview.forms.flatMap(({ fields }) => fields.getAll("title"))[0]!,
      () => "agree",
    );
  expect(opened.url).toContain("/sessions/s-");
}

it("takes every default from an empty system to a decision, and votes after the closing day", async () => {
  await using folder = await createTempFolder();
  await using cleanup = new AsyncDisposableStack();
  const clockStart = Date.parse("2026-03-02T02:00:00Z");
  const host = await startHost({ port: 0, env: { DEMO: "0" }, dataDir: folder.path, clockStart });
  cleanup.defer(host.close);
  await appointEverybody(host);
  await submit(host.url, desk, "/campaigns/new");
  await openFirstSeason(host);

  const unit = await signedInBrowser(host.url, officer);
  const unpledged = await unit.open(`/nominations/new?season=${season}&award=FLAG_VCA`);
  expect(unpledged.text, "the pledge is checked").toContain("giao ước");
  const pledge = { titles: "FLAG_VCA", "figure-0": "2.500", position: "Giám đốc" };
  await submit(host.url, officer, linkTo(unpledged, "/units/")!, pledge);
  await nominate(host, season, "FLAG_VCA");

  await goTo(host, "2026-06-01");
  expect((await (await signedInBrowser(host.url, desk)).open("/registry/seasons")).text).toContain("– 31/05/2026");
  // The nominee's own province is recused.
  await vote(
    host,
    voters[0]!,
    voters.filter((voter) => !voter.includes("gia-lai")),
  );
  await goTo(host, "2026-06-02");
  await reviewByMail(host.url, desk, name, { answer: "approve", score: "90" });
  await goTo(host, "2027-01-05");
  await vote(host, desk, council);
  await goTo(host, "2027-01-06");
  await signByMail(host.url, chairman, "");
  await host.settled();
  expect(await host.invoke("VerifyRecord", { asked: "1/2027" })).toMatchObject({ outcome: "fits" });
});
