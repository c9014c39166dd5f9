// @module-tag premerge

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import type { Decision } from "#schemas/decision.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { createTitlesWorld, parseRecovered, type TitlesWorld } from "../standing/titles-world.ts";

let world: TitlesWorld;
let restore: () => void;
beforeAll(async () => {
  world = await createTitlesWorld();
  restore = world.deps.keep();
});
afterEach(() => {
  restore();
});
afterAll(() => world.deps.close());

const hien: Nominee = { kind: "individual", name: "Ka Hiên", position: "Kế toán", organisationId: "htx-quy-anh" };
/** The prizes are 760,000 and 2,530,000 đồng. */
const titles = { lower: "WORKER_ADV", higher: "FIGHTER_BASE" } as const;
type Title = keyof typeof titles;

const readPrizes = (...decisions: Decision[]) => Promise.all(decisions.map(world.readPrize));

it.each([
  ["+lower +higher -higher -lower", [760_000, 1_770_000, -1_770_000, -760_000]],
  ["+lower +higher -lower -higher", [760_000, 1_770_000, 0, -2_530_000]],
  ["+higher +lower -higher -lower", [2_530_000, 0, -1_770_000, -760_000]],
  ["+higher +lower -lower -higher", [2_530_000, 0, 0, -2_530_000]],
  ["+higher -higher +lower", [2_530_000, -2_530_000, 760_000]],
])("keeps the accountant's book, the lists and the season's workbook equal through %s", async (acts, expected) => {
  const granted = new Map<Title, Decision>();
  const recovered = new Map<Decision, number>();
  const book: number[] = [];
  for (const act of acts.split(" ")) {
    const title = act.slice(1) as Title;
    if (act.startsWith("+")) {
      granted.set(title, await world.grant(titles[title], hien));
      book.push(await world.readPrize(granted.get(title)!));
    } else {
      const revocation = await world.revoke(granted.get(title)!);
      recovered.set(revocation, await world.readRecovered(revocation));
      book.push(0 - recovered.get(revocation)!);
    }

    const [summary] = await world.readHandOver();
    expect([sum(await readPrizes(...granted.values())), summary?.rows.at(-1)?.at(-1)]).toEqual([sum(book), sum(book)]);
  }
  expect(book).toEqual(expected);
  expect(await Promise.all([...recovered.keys()].map(world.readRecovered))).toEqual([...recovered.values()]);
});

it("keeps a revoked row on a list of many units, and leaves the other list alone", async () => {
  const units = sampleRegistry.organisations.filter(({ id }) => id !== hien.organisationId).slice(0, 5);
  const nominees = [hien, ...units.map(({ id }) => ({ ...hien, organisationId: id }))];
  const [lower, higher] = [await world.grant(titles.lower, ...nominees), await world.grant(titles.higher, ...nominees)];
  await world.revoke(lower);

  expect(await readPrizes(lower, higher)).toEqual([760_000, 1_770_000]);
  expect((await world.readList(lower)).rows[0]?.[7]).toMatch(/^Đã bị hủy bỏ, không trao bằng\. .* số 02\//u);
});

it("does not take a renamed certificate of another year for a title", async () => {
  const certificate = await world.draft("MERIT_CHAIR", { ...hien, name: "Ka Hiền" });
  await world.rename(
    await world.publish(await world.deps.decisions.save({ ...certificate, year: 2021 })),
    hien.name,
    "own",
  );
  await world.grant(titles.lower, { ...hien, name: "Ka Thủy" });
  expect(await world.readRecovered(await world.revoke(await world.grant(titles.higher, hien)))).toBe(2_530_000);
});

it("shows its signer what a revocation recovers, and that the kept title is being revoked too", async () => {
  const [lower, higher] = [await world.grant(titles.lower, hien), await world.grant(titles.higher, hien)];
  const draft = await world.deps.draftAmendment(higher, "revoke");
  const { text } = await world.deps.presentToSigner(draft);
  expect([parseRecovered(text), text.includes("cũng đang được trình hủy bỏ")]).toEqual([1_770_000, false]);
  expect(await world.readRecoveryTable(draft)).toEqual([[2_530_000, 760_000, 1_770_000]]);

  await world.deps.draftAmendment(lower, "revoke");
  expect((await world.openPage(draft)).text).toContain("cũng đang được trình hủy bỏ");
  expect(await readPrizes(lower, higher)).toEqual([760_000, 1_770_000]);
});

it("tabulates every awardee, also one who keeps nothing", async () => {
  const revocation = await world.revoke(await world.grant(titles.higher, hien));
  expect(await world.readRecoveryTable(revocation)).toEqual([[2_530_000, 0, 2_530_000]]);
});

it("strikes a kept sum that a later revocation recovered, cites that paper, and keeps its own total", async () => {
  const [lower, higher] = [await world.grant(titles.lower, hien), await world.grant(titles.higher, hien)];
  const first = await world.revoke(higher);
  expect((await world.openPage(first)).html).not.toContain("<s>");

  await world.revoke(lower);
  const { html, text } = await world.openPage(first);
  expect(html).toMatch(/<s><span[^>]*>760\.000 đồng/u);
  expect(text).toMatch(/số 01\/QĐ-LMHTXVN sau đó cũng bị hủy bỏ\. .* số 04\/QĐ-LMHTXVN/u);
  expect([text.includes("Còn danh hiệu"), parseRecovered(text)]).toEqual([false, 1_770_000]);
});

it("counts a restored revocation from its day, although its own record is a draft again", async () => {
  const { deps } = world;
  const higher = await world.grant(titles.higher, hien);
  const revocation = await world.revoke(higher);
  await deps.decisions.save({ ...revocation, publishedAt: undefined });
  const restoredAmendments = [{ by: revocation.id, reason: "Theo kết quả rà soát." }];
  await deps.decisions.save({ ...(await deps.getDecision(higher.id)), restoredAmendments });

  deps.setNow(addSeconds(deps.clock.now(), 86_400));
  expect(await readPrizes(higher, await world.grant(titles.lower, hien))).toEqual([0, 760_000]);
});

describe.each([
  ["a cooperative", "htx-quy-anh", "htx-po-ko"],
  ["an alliance", "lm-kon-tum", "lm-lam-dong"],
])("when %s merges", (_, formerId, successorId) => {
  const at = (organisationId: string) => ({ ...hien, organisationId });
  const merge = (until: string) =>
    world.deps.importRegistryFile({
      ...sampleRegistry,
      organisations: sampleRegistry.organisations.map((unit) => ({
        ...unit,
        ...(unit.id === formerId && { until }),
        ...(unit.id === successorId && { predecessors: [formerId] }),
      })),
    });

  it("recovers nothing of the lower title that the successor's list has deducted", async () => {
    const lower = await world.grant(titles.lower, at(formerId));
    await merge("2026-11-09");
    const higher = await world.grant(titles.higher, at(successorId));
    expect(await world.readRecovered(await world.revoke(lower))).toBe(0);
    expect(await readPrizes(lower, higher)).toEqual([760_000, 1_770_000]);
  });

  it("changes no list that was published before", async () => {
    const lists = [await world.grant(titles.lower, at(formerId)), await world.grant(titles.higher, at(successorId))];
    await merge("2026-12-31");
    expect(await readPrizes(...lists)).toEqual([760_000, 2_530_000]);
  });
});
