// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { copyFormerNames } from "#functions/adapters/dynamodb/migrations/papers/copy-former-names.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { correctName } from "#functions/decisions/amend/correct-name.ts";
import { startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { endedDecisionDigest } from "#schemas/rules/decisions/decision-digest.rules.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { createTitlesWorld, type TitlesWorld } from "../standing/titles-world.ts";

let world: TitlesWorld;
beforeEach(async () => {
  world = await createTitlesWorld();
});
afterEach(() => world.deps.close());

const person = (name: string): Nominee => ({
  kind: "individual",
  name,
  position: "Kế toán",
  organisationId: "htx-quy-anh",
});
const [typo, right] = ["Lê Văn An", "Lê Văn Ân"];
const [whole, deducted] = [2_530_000, 1_770_000];

it("asks whose the old name is, lists its other awards, and drafts nothing without an answer", async () => {
  await world.grant("WORKER_ADV", person(typo));
  const later = await world.grant("FIGHTER_BASE", person(typo));

  const { page } = await world.postRenaming(later, right, undefined, { action: "preview" });
  expect(page.text).toContain(`“${typo}” có phải tên của một người khác`);
  expect(page.text).toContain("Khen thưởng khác của tên cũ: Lao động tiên tiến (2022).");
  expect((await withoutWrites(world.deps, () => world.postRenaming(later, right))).page.status).toBe(422);
});

it("lists the awards of the new name too, which may be a colleague's", async () => {
  await world.grant("WORKER_ADV", person(right));
  const title = await world.grant("FIGHTER_BASE", person(typo));
  const { page } = await world.postRenaming(title, right, undefined, { action: "preview" });
  expect(page.text).toContain(`Tên mới “${right}” đã có khen thưởng: Lao động tiên tiến (2022).`);
});

it("does not take the same form with another answer for a repeat", async () => {
  const title = await world.grant("WORKER_ADV", person(typo));
  const { id } = await world.postRenaming(title, right, "own");
  const again = async (whose: "another" | "own") =>
    (await world.postRenaming(title, right, whose, { decision: id })).page.status;
  expect([await again("own"), await again("another")]).toEqual([303, 409]);
});

it("pays a colleague in full whose name was the typo, and follows a changed answer", async () => {
  const earlier = await world.grant("WORKER_ADV", person(typo));
  const colleagues = await world.grant("FIGHTER_BASE", person(typo));
  await world.rename(earlier, right, "another");
  expect(await world.readPrize(colleagues)).toBe(whole);

  const hash = async () => endedDecisionDigest(await world.deps.getDecision(earlier.id), world.deps.hasher);
  const before = await hash();
  expect((await world.openQuestion(earlier, typo, { whose: "own" })).status).toBe(303);
  expect([await world.readPrize(colleagues), await hash()]).toEqual([deducted, before]);
  expect((await world.deps.nominations.find(earlier.awardees[0]!.nominationId))?.formerNames).toMatchObject([
    { name: typo, whose: "own" },
  ]);
});

it.each(["earlier", "later"] as const)("pays once if a typo marked the %s title as a namesake's", async (which) => {
  const grant = (award: AwardCode, isMistyped: boolean) =>
    world.grant(award, isMistyped ? { ...person(typo), namesake: "Kế toán" } : person(right));
  const titles = {
    earlier: await grant("WORKER_ADV", which === "earlier"),
    later: await grant("FIGHTER_BASE", which === "later"),
  };
  await world.rename(titles[which], right, "another");
  expect(await world.readPrize(titles.later)).toBe(deducted);
});

it("pays once if the other title bears the middle name of two amendments", async () => {
  const earlier = await world.grant("WORKER_ADV", person(typo));
  await world.rename(earlier, right, "own");
  const later = await world.grant("FIGHTER_BASE", person(right));
  await world.rename(earlier, "Lê Văn Ấn", "own");
  expect(await world.readPrize(later)).toBe(deducted);
});

it.each([
  ["short", 0],
  ["long", 5],
])("pays once on a %s list if only a certificate's amendment joins the two titles' names", async (_, unitCount) => {
  await world.grant("WORKER_ADV", person(typo));
  await world.rename(await world.grant("MERIT_CHAIR", person(typo)), right, "own");

  const units = sampleRegistry.organisations.filter(({ id }) => id !== "htx-quy-anh").slice(0, unitCount);
  const bystanders = units.map(({ id }) => ({ ...person(right), organisationId: id }));
  const later = await world.grant("FIGHTER_BASE", person(right), ...bystanders);
  expect(await world.readPrize(later)).toBe(deducted);
});

it("deducts nothing from a team for a title that was corrected to its unit's", async () => {
  const team: Nominee = { kind: "collective", name: "Phòng Kế toán", organisationId: "htx-quy-anh" };
  const unit = sampleRegistry.organisations.find(({ id }) => id === team.organisationId)!;
  await world.rename(await world.grant("TEAM_ADV", team), unit.name);
  expect(await world.readPrize(await world.grant("TEAM_EXCELLENT", team))).toBe(3_800_000);
});

it.each([
  ["own", deducted],
  ["another", whole],
])("follows the answer %s about a typo that was mended before signing", async (whose, prize) => {
  const draft = await world.draft("WORKER_ADV", person(typo));
  const mend = async (fields: Record<string, string>) => {
    const request = world.ask({ id: draft.id }, { nomination: draft.awardees[0]!.nominationId }, fields);
    return (await correctName(world.deps, request)).status;
  };
  expect([await mend({ name: right }), await mend({ name: right, whose })]).toEqual([422, 303]);

  await world.publish(draft);
  expect(await world.readPrize(await world.grant("FIGHTER_BASE", person(typo)))).toBe(prize);
});

it("links nothing by an amendment without an answer, and asks on its pages and on both lists", async () => {
  const earlier = await world.grant("WORKER_ADV", person(typo));
  const later = await world.grant("FIGHTER_BASE", person(typo));
  const id = world.deps.random.id("d");
  const changes = [{ nominationId: earlier.awardees[0]!.nominationId, part: "name", to: right }] as const;
  const terms = { reason: "Đánh máy nhầm.", basis: "Luật", askedBy: "Ban Tổ chức", nominationIds: [] };
  await startAmendment(world.deps, { id, original: earlier.id, act: "correct", changes, ...terms });
  const amendment = await world.deps.publish(await world.deps.getDecision(id));

  // An older release's row has no former names until it is migrated.
  await world.deps.registry.recordAwards([
    {
      ...(await world.deps.registry.listPastAwards("htx-quy-anh")).find(({ correctedTo }) => correctedTo)!,
      formerNames: undefined,
    },
  ]);
  await copyFormerNames({ table: dynamoWorkTable(localConfig.tables.work), scanner: scanFromStart() });

  const listAsking = async () => [
    ...(await Promise.all([earlier, amendment].map(world.openPage))).map(({ text }) =>
      text.includes("Cần trả lời tên cũ"),
    ),
    ...(await Promise.all([earlier, later].map(world.readList))).map(({ notes }) =>
      /STT 1: .* số 01\/QĐ-LMHTXVN: tên cũ “Lê Văn An”/u.test(notes.join("\n")),
    ),
  ];
  expect([await world.readPrize(later), await listAsking()]).toEqual([whole, [true, true, true, true]]);

  await world.openQuestion(earlier, typo, { whose: "own" });
  expect([await world.readPrize(later), await listAsking()]).toEqual([deducted, [false, false, false, false]]);
});
