// @module-tag long

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { seedBrowserSeason } from "#test/browser/support/seed-browser-season.ts";
import { cases, registerWebhook } from "#test/rehearsal/cases.ts";
import { paperworkCases } from "#test/rehearsal/paperwork-cases.ts";
import { externalEnv, issueExternally } from "../decisions/office.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { indexLagEnv, type SeasonHost, startSeasonHost } from "../support/season-host.ts";
import { playTie, settleTie } from "../votes/play-cluster.ts";
import { playCouncil, playEarlyClose } from "../votes/play-council.ts";
import { doubleClickEveryForm, type DoubleClickLog, findDuplicates } from "./double-click.ts";
import { commitSheet, listOtherForms, recogniseFile, removeListFile, sendForms } from "./other-forms.ts";

const accepted = new Set<string>();

type Attempt = (name: string, play: () => Promise<unknown>) => Promise<unknown>;

/** Plays on a new host with every form doubled, and returns what went wrong. */
async function playDoubled(play: (host: SeasonHost, attempt: Attempt) => Promise<void>, env = {}): Promise<string[]> {
  closeBrowsers();
  await using host = await startSeasonHost({ env: { ...indexLagEnv, ...env } });
  const log: DoubleClickLog = { accepted, faults: new Set() };
  const attempt: Attempt = async (name, act) => {
    await act().catch((error: unknown) => log.faults.add(`${name}: ${String(error)}`));
    // The next case may look in a list for what another person has just sent.
    await host.settled();
  };
  using cleanup = new DisposableStack();
  cleanup.use(doubleClickEveryForm(host.url, log));
  await attempt("the scenario", () => play(host, attempt));
  return [...log.faults, ...(await findDuplicates(host))];
}

/** Shows that the search can fail, on a copy of a real nomination and of a real event. */
async function assertFindsCopies(host: SeasonHost): Promise<void> {
  const items = await host.items("work");
  const nomination = items.find((item) => "nominee" in item && "chainHead" in item)!;
  const event = items.find(({ kind }) => kind === "drafted")!;
  const copies = [
    { ...nomination, PK: "NOMINATION#n-copy", id: "n-copy" },
    { ...event, SK: "EVENT#999", number: 999 },
  ];
  const withCopies = { ...host, items: () => Promise.resolve([nomination, event, ...copies]) };
  expect((await findDuplicates(withCopies)).filter((label) => label.startsWith("NOMINATION"))).toHaveLength(2);
}

it("acts once on the forms of a season and of the registry", async () => {
  const faults = await playDoubled(async (host, attempt) => {
    using cleanup = new DisposableStack();
    cleanup.use(await registerWebhook(host.url));
    // Not a copy of the seeded folder: the forms that seed the season must be doubled too.
    const season = await seedBrowserSeason(host);
    for (const [name, play] of Object.entries(cases)) await attempt(name, () => play(season));
    for (const form of listOtherForms(season)) await attempt(String(form[1]), () => sendForms(host.url, form));
    await attempt("commit a sheet", () => commitSheet(host.url));
    await attempt("remove a list's file", () => removeListFile(host.url));
    await attempt("recognise a file", () => recogniseFile(season));
    await assertFindsCopies(host);
  });
  expect(faults).toEqual([]);
});

it("acts once on ties, deputies, written opinions and paperwork", async () => {
  const faults = await playDoubled(async (host, attempt) => {
    for (const [name, play] of Object.entries(paperworkCases)) await attempt(name, () => play(host));
    const registry = join(import.meta.dirname, "../votes/council-of-fifteen.json");
    await host.invoke("LoadRegistry", JSON.parse(readFileSync(registry, "utf8")));
    // The votes have fixed dates, and no form is sent in the days before them.
    await host.advanceTime(Date.parse("2022-10-14T09:00+07:00") - host.clock.now(), { isIdle: true });
    const tie = await playTie(host);
    await playCouncil(host);
    const link = await waitForEmailedLink(host.url, demoUsers.council[0]!, "chair", tie.title);
    await settleTie(host.url, link, [...tie.nominations.values()].slice(0, 2), "Điểm cao hơn.");
    await playEarlyClose(host);
  });
  expect(faults).toEqual([]);
});

it("acts once on a decision that is signed outside", async () => {
  expect(await playDoubled(issueExternally, externalEnv)).toEqual([]);
});

it("reminds each late holder once", async () => {
  const faults = await playDoubled(async (host) => {
    await createSubmittedNomination(host, {});
    await host.advanceTime(8 * 86_400_000);
    await sendForms(host.url, [demoUsers.desk, "/desk/remind", {}]);
    const mails = await fetchEmailsTo(host.url, demoUsers.reviewerIn["Gia Lai"]);
    expect(mails.filter(({ mailId }) => mailId?.startsWith("reminder-"))).toHaveLength(1);
  });
  expect(faults).toEqual([]);
});

// A new route needs a case in other-forms.ts.
it("has doubled every form", () => {
  const routes = Object.values<FunctionSpec>(manifest).flatMap((spec) => expandRoutes(spec));
  const left = routes.filter(({ method, key }) => method === "POST" && !accepted.has(key));
  expect(left.map(({ path }) => path).toSorted()).toEqual([]);
});
