// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { nominatePeople } from "#functions/nominations/people-list/nominate-people.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { stageRecordFor } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { aPerson, peopleListDriver } from "./people-list-fixture.ts";

let deps: StoredFixture;
let lists: ReturnType<typeof peopleListDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  lists = peopleListDriver(deps);
});
afterEach(() => deps.close());

const people = [aPerson(1), aPerson(2)];
const discard = { action: "discard" };
const listStates = async () => (await deps.nominations.listAllByOwner("htx-po-ko")).map(({ state }) => state);
const notices = () => deps.mails.filter(({ kind }) => kind === "withdrawn");

async function createDrafts(): Promise<string> {
  const path = (await lists.upload("hoa", people)).location ?? "";
  await lists.request("hoa", path, {});
  await lists.request("hoa", path);
  return path;
}

it("withdraws every draft with one action, so that the same people can be uploaded again", async () => {
  const path = await createDrafts();
  await lists.request("hoa", path, discard);
  expect((await lists.request("hoa", path)).text).toContain("Đã rút 2 hồ sơ");
  expect([await listStates(), notices().length]).toEqual([["closed", "closed"], 1]);
  expect((await lists.upload("hoa", people)).status).toBe(303);
});

it("asks first, and changes nothing until then", async () => {
  const path = await createDrafts();
  expect((await lists.request("hoa", path)).links).toContainEqual({
    text: "Hủy cả danh sách",
    href: `${path}?discard`,
  });
  const asked = { path, params: { list: path.split("/").at(-1) ?? "" }, query: new URLSearchParams("discard") };
  const page = parsePage(await nominatePeople(deps, aSignedInRequest(signedInAs("hoa"), asked)));
  expect([page.hidden("action"), await listStates()]).toEqual(["discard", ["draft", "draft"]]);
});

it("says first that no other list can be sent after the last day, and offers none afterwards", async () => {
  const path = await createDrafts();
  const asked = { path, params: { list: path.split("/").at(-1) ?? "" }, query: new URLSearchParams("discard") };
  const ask = async () => parsePage(await nominatePeople(deps, aSignedInRequest(signedInAs("hoa"), asked))).text;
  expect(await ask()).not.toContain("Không gửi được danh sách khác");
  deps.setNow("2023-01-02T03:00:00.000Z");
  expect(await ask()).toContain("Không gửi được danh sách khác");
  await lists.request("hoa", path, discard);
  const { text, links } = await lists.request("hoa", path);
  expect(text).toContain("Đã rút 2 hồ sơ");
  expect(links.filter(({ href }) => href.includes("season="))).toEqual([]);
});

it("is refused to another unit", async () => {
  await expect(lists.request("khac", await createDrafts(), discard)).rejects.toMatchObject({ name: "NotFound" });
  expect(await listStates()).toEqual(["draft", "draft"]);
});

it("withdraws a row at its first review, and names in one notice those that are further on or on hold", async () => {
  const changes: Partial<Nomination>[] = [{}, { current: 1 }, { objected: deps.clock.now() }];
  const rows = await lists.submit("hoa", 3);
  for (const [index, before] of rows.entries()) {
    const after = { ...before, visit: 1, ...changes[index] };
    await deps.nominations.save({ before, after, events: [], stage: stageRecordFor(after, "review") });
  }
  const [first, ...kept] = rows;
  const path = `/nominations/lists/${first!.listId}`;
  await lists.request("hoa", path, discard);
  expect((await lists.request("hoa", path)).text).toContain("Đã rút 1 hồ sơ. Còn 2 hồ sơ");
  expect((await deps.nominations.findStage(first!.id, 1))?.answer).toEqual({ outcome: "withdrawn" });
  await closeNomination(deps, { nominationId: first!.id, outcome: { outcome: "withdrawn" } });
  expect(notices()).toHaveLength(1);
  for (const { nominee } of kept) expect(notices()[0]?.text).toContain(nominee.name);
});

it("says why a list for an award that its season dropped cannot be submitted, and offers only to discard it", async () => {
  const path = await createDrafts();
  const [draft] = await deps.nominations.listAllByOwner("htx-po-ko");
  const season = (await deps.registry.findSeason(draft!.seasonId))!;
  const awards = season.awards.filter((award) => award !== draft!.award);
  await deps.importRegistryFile(RegistryFile.parse({ seasons: [{ ...season, awards }] }));
  const { text, links } = await lists.request("hoa", path);
  expect(text).toContain("Đợt xét này không xét hình thức khen thưởng đã chọn");
  expect(links.map(({ href }) => href)).not.toContain(`${path}/files`);
  expect(links.map(({ href }) => href)).toContain(`${path}?discard`);
});
