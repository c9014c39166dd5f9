import { readFileSync } from "node:fs";
import { parse } from "node-html-parser";
import { expect } from "vitest";
import { createBrowser, postsTo, signedInBrowser, type BrowserPage } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, findLinkPath } from "#infra/scenarios/demo/mailbox.ts";
import { findProblems } from "#infra/scenarios/demo/refusals.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import {
  createSubmittedNomination,
  type NominationOptions,
  type TestNomination,
} from "../support/create-nomination.ts";
import { postForm, waitForReviewUrl } from "../support/http-helpers.ts";
import { startSeasonHost } from "../support/season-host.ts";

type Values = Readonly<Record<string, string | readonly string[]>>;

const hourMs = 3_600_000;
const demo = RegistryFile.parse(JSON.parse(readFileSync("infra/scenarios/demo/data/registry.json", "utf8")));

/** A remedy ends on its dossier, which says what was done. */
export function expectReturn({ url, html }: BrowserPage, { id }: TestNomination) {
  expect(new URL(url).pathname).toBe(`/nominations/${id}`);
  expect(parse(html).querySelectorAll("main > .notice.done")).toHaveLength(1);
}

/** Starts a host, with the steps by which the desk and the administrator remedy a stalled dossier. */
export async function startRemedyScene() {
  const host = await startSeasonHost();
  const pass = (hours: number) => host.advanceTime(hours * hourMs);
  const findRecord = async ({ id }: TestNomination) =>
    (await host.items("work")).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION");

  async function read(viewer: string, { id }: TestNomination) {
    const browser = await signedInBrowser(host.url, viewer);
    const page = await browser.open(`/nominations/${id}`);
    const trace = parse(page.html).querySelector(".trace")!;
    const [button] = trace
      .querySelectorAll(".acts .button")
      .filter(({ classList }) => !classList.contains("secondary"));
    const heading = trace.querySelector("h2")!.textContent.trim();
    return { browser, page, button, heading, label: button?.textContent, text: trace.structuredText };
  }

  /** Presses the first button, which must have this label, and returns the page that it leads to. */
  async function press(viewer: string, nomination: TestNomination, label: string) {
    const { browser, page, button, label: shown } = await read(viewer, nomination);
    expect(shown).toBe(label);
    const href = button!.getAttribute("href");
    const action = host.url + (button!.closest("form")?.getAttribute("action") ?? "");
    const next = await (href === undefined ? browser.send(page, (form) => form.action === action) : browser.open(href));
    expect(next.status).toBe(200);
    if (href === undefined) expectReturn(next, nomination);
    await host.settled();
    return { browser, page: next };
  }

  return Object.assign(host, {
    pass,
    read,
    press,
    findRecord,
    day: (days: number) => toLocalDate(new Date(host.clock.now() + days * 24 * hourMs).toISOString()),
    submit: (options: NominationOptions) => createSubmittedNomination(host, options),

    /** Presses the first button, and sends the form on that page. */
    async remedy(viewer: string, nomination: TestNomination, label: string, values: Values) {
      const { browser, page } = await press(viewer, nomination, label);
      const path = new URL(page.url).pathname;
      const answer = await browser.send(page, ({ action }) => new URL(action).pathname === path, values);
      expect([answer.status, findProblems(answer)]).toEqual([200, []]);
      expectReturn(answer, nomination);
      await host.settled();
    },

    /** Gives the second approval from the newest email that asks for one and has arrived. */
    async approve() {
      const mails = (await fetchEmailsTo(host.url, "")).filter(({ to }) => !to.includes("bounce"));
      const [path = ""] = mails.flatMap((mail) => findLinkPath(mail, "seat") ?? []);
      const browser = createBrowser(host.url);
      const answer = await browser.send(await browser.open(path), postsTo(path), { answer: "agreed" });
      expect([answer.status, findProblems(answer)]).toEqual([200, []]);
      await host.settled();
    },

    /** Approves a review from its holder's email, and expects the dossier to move. */
    async review(address: string, nomination: TestNomination) {
      const url = await waitForReviewUrl(host.url, address, nomination.name);
      const before = await findRecord(nomination);
      await postForm(url, { answer: "approve", ...(address === demoUsers.desk && { score: "90" }) });
      await host.settled();
      expect((await findRecord(nomination))?.["current"]).toBe(Number(before?.["current"]) + 1);
    },

    endSeats: (role: RoleName, ...organisationIds: readonly string[]) =>
      host.invoke("LoadRegistry", {
        roles: demo.roles
          .filter((seat) => seat.role === role)
          .filter(({ organisationId }) => organisationIds.length === 0 || organisationIds.includes(organisationId))
          .map((seat) => ({ ...seat, until: "2022-09-30" })),
      }),

    spoilAddresses: (...addresses: readonly string[]) =>
      host.invoke("LoadRegistry", {
        people: demo.people
          .filter(({ email }) => addresses.includes(email))
          .map((person) => ({ ...person, email: `bounce-${person.email}` })),
      }),

    changeSeason: (id: string, change: object) =>
      host.invoke("LoadRegistry", { seasons: [{ ...demo.seasons.find((season) => season.id === id), ...change }] }),
  });
}

export type RemedyScene = Awaited<ReturnType<typeof startRemedyScene>>;
