// @module-tag long

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Decision } from "#schemas/decision.ts";
import type { NameOwner } from "#schemas/nominations/former-name.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { createTitlesWorld, type TitlesWorld } from "../standing/titles-world.ts";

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

const [right, typo] = ["Lê Văn Ân", "Lê Văn An"];
const person = (position: string, fields: Partial<Nominee> = {}): Nominee => ({
  kind: "individual",
  name: right,
  position,
  organisationId: "htx-quy-anh",
  ...fields,
});
const [accountant, promoted, driver] = [person("Kế toán"), person("Kế toán trưởng"), person("Lái xe")];
const withMark = (nominee: Nominee): Nominee => ({ ...nominee, namesake: nominee.position });

const [lowerPrize, deducted, whole] = [760_000, 1_770_000, 2_530_000];
const both = [deducted, whole];

type Which = "certificate" | "lower" | "higher";
type Nominees = Partial<Record<Which, Nominee>>;
type Typo = {
  readonly on: Which;
  /** The answer on the mistyped name. */
  readonly whose: NameOwner;
  readonly correctedTo: string;
  readonly mistype: (nominees: Record<"lower" | "higher", Nominee>) => Nominees;
};

const ownTypo = (on: "lower" | "higher"): Typo => ({
  on,
  whose: "own",
  correctedTo: right,
  mistype: (nominees) => ({ [on]: { ...nominees[on], name: typo } }),
});

/** A typo that is a colleague's name makes the unit mark him as her namesake. */
const markingTypo = (on: "lower" | "higher"): Typo => ({
  ...ownTypo(on),
  whose: "another",
  mistype: (nominees) => ({ [on]: withMark({ ...nominees[on], name: typo }) }),
});

const typos: Record<string, Typo> = {
  "the lower title": ownTypo("lower"),
  "the higher title": ownTypo("higher"),
  "the lower title, as a colleague's name": markingTypo("lower"),
  "the higher title, as a colleague's name": markingTypo("higher"),
  "his certificate": {
    ...ownTypo("lower"),
    on: "certificate",
    mistype: () => ({ certificate: { ...accountant, name: typo } }),
  },
  "a colleague's certificate, as his name": {
    on: "certificate",
    whose: "another",
    correctedTo: typo,
    mistype: ({ higher }) => ({ certificate: person("Thủ quỹ"), higher: withMark(higher) }),
  },
};

const awards: Record<Which, AwardCode> = { certificate: "MERIT_CHAIR", lower: "WORKER_ADV", higher: "FIGHTER_BASE" };

describe.each([
  ["him", accountant, "own", deducted, deducted],
  ["him after a promotion", promoted, "own", both, both],
  ["a namesake", driver, "another", both, both],
  ["a namesake whom the unit told apart", withMark(driver), "another", whole, both],
] as const)("an accountant's lower title, and the higher one for %s", (_, higher, bearer, sums, sumsIfCorrected) => {
  it("has no wrong sum without a typo", async () => {
    await expectSums(await world.grant(awards.lower, accountant), await world.grant(awards.higher, higher), sums);
  });

  describe.each(Object.entries(typos))("with a typo in %s", (_where, { on, whose, correctedTo, mistype }) => {
    it.each(["in its draft", "after the last decision"])("has no wrong sum once it is corrected %s", async (when) => {
      const nominees = { lower: accountant, higher, ...mistype({ lower: accountant, higher }) };
      const issued: Partial<Record<Which, Decision>> = {};
      for (const which of ["certificate", "lower", "higher"] as const) {
        if (!nominees[which]) continue;
        const draft = await world.draft(awards[which], nominees[which]);
        if (which === on && when === "in its draft") await world.mendDraft(draft, { name: correctedTo, whose, bearer });
        issued[which] = await world.publish(draft);
      }

      const answer = { [`bearer-${issued[on]!.awardees[0]!.nominationId}`]: bearer };
      if (when !== "in its draft") await world.rename(issued[on]!, correctedTo, whose, answer);
      await expectSums(issued.lower!, issued.higher!, sumsIfCorrected);
    });
  });
});

/** Checks both lists, and each figure of the two workbooks. */
async function expectSums(lower: Decision, higher: Decision, sums: number | readonly number[]): Promise<void> {
  expect([await world.readPrize(lower), await world.readPrize(higher)]).toEqual([lowerPrize, sums]);

  const [[season, names], [year]] = [await world.readHandOver(), await world.readHandOver({ year: "2022" })];
  const certificates = names!.rows.slice(0, -2).map(() => 3_800_000);
  const dong = typeof sums === "number" ? sums : null;
  expect(names!.rows.map((row) => row[7])).toEqual([...certificates, lowerPrize, dong]);

  const total = (certificates[0] ?? 0) + lowerPrize + (dong ?? 0);
  for (const { columns, rows } of [season!, year!]) {
    const cells = rows.map((row) => [row[columns.indexOf("Tiền thưởng (đồng)")], row[columns.indexOf("Ghi chú")]]);
    const totalCells = [total, dong === null ? "Chưa gồm 1 trường hợp trùng họ tên, có hai mức tiền" : undefined];
    expect(cells).toEqual([totalCells, totalCells]);
  }
}
