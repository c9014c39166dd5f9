// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { loadScoringScale } from "#functions/nominations/scores/scoring-scale.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import { serveSeasonEdit } from "#functions/seasons/edit/serve-season-edit.ts";
import { openProvinceSeason } from "#functions/seasons/open-province-season.handler.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { sampleCriteria } from "#test/functions/nominations/scores/scale-fixture.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { paperSeason, visitNational, visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { type SubmissionFixture, submissionFixture } from "./submission-fixture.ts";

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const system = { kind: "system" } as const;
const saveSeasons = (...seasons: Season[]) =>
  deps.registry.saveEdit({ seasons }, { kind: "corrected", actor: system, facts: {} });

describe("a province's season", () => {
  const form = { kind: "annual", name: "Đợt mới", year: "2022", opens: "10/10/2022", closes: "30/12/2022", flags: "1" };
  const asksMedal = { ...form, awards: "MEDAL_COOP_PAPER" };
  const params = { season: paperSeason.id };

  it("offers national awards on paper while the system serves that province alone", async () => {
    expect((await serveSeasonEdit(deps, visitProvince("lan", { params }))).body).toContain("MEDAL_COOP_PAPER");
    expect((await openProvinceSeason(deps, visitProvince("lan", { form: asksMedal }))).status).toBe(303);
  });

  it.each([
    ["on the national system", visitNational, "lan"],
    ["to another province", visitProvince, "binh"],
  ])("offers none %s", async (_case, visit, who) => {
    expect((await openProvinceSeason(deps, visit(who))).body).not.toContain("_PAPER");
    const refused = await withoutWrites(deps, () => openProvinceSeason(deps, visit(who, { form: asksMedal })));
    expect(refused.status).toBe(422);
  });

  it("gains none by an edit on the national system", async () => {
    const edit = visitNational("lan", { params, form: { awards: "MEDAL_COOP_PAPER" } });
    expect((await withoutWrites(deps, () => serveSeasonEdit(deps, edit))).status).toBe(422);
  });

  it("keeps those that it has on the national system, but does not pass them on", async () => {
    await saveSeasons(paperSeason);
    expect((await serveSeasonEdit(deps, visitNational("lan", { params }))).body).toContain("MEDAL_COOP_PAPER");
    expect((await openProvinceSeason(deps, visitNational("lan"))).body).not.toContain("_PAPER");
  });

  it("gets none from a registry file", () => {
    expect(RegistryFile.safeParse({ seasons: [paperSeason] }).success).toBe(false);
  });
});

