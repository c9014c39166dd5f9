import { describe, expect, it, onTestFinished } from "vitest";
import {
  competenceObstacles,
  findCompetences,
  findSharedCompetenceObstacle,
} from "#functions/nominations/eligibility/competence.rules.ts";
import { loadSubmitObstacles } from "#functions/nominations/eligibility/submit-obstacles.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { nationalAwardCodes } from "#schemas/catalogue/awards.ts";
import { LegalChange } from "#schemas/law/legal-register.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { OrganisationKind, type Season } from "#schemas/registry/registry.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { aPerson, peopleListDriver } from "../people-list/people-list-fixture.ts";

const cooperative = { kind: "cooperative" } as const;
const titles = ["WORKER_ADV", "FIGHTER_BASE"] as const;

describe("who grants an award", () => {
  it.each([
    ["2014-05-31", []],
    ["2014-06-01", ["director", "board-chair"]],
    ["2014-06-02", ["director", "board-chair"]],
    ["2023-12-31", ["director", "board-chair"]],
    ["2024-01-01", ["director"]],
    ["2024-01-02", ["director"]],
  ])("on %s, a cooperative's titles are granted by %j", (day, expected) => {
    for (const award of titles) {
      const proposal = { season: {}, award, owner: cooperative };
      expect(findCompetences(proposal, day).map(({ grantor }) => grantor)).toEqual(expected);
      expect(competenceObstacles(proposal, day)).toHaveLength(expected.length === 0 ? 0 : 1);
    }
  });

  it("names a grantor for every award and kind, and withholds only cooperatives' two titles", () => {
    const proposals = OrganisationKind.options.flatMap((kind) =>
      nationalAwardCodes.map((award) => ({ season: {}, award, owner: { kind } })),
    );
    expect(proposals.filter((item) => findCompetences(item, "2026-01-05").length === 0)).toEqual([]);
    expect(
      proposals
        .filter((item) => competenceObstacles(item, "2026-01-05").length > 0)
        .map(({ owner, award }) => `${owner.kind} ${award}`),
    ).toEqual(
      ["cooperative", "cooperative-union", "credit-fund"].flatMap((kind) => [
        `${kind} FIGHTER_BASE`,
        `${kind} WORKER_ADV`,
      ]),
    );
  });

  it("still offers a title to an officer who also acts for a unit of the Alliance", () => {
    const proposal = { season: {}, award: "WORKER_ADV" } as const;
    const owners = [cooperative, { kind: "unit" } as const];
    expect(findSharedCompetenceObstacle(proposal, owners, "2026-01-05")).toBeUndefined();
  });
});

it("refuses a registry file that opens an unknown award to cooperatives", () => {
  const seasons = [{ ...sampleRegistry.seasons[0], openToCooperatives: ["WORKER"] }];
  expect(RegistryFile.safeParse({ seasons }).error?.issues).toMatchObject([
    { path: ["seasons", 0, "openToCooperatives", 0], message: 'there is no award "WORKER"' },
  ]);
});

const fixture = async (overrides: Partial<Season> = {}) => {
  const awards = ["MERIT_CHAIR", ...titles];
  const seasons = sampleRegistry.seasons.map((season) => ({ ...season, awards, ...overrides }));
  const deps = await storedFixture({ ...sampleRegistry, seasons });
  onTestFinished(() => deps.close());
  deps.setNow("2022-10-10T01:00:00.000Z");
  const request = async (fields: Record<string, string>, method: "GET" | "POST" = "GET") => {
    const params = new URLSearchParams(fields);
    const input = method === "GET" ? { query: params } : { method, form: params };
    return parsePage(await startNomination(deps, aSignedInRequest(signedInAs("hoa"), input)));
  };
  return { deps, request };
};

const selection = { season: "nam-2022", award: "WORKER_ADV" };
const form = {
  ...selection,
  id: anId("n", 7),
  who: "person",
  personName: "Trần Văn Bình",
  position: "Kế toán",
};
const explanation = "“Lao động tiên tiến” do Giám đốc (Tổng giám đốc) hợp tác xã hoặc Chủ tịch";

describe("a cooperative's officer", () => {
  it("is not offered the director's titles, and reads who grants them", async () => {
    const { request } = await fixture();
    const chooser = await request({});
    expect(chooser.html).toContain("award=MERIT_CHAIR");
    expect(chooser.html).not.toMatch(/award=(WORKER_ADV|FIGHTER_BASE)/u);
    expect(chooser.text).toContain(explanation);
    const direct = await request(selection);
    expect(direct.text).toContain(explanation);
    expect(direct.html).not.toContain("personName");
  });

  it("cannot start one by form or by spreadsheet", async () => {
    const { deps, request } = await fixture();
    const single = await request(form, "POST");
    const sheet = await peopleListDriver(deps).upload("hoa", [aPerson(1)], new URLSearchParams(selection));
    for (const page of [single, sheet]) {
      expect(page.status).toBe(422);
      expect(page.text).toContain(explanation);
    }
    expect(await deps.nominations.find(form.id)).toBeUndefined();
  });

  it("can start one as soon as the register says so, although the form showed otherwise", async () => {
    const { deps, request } = await fixture();
    expect((await withRequestCache(() => request(selection))).text).toContain(explanation);
    const row = {
      id: "opened",
      kind: "competence",
      grantor: "alliance",
      awards: ["WORKER_ADV"],
      within: ["cooperative"],
    };
    await deps.registry.saveLegalChange(
      LegalChange.parse({ number: 1, at: deps.clock.now(), saved: [row], removed: [] }),
      { actor: { kind: "system" }, facts: {} },
    );
    expect((await withRequestCache(() => request(form, "POST"))).status).toBe(303);
  });

  it("can still submit a draft that was started before", async () => {
    const { deps } = await fixture();
    const nominee = { kind: "individual", name: "Bình", organisationId: "htx-po-ko" } as const;
    const draft = aDraft({ award: "WORKER_ADV", nominee });
    expect((await loadSubmitObstacles(deps, draft)).obstacles).toEqual([]);
  });

  it("can start the titles that a season opens to cooperatives, and no others", async () => {
    const { request } = await fixture({ openToCooperatives: ["WORKER_ADV"] });
    expect((await request({ ...form, award: "FIGHTER_BASE" }, "POST")).status).toBe(422);
    expect((await request(form, "POST")).location).toBe(`/nominations/${form.id}`);
  });
});
