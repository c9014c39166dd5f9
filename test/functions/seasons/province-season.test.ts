import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { transferAlliances } from "#functions/jobs/mergers/transfer-merged.ts";
import { createFindings } from "#functions/jobs/reminders/follow-up.ts";
import { workSources } from "#functions/jobs/reminders/sources.ts";
import { serveSeasonEdit } from "#functions/seasons/edit/serve-season-edit.ts";
import { openProvinceSeason } from "#functions/seasons/open-province-season.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

const members = ["htx-po-ko", "htx-khac", "htx-kon-tum"];
const bloc = {
  id: "lm-kon-tum-1",
  allianceId: "lm-kon-tum",
  name: "Khối 1",
  year: 2022,
  members,
  leader: "htx-khac",
};

let deps: StoredFixture;
let restore: () => void;
beforeAll(async () => {
  // No national campaign or season exists.
  deps = await storedFixture({ ...sampleRegistry, campaigns: [], seasons: [], clusters: [bloc] });
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

const valid = {
  kind: "annual",
  name: "Năm 2022",
  year: "2022",
  opens: "2022-10-01",
  closes: "2022-12-15",
  awards: "FLAG_PROVINCE",
  flags: "1",
  merits: "2",
};
const id = "lm-kon-tum-nam-2022";

const post = async (fields: Record<string, string>, season?: string, who = "lan") =>
  parsePage(
    await (season === undefined ? openProvinceSeason : serveSeasonEdit)(
      deps,
      aSignedInRequest(signedInAs(who), {
        method: "POST",
        params: season === undefined ? {} : { season },
        form: new URLSearchParams({ ...valid, ...fields }),
      }),
    ),
  );

it("opens one season for a form that is sent twice, in the province's list only", async () => {
  expect([(await post({})).status, (await post({})).status]).toEqual([303, 303]);
  expect(await deps.registry.listSeasons("lm-kon-tum")).toMatchObject([{ id, meritsPerCluster: 2 }]);
  expect(await deps.registry.listSeasons()).toEqual([]);
  expect((await post({}, undefined, "binh")).status, "the same name elsewhere").toBe(303);
});

it("suggests the last annual season's awards, and not those of a later theme", async () => {
  await post({});
  await post({
    kind: "thematic",
    name: "Chuyên đề",
    opens: "2022-10-05",
    closes: "2022-12-20",
    awards: "COMMENDATION",
  });
  expect(await deps.registry.listSeasons("lm-kon-tum")).toMatchObject([{ kind: "thematic" }, { kind: "annual" }]);

  const { forms } = parsePage(await openProvinceSeason(deps, aSignedInRequest(signedInAs("lan"))));
  const ticked = forms.flatMap((form) => form.querySelectorAll("[name=awards][checked]"));
  expect(ticked.map((box) => box.getAttribute("value"))).toEqual(["FLAG_PROVINCE"]);
});

it("gives the province's officers a card, and no email on the national system", async () => {
  await post({});
  const listCards = async (who: string) =>
    (await loadTasks(deps, signedInAs(who))).rows
      .filter(({ kind }) => kind === "season")
      .map(({ subject }) => subject.id);
  expect(await listCards("hoa")).toEqual([id]);
  await post({ name: "Của Gia Lai" }, undefined, "binh");
  expect(await listCards("hoa")).toEqual([id]);
  expect(deps.mails).toEqual([]);
});

it("emails each officer of the one province that it serves once, although the form is sent twice", async () => {
  const elsewhere = { role: "officer", organisationId: "htx-gia-lai", personId: "binh", from: "2020-01-01" };
  const secondUnit = { ...elsewhere, organisationId: "htx-kon-tum", personId: "khac" };
  await deps.importRegistryFile(RegistryFile.parse({ roles: [elsewhere, secondUnit] }));
  for (const who of ["lan", "lan", "binh"])
    expect((await openProvinceSeason(deps, visitProvince(who, { form: valid }))).status).toBe(303);
  expect(deps.mails.map(({ to }) => to.personId).toSorted()).toEqual(["hoa", "khac"]);
  expect(deps.mails[0]?.text).toMatch(/01\/10\/2022.*15\/12\/2022/su);
});

it.each([
  ["flags", { merits: "3" }],
  ["awards", { awards: "FLAG_VCA" }],
  ["closes", { closes: "2022-10-05" }],
  ["opens", { opens: "2021-12-01" }],
])("refuses at %s: %j", async (field, fields) => {
  const refused = await post(fields);
  expect(refused.status).toBe(422);
  expect(refused.html).toContain(`id="${field}-error"`);
  expect(await deps.registry.listSeasons("lm-kon-tum")).toEqual([]);
});

it("edits a season under its id, and refuses the name of another", async () => {
  await post({});
  await post({ name: "Đợt hai" });
  expect((await post({ closes: "2022-12-20" })).html).toContain('id="name-error"');
  expect((await post({ name: "Đợt hai" }, id)).html).toContain('id="name-error"');
  await post({ name: "Cả năm", opens: "2022-11-01", closes: "2022-12-20" }, id);
  const edited = { name: "Cả năm", opens: "2022-10-01", closes: "2022-12-20" };
  expect(await deps.registry.findSeason(id)).toMatchObject(edited);
  await expect(post({}, id, "binh")).rejects.toThrow("was not found");
});

it("starts the edit form with the season's own name and days", async () => {
  await post({ opens: "2022-11-01" });
  const request = aSignedInRequest(signedInAs("lan"), { params: { season: id } });
  const { html } = parsePage(await serveSeasonEdit(deps, request));
  for (const value of ["Năm 2022", "01/11/2022", "15/12/2022"]) expect(html).toContain(`value="${value}"`);
});

it("moves recent seasons to the successor of a merged alliance", async () => {
  const old = aProvincialSeason({ id: "lm-kon-tum-2019", year: 2019 });
  await deps.importRegistryFile(RegistryFile.parse({ seasons: [old, aProvincialSeason()] }));
  const [merged, successor] = ["lm-kon-tum", "lm-gia-lai"].map((one) =>
    sampleRegistry.organisations.find((organisation) => organisation.id === one),
  );
  await transferAlliances(deps, successor!, [merged!], [], () => false);
  expect(await deps.registry.listSeasons("lm-gia-lai")).toMatchObject([{ id: "lm-kon-tum-2022" }]);
  expect(await deps.registry.listSeasons("lm-kon-tum")).toEqual([old]);
});

it.each([
  ["a national award in a province's season", aProvincialSeason({ awards: ["FLAG_VCA"] })],
  ["a province's award in a national season", { ...sampleRegistry.seasons[0], awards: ["COMMENDATION"] }],
  ["a national season without a campaign", { ...sampleRegistry.seasons[0], campaignId: undefined }],
])("refuses a registry file with %s", (_what, season) => {
  expect(RegistryFile.safeParse({ seasons: [season] }).success).toBe(false);
});

it("the sweep finds a province's closing season without a query for each alliance", async () => {
  await post({ ...valid, closes: "2022-10-11" });
  await post({ ...valid, name: "Đợt sau", closes: "2022-12-30" });
  const listSeasons = vi.fn<typeof deps.registry.listSeasons>(deps.registry.listSeasons);
  const listByStage = vi.fn<typeof deps.nominations.listByStage>(deps.nominations.listByStage);
  await new Map(workSources).get("Remind of drafts")!(
    {
      ...deps,
      clock: { now: () => "2022-10-10T03:00:00.000Z" },
      registry: { ...deps.registry, listSeasons },
      nominations: { ...deps.nominations, listByStage },
    },
    {
      findings: createFindings(),
      attemptEach: () => Promise.resolve([]),
      isOutOfTime: () => false,
    },
  );
  expect(listByStage.mock.calls.map(([seasonId]) => seasonId)).toEqual([id]);
  expect(listSeasons).toHaveBeenCalledOnce();
});

it("lets the sweep announce a season whose request died after its save", async () => {
  await cutOff(deps, "registry.saveEdit", (dying) => openProvinceSeason(dying, visitProvince("lan", { form: valid })));
  await sweepLater(deps);
  expect(deps.mails.filter(({ kind }) => kind === "season-opened").map(({ to }) => to.personId)).toContain("hoa");
});
