import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { askToConfirm } from "../../../../functions/nominations/confirm/ask-to-confirm.ts";
import { confirmByLink } from "../../../../functions/nominations/confirm/confirm-by-link.ts";
import { describeNomination } from "../../../../functions/nominations/describe/describe-nomination.ts";
import { openStage } from "../../../../functions/nominations/stages/open-stage.ts";
import { startNomination } from "../../../../functions/nominations/start/start-nomination.ts";
import { submitNomination } from "../../../../functions/nominations/submit/submit-nomination.ts";
import { FactName } from "../../../../schemas/writing.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { anAcceptedFile, flagPapers } from "../../../support/a-nomination.ts";
import { visitBy, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { signedIn } from "../../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

const id = anId("n", 1);
type Page = typeof describeNomination | typeof askToConfirm | typeof submitNomination;
const post = (page: Page, who: string, fields: Record<string, string> = {}) =>
  page(world)(
    visitBy(signedIn(who), {
      method: "POST",
      params: { id },
      path: `/nominations/${id}`,
      form: new URLSearchParams(fields),
    }),
  );
const begin = (who: string, unit = "htx-po-ko") =>
  startNomination(world)(
    visitBy(signedIn(who), {
      method: "POST",
      form: new URLSearchParams({
        id,
        unit,
        season: "dot-xuat",
        award: "FLAG_VCA",
        who: "unit",
      }),
    }),
  );
const write = (achievements: string) =>
  post(describeNomination, "lan", { nomineeName: "HTX Pô Kô", achievements, earlierAwards: "" });

/** A whole dossier that Lan, who reviews in Kon Tum, writes for HTX Pô Kô. */
const written = async () => {
  expect((await begin("lan")).status).toBe(303);
  expect((await write("Doanh thu 2 tỷ.")).status).toBe(303);
  const before = await world.nomination(1);
  const files = flagPapers.map((slot) => anAcceptedFile(id, slot));
  await world.nominations.save({ before, after: before, events: [], files });
};
const ask = async () => {
  await post(askToConfirm, "lan");
  return world.mailedTokens("facts", "hoa").at(-1) ?? "";
};
const factsVisit = visitByLink("facts");

/** Answers as the page that somebody sees asks for it. */
const answer = async (token: string, given: Partial<Record<FactName, string>>) => {
  const body = String((await confirmByLink(world)(factsVisit(token))).body);
  const fields = new URLSearchParams();
  for (const [name, said] of Object.entries(given)) {
    fields.set(name, said === "right" ? "right" : "wrong");
    fields.set(`${name}-wrong`, said === "right" ? "" : said);
    const seen = new RegExp(`name="${name}-seen" value="(\\w+)"`).exec(body)?.[1];
    fields.set(`${name}-seen`, seen ?? "");
  }
  return confirmByLink(world)(factsVisit(token, fields));
};
const all = Object.fromEntries(FactName.options.map((name) => [name, "right"]));
const submit = async (who = "lan") =>
  post(submitNomination, who, { seen: String((await world.nomination(1)).version) });

describe("a dossier that a provincial reviewer writes for a cooperative", () => {
  it("goes out only when its officer has confirmed each part as it is, and says who did what", async () => {
    await written();
    expect((await submit()).status).toBe(422);
    const first = await ask();
    expect((await answer(first, { ...all, achievements: "Doanh thu là 3 tỷ" })).status).toBe(303);
    expect(world.mails.at(-1)).toMatchObject({ kind: "facts-answered", to: { personId: "lan" } });
    expect(world.mails.at(-1)?.text).toContain("Doanh thu là 3 tỷ");
    await write("Doanh thu 3 tỷ.");
    expect(String((await submit()).body)).toContain("chưa xác nhận: Tóm tắt thành tích.");

    const second = await ask();
    expect((await answer(first, { achievements: "right" })).status).toBe(410);
    expect((await answer(second, { achievements: "right" })).status).toBe(303);
    expect((await submit()).status).toBe(303);
    expect((await world.nominations.dossier(id, 1))?.written).toEqual({
      by: "Y Lan, Liên minh HTX tỉnh Kon Tum",
      confirmedBy: "Y Hoa",
    });
    expect(await world.kinds(1)).toEqual([
      "drafted",
      "described",
      "facts-disputed",
      "described",
      "facts-confirmed",
      "submitted",
    ]);
    expect(String((await confirmByLink(world)(factsVisit(second))).body)).toContain("đã được nộp");
  });

  it("is never reviewed by whoever wrote it: another reviewer is asked, or the desk", async () => {
    await written();
    await answer(await ask(), all);
    await submit();
    const opened = { nominationId: id, current: 0, visit: 1, taskToken: "a token" };
    await openStage(world)(opened);
    expect(world.tokens("lan")).toEqual([]);
    expect(world.mails.at(-1)).toMatchObject({ kind: "review-recused", to: { personId: "desk" } });
    const role = { role: "reviewer", organisationId: "lm-kon-tum", from: "2022-01-01" };
    await world.registry.load(RegistryFile.parse({ roles: [{ ...role, personId: "khac" }] }));
    await openStage(world)(opened);
    expect([world.tokens("lan").length, world.tokens("khac").length]).toEqual([0, 1]);
  });

  it("is confirmed by nobody who only looks, says nothing, or wrote it", async () => {
    await written();
    const token = await ask();
    for (let looks = 0; looks < 3; looks += 1) await confirmByLink(world)(factsVisit(token));
    expect((await answer(token, {})).status).toBe(422);
    expect((await answer(token, { papers: "" })).status).toBe(422);
    const stale = { achievements: "right", "achievements-seen": "0".repeat(64) };
    expect((await confirmByLink(world)(factsVisit(token, stale))).status).toBe(409);
    const twin = { id: "lan-hai", name: "Y Lan", email: "lan2@kontum.example" };
    const seat = { role: "officer", organisationId: "htx-po-ko", from: "2022-01-01" };
    const roles = [{ ...seat, personId: twin.id }];
    await world.registry.load(RegistryFile.parse({ people: [twin], roles }));
    await write("Doanh thu 4 tỷ.");
    await ask();
    expect(world.mailedTokens("facts", twin.id)).toEqual([]);
    expect((await world.nomination(1)).writing?.checked).toEqual({});
  });

  it("keeps what two officers confirm at the same moment", async () => {
    await written();
    const token = await ask();
    await Promise.all([
      answer(token, { nominee: "right", papers: "right" }),
      answer(token, { achievements: "right", earlierAwards: "right" }),
    ]);
    expect((await submit("hoa")).status).toBe(303);
  });

  it("is begun for cooperatives of the own province alone", async () => {
    await expect(begin("binh")).rejects.toMatchObject({ name: "NotFound" });
    await expect(begin("khac")).rejects.toMatchObject({ name: "NotFound" });
    expect((await begin("desk", "htx-quy-anh")).status).toBe(303);
    await expect(post(describeNomination, "lan")).rejects.toMatchObject({ name: "NotFound" });
  });
});
