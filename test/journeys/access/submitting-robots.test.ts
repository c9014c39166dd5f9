// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type BrowserPage, createBrowser } from "#infra/scenarios/demo/browser.ts";
import { startSeasonCopy } from "#test/browser/support/season-copy.ts";
import type { BrowserSeason } from "#test/browser/support/seed-browser-season.ts";
import type { SeasonHost } from "../support/season-host.ts";

const hourMs = 3_600_000;

// Uses its own host, since no other test may write while the tables are compared.
let season: SeasonHost;
let stage: BrowserSeason;
beforeAll(async () => {
  ({ host: season, stage } = await startSeasonCopy());
  // The hourly jobs write too, so the tests begin just after them.
  await season.clock.advance(hourMs - (season.clock.now() % hourMs) + 5 * 60_000);
});
afterAll(() => season[Symbol.asyncDispose]());

/**
 * Lists the submissions of each POST form as served: once without a button, and once with each
 * named button.
 */
const submissionsOf = (page: BrowserPage) => {
  const elements = parse(page.html).querySelectorAll("form");
  return page.forms.flatMap((form, index) => {
    const element = elements[index];
    if (form.method !== "POST" || !element?.closest("main")) return [];
    const buttons = element.querySelectorAll("button[name]").map((button) => ({
      [button.getAttribute("name") ?? ""]: button.getAttribute("value") ?? "",
    }));
    return [{}, ...buttons].map((button) => ({ form, button }));
  });
};

const storedItems = async () => {
  await season.settled();
  return [await season.items("ballots"), await season.items("work")];
};

it.each<[keyof BrowserSeason["links"], string]>([
  ["review", ""],
  ["reviews", "/submissions"],
  ["review", "/questions"],
  ["review", "/questions?whom=office"],
  ["appraisal", ""],
  ["frozen", ""],
  ["reviewList", ""],
  ["reviewList", "?ticked=all"],
  ["ballot", ""],
  ["ballot", "/deputy"],
  ["sign", ""],
  ["seat", ""],
  ["unit", ""],
  ["facts", ""],
  ["report", ""],
  ["scores", ""],
  ["pledge", ""],
  ["pledged", "?edit=yes"],
  ["question", ""],
  ["office", ""],
])("stores nothing when a robot submits the forms of the link %s%s as served", async (link, suffix) => {
  const robot = createBrowser(stage.url);
  const served = await robot.open(stage.links[link] + suffix);
  expect(submissionsOf(served).length).toBeGreaterThan(0);
  const before = await storedItems();

  // The robot also submits the forms of each page that refuses it.
  const submitAll = async (page: BrowserPage, depth: number): Promise<void> => {
    for (const { form, button } of submissionsOf(page)) {
      const refused = await robot.send(page, (one) => one === form, button);
      expect([400, 422], refused.text).toContain(refused.status);
      if (link === "seat") expect(refused.status).toBe(422);
      if (depth > 1) await submitAll(refused, depth - 1);
    }
  };
  await submitAll(served, 2);

  expect(await storedItems()).toEqual(before);
});