describe("a national award on paper", () => {
  beforeEach(() => saveSeasons(paperSeason));

  /** Hoa nominates her unit, or for the medal its director. Returns the last page that she sees. */
  async function nominate(number: number, award: AwardCode, season = paperSeason.id) {
    const id = anId("n", number);
    const isPerson = !getAward(award).for.includes("collective");
    const who = isPerson ? { who: "person", personName: "A Blong", position: "Giám đốc" } : { who: "unit" };
    const started = await startNomination(deps, visitProvince("hoa", { form: { id, season, award, ...who } }));
    if (started.status !== 303) return parsePage(started);
    const post = (form: Record<string, string>) => visitProvince("hoa", { params: { id }, form });
    const { nominee } = (await deps.nominations.find(id))!;
    await describeNomination(
      deps,
      post({ nomineeName: nominee.name, position: nominee.position ?? "", achievements: "Tốt.", earlierAwards: "" }),
    );
    const before = (await deps.nominations.find(id))!;
    const files = getAward(award).required.map((slot) => anAcceptedFile(id, slot));
    const { version } = await deps.nominations.save({ before, after: before, events: [], files });
    return parsePage(await submitNomination(deps, post({ seen: String(version) })));
  }
  const change = async (number: number, changes: Partial<Nomination>) => {
    const before = (await deps.nominations.find(anId("n", number)))!;
    await deps.nominations.save({ before, after: { ...before, ...changes }, events: [] });
  };

  it("is listed under the national Alliance", async () => {
    const { text } = parsePage(await startNomination(deps, visitProvince("hoa")));
    expect(text).toMatch(/Liên minh HTX Việt Nam xét tặng 4 hình thức/u);
  });

  it("goes on beside the Committee's certificate, but not beside the other national one", async () => {
    expect((await nominate(1, "MERIT_PROVINCE")).status).toBe(303);
    expect((await nominate(2, "MERIT_CHAIR_PAPER")).status).toBe(303);
    const { route } = (await deps.nominations.find(anId("n", 2)))!;
    expect(route.map(({ name }) => name)).toEqual(["province-review", "dispatch"]);
    const third = await nominate(3, "MERIT_BCH_PAPER");
    expect([third.status, third.text]).toEqual([422, expect.stringContaining(getAward("MERIT_CHAIR").name.vi)]);
  });

  it.each([
    ["FLAG_VCA_PAPER", paperSeason.id, "FLAG_VCA", "nam-2022"],
    ["MEDAL_COOP_PAPER", paperSeason.id, "MEDAL_COOP", "nam-2022"],
    ["MEDAL_COOP", "nam-2022", "MEDAL_COOP_PAPER", paperSeason.id],
  ] as const)("shares its claim with the other route: %s first", async (first, firstSeason, second, secondSeason) => {
    expect((await nominate(1, first, firstSeason)).status).toBe(303);
    expect((await nominate(2, second, secondSeason)).text).toContain("Đã có hồ sơ khác cho cùng đối tượng");
  });

  it("keeps a medal's claim until an answer without the medal is recorded", async () => {
    const later = { ...paperSeason, id: "lm-kon-tum-dot-2", name: "Đợt 2" };
    await saveSeasons(later);
    await nominate(1, "MEDAL_COOP_PAPER");
    await change(1, { state: "closed", ending: "proposed" });
    expect((await nominate(2, "MEDAL_COOP_PAPER", later.id)).text).toContain("phải ghi nhận văn bản trả lời");
    const answer = { number: "5/QĐ", date: "2022-10-10", issuer: "Liên minh", award: "MERIT_CHAIR_PAPER" } as const;
    await change(1, { grantorAnswer: answer });
    expect((await nominate(3, "MEDAL_COOP_PAPER", later.id)).status).toBe(303);
  });

  it("is not scored on the bloc's scale", async () => {
    const bloc = { id: "khoi-1", name: "Khối 1", year: 2022, allianceId: "lm-kon-tum", leader: "htx-po-ko" };
    await deps.importRegistryFile(RegistryFile.parse({ clusters: [{ ...bloc, members: ["htx-po-ko", "htx-khac"] }] }));
    const scale = { clusterId: bloc.id, allianceId: bloc.allianceId, year: 2022, criteria: sampleCriteria };
    await deps.registry.saveScale(scale, { actor: system, facts: {} });
    const unit = { allianceId: bloc.allianceId, ownerId: "htx-po-ko", seasonId: paperSeason.id };
    expect(await loadScoringScale(deps, { ...unit, award: "FLAG_PROVINCE" })).toBeDefined();
    expect(await loadScoringScale(deps, { ...unit, award: "FLAG_VCA_PAPER" })).toBeUndefined();
  });

  describe("in a submission", () => {
    const query = `?alliance=lm-kon-tum&season=${paperSeason.id}&kind=proposal`;
    const [ofCommittee, ofAlliance] = [anId("n", 1), anId("n", 2)];
    const heading = { date: "10/10/2022", signer: "Trần Bình", signsAs: "own", number: "7", addressee: "Liên minh" };
    const draw = (address: string, ...ids: string[]) =>
      deps.request("lan", address, {
        fields: [...Object.entries(heading), ...ids.map((id): [string, string] => ["listed", id])],
      });
    beforeEach(async () => {
      await deps.saveAtDispatch({ id: ofCommittee });
      await deps.saveAtDispatch({ id: ofAlliance, award: "MERIT_CHAIR_PAPER" });
    });

    it("has its own form, which addresses the national Alliance", async () => {
      const { links, html } = parsePage(await deps.request("lan", query));
      expect(html).not.toContain(ofAlliance);
      const { href } = links.find(({ text }) => text.includes("gửi Liên minh HTX Việt Nam"))!;
      const national = parsePage(await deps.request("lan", href.slice(href.indexOf("?"))));
      expect(national.labelled("Kính gửi")?.getAttribute("value")).toBe("Liên minh Hợp tác xã Việt Nam");
      expect([national.html.includes(ofAlliance), national.html.includes(ofCommittee)]).toEqual([true, false]);
    });

    it.each([query, `${query}&to=national`])("is never mixed with another award at %s", async (address) => {
      expect((await withoutWrites(deps, () => draw(address, ofCommittee, ofAlliance))).status).toBe(422);
    });

    it("is answered only with another one, which enters the history under its national code", async () => {
      const id = parsePage(await draw(`${query}&to=national`, ofAlliance))
        .location!.split("/")
        .at(-1)!;
      await deps.uploadScan(id, "submission-letter");
      await deps.request("lan", id, { fields: { how: "scan" } });
      await deps.uploadScan(id, "evidence");
      const answerWith = (award: string) => {
        const citation = { number: "5/QĐ-LMHTXVN", date: "10/10/2022", issuer: "Liên minh" };
        return deps.request("lan", id, {
          fields: { ...citation, granted: ofAlliance, [`award-${ofAlliance}`]: award },
        });
      };
      expect((await answerWith("MERIT_PROVINCE")).status).toBe(422);
      await answerWith("MERIT_BCH_PAPER");
      expect((await deps.nominations.find(ofAlliance))?.grantorAnswer?.award).toBe("MERIT_BCH_PAPER");
      expect(await deps.earlierAwards.listByOrganisation("htx-po-ko")).toMatchObject([{ award: "MERIT_BCH" }]);
    });
  });
});
