// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { admitLate } from "#functions/campaigns/late/admit-late.handler.ts";
import { lateAdmissionMessages } from "#functions/campaigns/late/late.messages.ts";
import { buildPledgeInvitations } from "#functions/campaigns/pledge-invitations.ts";
import { loadSubmitObstacles } from "#functions/nominations/eligibility/submit-obstacles.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { serveSeasonEdit } from "#functions/seasons/edit/serve-season-edit.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, listQueuedRecipients } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { setUpCampaign, registrationForm } from "../campaign-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const start = async (fields: Readonly<Record<string, string>> = {}) => {
  const form = new URLSearchParams(fields);
  const method = form.size > 0 ? "POST" : "GET";
  return parsePage(await startNomination(deps, aSignedInRequest(signedInAs("hoa"), { method, form })));
};
const nominateForFlag = (number: number, overrides: Readonly<Record<string, string>> = {}) =>
  start({
    id: anId("n", number),
    season: "nam-2022",
    award: "FLAG_VCA",
    who: "unit",
    ...overrides,
  });
const showPage = async (id: string) =>
  parsePage(await showDossier(deps, aSignedInRequest(signedInAs("hoa"), { params: { id } })));

describe("a season whose campaign has a registration", () => {
  it("accepts nominations for annual titles only from units that have pledged, and explains how to pledge", async () => {
    expect((await nominateForFlag(1)).status).toBe(303);
    const { year, register } = await setUpCampaign(deps);
    const registrationPath = `/campaigns/${year.id}/units/htx-po-ko`;
    const first = await start();
    expect(first.links.map(({ href }) => href)).toContain(registrationPath);
    expect(first.links.filter(({ href }) => href.includes("nam-2022&award=FLAG"))).toEqual([]);
    expect((await nominateForFlag(2)).alerts.join()).toContain("chưa ký giao ước thi đua năm 2022");
    const draft = await deps.nominations.find(anId("n", 1));
    expect((await loadSubmitObstacles(deps, draft!)).obstacles).toMatchObject([{ kind: "not-pledged" }]);
    const draftPage = await showPage(draft!.id);
    expect(draftPage.text).toContain("chỉ nộp được khi đơn vị đã ký giao ước");
    expect(draftPage.links.map(({ href }) => href)).toContain(registrationPath);
    // Awards that are not annual titles, and ad hoc seasons, need no pledge.
    expect((await nominateForFlag(3, { award: "MERIT_CHAIR" })).status).toBe(303);
    expect((await nominateForFlag(4, { season: "dot-xuat" })).status).toBe(303);
    await register("hoa", "htx-po-ko", registrationForm);
    expect((await nominateForFlag(2)).status).toBe(303);
    expect((await loadSubmitObstacles(deps, draft!)).obstacles).toEqual([]);
    expect((await showPage(draft!.id)).text).not.toContain("chỉ nộp được khi");
  });

  it("needs no pledge once the desk waives it, and a form without the setting keeps it", async () => {
    await setUpCampaign(deps);
    expect((await nominateForFlag(1)).status).not.toBe(303);
    for (const setting of [{ pledge: "optional" }, {}]) {
      const form = new URLSearchParams({
        closes: "2022-12-31",
        reason: "Theo Luật 2022",
        ...setting,
      });
      const request = { method: "POST", params: { season: "nam-2022" }, form } as const;
      expect((await serveSeasonEdit(deps, aSignedInRequest(signedInAs("desk"), request))).status).toBe(303);
    }
    expect((await nominateForFlag(1)).status).toBe(303);
    const draft = await deps.nominations.find(anId("n", 1));
    expect((await loadSubmitObstacles(deps, draft!)).obstacles).toEqual([]);
  });

  it("accepts nominations from a unit that the desk admits late, and shows the reason", async () => {
    const { year, register, findPledge } = await setUpCampaign(deps);
    deps.setNow("2022-10-10T03:00:00.000Z");
    expect((await nominateForFlag(1)).alerts.join()).toContain("hết ngày 28/02/2022");
    expect((await register("hoa", "htx-po-ko", registrationForm)).status).toBe(409);
    const admit = async (overrides: Readonly<Record<string, string>>, who = "desk") =>
      parsePage(
        await admitLate(
          deps,
          aSignedInRequest(signedInAs(who), {
            method: "POST",
            params: { campaign: year.id },
            form: new URLSearchParams({
              q: "po ko",
              unit: "htx-po-ko",
              reason: "Bão lụt",
              ...overrides,
            }),
          }),
        ),
      );
    expect((await admit({ reason: " " })).alerts.join()).toContain("Ghi lý do");
    expect((await admit({})).status).toBe(303);
    expect((await admit({ reason: "Khác" })).status).toBe(409);
    expect(deps.mails.filter(({ kind }) => kind === "pledge-admitted")).toHaveLength(1);
    expect((await nominateForFlag(1)).alerts.join()).toContain("được đăng ký thi đua năm 2022 muộn");
    expect((await register("hoa", "htx-po-ko")).text).toContain("Bão lụt");
    await register("hoa", "htx-po-ko", registrationForm);
    await register("hoa", "htx-po-ko", { ...registrationForm, "figure-0": "1" });
    expect(await findPledge("htx-po-ko")).toMatchObject({
      late: { reason: "Bão lụt", by: "Nguyễn Thị Sổ" },
      targets: [{ figure: 2500 }],
    });
    expect((await nominateForFlag(1)).status).toBe(303);
  });
});

