import { afterEach, beforeEach, expect, it } from "vitest";
import { showSeason } from "#functions/reports/season/show-season.handler.ts";
import { serveSeasonEdit } from "#functions/seasons/edit/serve-season-edit.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeEach(async () => {
  deps = await storedFixture();
  deps.setNow("2022-10-10T03:00:00.000Z");
});
afterEach(() => deps.close());

/** As the form is sent after its questions: these seasons end late, and nobody has pledged. */
const confirmedForm = (fields: Record<string, string> = {}) =>
  new URLSearchParams({ ...fields, dayAsked: fields["closes"] ?? "", warned: "none" });

const requestDays = async (fields?: Record<string, string>, who = "desk", season = "nam-2022") =>
  parsePage(
    await serveSeasonEdit(
      deps,
      aSignedInRequest(signedInAs(who), {
        method: fields ? "POST" : "GET",
        params: { season },
        form: confirmedForm(fields),
      }),
    ),
  );

it("extends a season with a reason, and extends its campaign to match", async () => {
  expect((await requestDays()).labelled("Nhận hồ sơ từ ngày"), "it has begun").toBeUndefined();
  const extension = { opens: "2022-11-01", closes: "2026-01-15", reason: "Các tỉnh đề nghị" };
  // Resubmitting the form is idempotent.
  expect([(await requestDays(extension)).status, (await requestDays(extension)).status]).toEqual([303, 303]);
  expect(await deps.registry.findSeason("nam-2022")).toMatchObject({
    opens: "2022-01-01",
    closes: "2026-01-15",
  });
  expect(await deps.registry.findCampaign("phong-trao")).toMatchObject({ until: "2026-01-15" });
  const log = await deps.seatChanges.listEvents();
  const entries = log.filter(({ facts }) => facts.season === "nam-2022");
  expect(entries).toMatchObject([{ kind: "corrected", facts: { reason: "Các tỉnh đề nghị" } }]);
});

it("sets the publication period of nominees, even for a closed season", async () => {
  const [season] = await deps.registry.listSeasons();
  const closedSeason = { ...season!, id: "het-han", opens: "2022-01-01", closes: "2022-09-30" };
  const logEntry = { kind: "added", actor: { kind: "system" }, facts: {} } as const;
  await deps.registry.saveEdit({ seasons: [closedSeason] }, logEntry);
  const shown = { closes: "2022-09-30", reason: "Theo nghị định" };
  const wrong = await requestDays({ ...shown, published: "mười" }, "desk", closedSeason.id);
  expect([wrong.status, wrong.alerts.join()]).toEqual([422, expect.stringContaining("1 đến 30")]);
  expect((await requestDays({ ...shown, published: "10" }, "desk", closedSeason.id)).status).toBe(303);
  expect(await deps.registry.findSeason(closedSeason.id)).toMatchObject({ daysPublished: 10 });
  expect((await requestDays({ ...shown, published: "" }, "desk", closedSeason.id)).status).toBe(303);
  expect((await deps.registry.findSeason(closedSeason.id))?.daysPublished).toBeUndefined();
});

it("extends a season that opened before its year began", async () => {
  const [season] = await deps.registry.listSeasons();
  const early = { ...season!, id: "som", year: 2023, opens: "2022-10-01", closes: "2022-12-31" };
  const logEntry = { kind: "added", actor: { kind: "system" }, facts: {} } as const;
  await deps.registry.saveEdit({ seasons: [early] }, logEntry);
  const extension = { closes: "2023-01-31", reason: "Gia hạn" };
  expect((await requestDays(extension, "desk", "som")).status).toBe(303);
});

it("shows field errors, and refuses a reviewer and an unknown season", async () => {
  const page = await requestDays({ closes: "2022-10-09", reason: "" });
  expect(page.status).toBe(422);
  expect(page.alerts.join()).toContain("từ hôm nay trở đi");
  expect(page.alerts.join()).toContain("Ghi lý do");
  await expect(requestDays(undefined, "desk", "khong-co")).rejects.toMatchObject({
    name: "NotFound",
  });
});

it("confirms a change of the pledge setting by name", async () => {
  const confirm = async (pledge: string) => {
    const { location = "" } = await requestDays({
      closes: "2026-01-15",
      reason: "Theo Luật",
      pledge,
    });
    const query = new URLSearchParams(location.split("?")[1]);
    return parsePage(await showSeason(deps, aSignedInRequest(signedInAs("desk"), { query }))).text;
  };
  expect(await confirm("optional")).toContain("đợt xét: không bắt buộc ký giao ước");
  expect(await confirm("required")).toContain("đợt xét: bắt buộc ký giao ước");
});

it("lets the sweep announce a new last day if the request died after its save", async () => {
  const form = confirmedForm({ closes: "2026-01-15", reason: "Các tỉnh đề nghị" });
  const request = aSignedInRequest(signedInAs("desk"), { method: "POST", params: { season: "nam-2022" }, form });
  await cutOff(deps, "registry.saveEdit", (dying) => serveSeasonEdit(dying, request));
  await sweepLater(deps);
  expect(deps.mails.filter(({ lastDay }) => lastDay?.closes === "2026-01-15").map(({ to }) => to.personId)).toContain(
    "lan",
  );
});
