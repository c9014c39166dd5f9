// @module-tag premerge

import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { aPerson, peopleListDriver } from "#test/functions/nominations/people-list/people-list-fixture.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { runWorkSource } from "#test/support/work-sources.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const requiredSlots = ["submission-letter", "achievement-report"] as const;

/** Drafts a list of two people with these shared documents, and sweeps twice after the season has closed. */
async function missSeasonWith(slots: readonly (typeof requiredSlots)[number][]): Promise<void> {
  const lists = peopleListDriver(deps);
  const path = (await lists.upload("hoa", [aPerson(1), aPerson(2)])).location!;
  await lists.request("hoa", path, {});
  await lists.request("hoa", path);

  const list = (await deps.peopleLists.find(path.split("/").at(-1)!))!;
  const documents = slots.map((slot) => anAcceptedFile(list.id, slot));
  await deps.peopleLists.save(list, documents);

  for (const now of ["2023-01-04T03:00:00.000Z", "2023-01-04T04:00:00.000Z"]) {
    deps.setNow(now);
    await runWorkSource(deps, "Remind of drafts");
  }
}

const listReaders = () => deps.mails.filter(({ kind }) => kind === "escalated").map(({ to }) => to.personId);

it("tells the officer and the desk once that a list with all its shared documents missed the season", async () => {
  await missSeasonWith(requiredSlots);
  expect(listReaders()).toEqual(["hoa", "desk"]);
});

it("tells nobody of a list that lacked a shared document", async () => {
  await missSeasonWith(["submission-letter"]);
  expect(listReaders()).toEqual([]);
});

it("leaves the shared documents with the list, where the officer can still replace them", async () => {
  await missSeasonWith(requiredSlots);
  const drafts = await deps.nominations.listAllByOwner("htx-po-ko");
  expect(await Promise.all(drafts.map(({ id }) => deps.nominations.listFiles(id)))).toEqual([[], []]);
});

it("reads the unit's nominations once for the whole list", async () => {
  await missSeasonWith(requiredSlots);
  const listCreatedSince = vi.spyOn(deps.nominations, "listCreatedSince");
  await runWorkSource(deps, "Remind of drafts");
  expect(listCreatedSince).toHaveBeenCalledTimes(1);
});