it("does not remind alliances that have already signed", async () => {
  const { year, byLink } = await setUpCampaign(deps);
  await byLink("an-kon-tum", registrationForm);
  expect(await buildPledgeInvitations(deps, year, { name: "d20220224", again: true })).toHaveLength(4);
});

describe("a late admission", () => {
  const { errors } = lateAdmissionMessages.vi;
  const admitPoKo = async (campaign: string) => {
    const form = new URLSearchParams({ q: "po ko", unit: "htx-po-ko", reason: "Bão lụt" });
    const request = aSignedInRequest(signedInAs("desk"), { method: "POST", params: { campaign }, form });
    return parsePage(await withoutWrites(deps, () => admitLate(deps, request)));
  };

  it("is refused to the stand-in of a desk member who works for the unit", async () => {
    const { year } = await setUpCampaign(deps);
    const roles = [{ personId: "desk", role: "officer", organisationId: "htx-po-ko", from: "2020-01-01" }];
    await deps.importRegistryFile(RegistryFile.parse({ roles }));
    const { person } = signedInAs("admin");
    const seats = [
      { ...signedInAs("desk").seats[0]!, personId: person.id, isStandIn: true as const, givenBy: ["desk"] },
    ];
    const form = new URLSearchParams({ q: "po ko", unit: "htx-po-ko", reason: "Bão lụt" });
    const request = aSignedInRequest({ person, seats }, { method: "POST", params: { campaign: year.id }, form });
    expect((await withoutWrites(deps, () => admitLate(deps, request))).status).toBe(403);
  });

  it.each([
    ["desk", false],
    ["admin", true],
  ])("of the desk member's unit is offered to %s: %s", async (who, isOffered) => {
    const { year } = await setUpCampaign(deps);
    const { person, seats } = signedInAs(who);
    const officer = { personId: "desk", role: "officer", organisationId: "htx-po-ko", from: "2020-01-01" } as const;
    const viewer = { person, seats: who === "desk" ? [...seats, officer] : seats };
    const request = aSignedInRequest(viewer, { params: { campaign: year.id }, query: new URLSearchParams("q=po ko") });
    const { html, text } = parsePage(await admitLate(deps, request));
    expect([html.includes('value="htx-po-ko"'), text.includes(errors.ownUnit)]).toEqual([isOffered, !isOffered]);
  });

  it("is refused for a unit that has already signed", async () => {
    const { year, register } = await setUpCampaign(deps);
    await register("hoa", "htx-po-ko", registrationForm);
    const { status, alerts } = await admitPoKo(year.id);
    expect([status, alerts.join()]).toEqual([422, expect.stringContaining(errors.signed)]);
  });

  it("is refused for a unit whose province has no alliance", async () => {
    const { year } = await setUpCampaign(deps);
    const organisations = [{ ...(await deps.registry.findOrganisation("lm-kon-tum"))!, until: "2021-12-31" }];
    await deps.importRegistryFile(RegistryFile.parse({ organisations }));
    const { status, alerts, html } = await admitPoKo(year.id);
    expect(html).toContain('value="htx-po-ko"');
    expect([status, alerts.join()]).toEqual([422, expect.stringContaining(errors.noAlliance)]);
  });
});

it("queues the unit's email with its late admission", async () => {
  const { year } = await setUpCampaign(deps);
  deps.setNow("2022-10-10T03:00:00.000Z");
  const form = new URLSearchParams({ q: "po ko", unit: "htx-po-ko", reason: "Bão lụt" });
  const request = aSignedInRequest(signedInAs("desk"), { method: "POST", params: { campaign: year.id }, form });
  await cutOff(deps, "registry.savePledge", (dying) => admitLate(dying, request));
  expect(await listQueuedRecipients("pledge-admitted")).toEqual(["hoa"]);
});
