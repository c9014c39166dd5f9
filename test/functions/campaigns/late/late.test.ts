import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { askAlliances } from "../../../../functions/campaigns/ask-alliances.ts";
import { admitLate } from "../../../../functions/campaigns/late/admit-late.ts";
import { showNomination } from "../../../../functions/nominations/follow/show-nomination.ts";
import { startNomination } from "../../../../functions/nominations/start/start-nomination.ts";
import { hindrances } from "../../../../functions/nominations/submit-dossier.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { storedWorld, type StoredWorld } from "../../../support/stored-fixture.ts";
import { aCampaign, registering } from "../a-campaign.ts";

let world: StoredWorld;
beforeEach(async () => {
  world = await storedWorld();
});
afterEach(() => world.close());

const start = async (fields: Readonly<Record<string, string>> = {}) => {
  const form = new URLSearchParams(fields);
  const method = form.size > 0 ? "POST" : "GET";
  return pageOf(await startNomination(world)(visitBy(signedIn("hoa"), { method, form })));
};
const flag = (number: number, more: Readonly<Record<string, string>> = {}) =>
  start({ id: anId("n", number), season: "nam-2022", award: "FLAG_VCA", who: "unit", ...more });
const look = async (id: string) =>
  pageOf(await showNomination(world)(visitBy(signedIn("hoa"), { params: { id } })));

describe("a season whose campaign could be registered for", () => {
  it("takes the year's titles only from units that have pledged, and says what to do", async () => {
    expect((await flag(1)).status).toBe(303);
    const { year, register } = await aCampaign(world);
    const there = `/campaigns/${year.id}/units/htx-po-ko`;
    const first = await start();
    expect(first.links.map(({ href }) => href)).toContain(there);
    expect(first.links.filter(({ href }) => href.includes("nam-2022&award=FLAG"))).toEqual([]);
    expect((await flag(2)).alerts.join()).toContain("chưa ký giao ước thi đua năm 2022");
    const draft = await world.nominations.find(anId("n", 1));
    expect((await hindrances(world, draft!)).obstacles).toMatchObject([{ kind: "not-pledged" }]);
    const begun = await look(draft!.id);
    expect(begun.text).toContain("chỉ nộp được khi đơn vị đã ký giao ước");
    expect(begun.links.map(({ href }) => href)).toContain(there);
    // What is not given each year, or for something else than the year.
    expect((await flag(3, { award: "MERIT_CHAIR" })).status).toBe(303);
    expect((await flag(4, { season: "dot-xuat" })).status).toBe(303);
    await register("hoa", "htx-po-ko", registering);
    expect((await flag(2)).status).toBe(303);
    expect((await hindrances(world, draft!)).obstacles).toEqual([]);
    expect((await look(draft!.id)).text).not.toContain("chỉ nộp được khi");
  });

  it("takes them from one that the desk admits late, for a reason that is shown", async () => {
    const { year, register, pledgeOf } = await aCampaign(world);
    world.setNow("2022-10-10T03:00:00.000Z");
    expect((await flag(1)).alerts.join()).toContain("hết ngày 28/02/2022");
    expect((await register("hoa", "htx-po-ko", registering)).status).toBe(409);
    const admit = async (more: Readonly<Record<string, string>>, who = "desk") =>
      pageOf(
        await admitLate(world)(
          visitBy(signedIn(who), {
            method: "POST",
            params: { campaign: year.id },
            form: new URLSearchParams({
              q: "po ko",
              unit: "htx-po-ko",
              reason: "Bão lụt",
              ...more,
            }),
          }),
        ),
      );
    expect((await admit({ reason: " " })).alerts.join()).toContain("Ghi lý do");
    await expect(admit({}, "lan")).rejects.toMatchObject({ name: "Forbidden" });
    expect((await admit({})).status).toBe(303);
    expect((await admit({ reason: "Khác" })).status).toBe(303);
    expect(world.mails.filter(({ kind }) => kind === "pledge-admitted")).toHaveLength(1);
    expect((await flag(1)).alerts.join()).toContain("được đăng ký thi đua năm 2022 muộn");
    expect((await register("hoa", "htx-po-ko")).text).toContain("Bão lụt");
    await register("hoa", "htx-po-ko", registering);
    await register("hoa", "htx-po-ko", { ...registering, "figure-0": "1" });
    expect(await pledgeOf("htx-po-ko")).toMatchObject({
      late: { reason: "Bão lụt", by: "Nguyễn Thị Sổ" },
      targets: [{ figure: 2500 }],
    });
    expect((await flag(1)).status).toBe(303);
  });
});

it("alliances that have signed are not asked again", async () => {
  const { year, byLink } = await aCampaign(world);
  await byLink("an-kon-tum", registering);
  expect(await askAlliances(world)(year, { name: "d20220224", again: true })).toHaveLength(4);
});
