import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { fairnessReport } from "../../../../functions/reports/fairness/fairness-report.rules.ts";
import { readPeriod } from "../../../../functions/reports/fairness/period.rules.ts";
import { gatherFairness } from "../../../../functions/reports/fairness/show-report.ts";
import { placeOfSum } from "../../../../schemas/rules/fairness-sums.rules.ts";
import { product } from "../../../../infra/local/product.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { anId } from "../../../support/a-session.ts";
import { agreeTo, voteWorld } from "../../votes/vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
beforeEach(async () => {
  world = await voteWorld();
});
afterEach(() => world.close());

const award = {
  organisationId: "htx-po-ko",
  award: "FLAG_VCA",
  nominee: "HTX Pô Kô",
  year: 2021,
};

const counted = async () => ({
  nominations: await world.reportSums.nominations(),
  awards: await world.reportSums.awards(),
  compared: await world.reportSums.compared(2022, 10),
});

/** Two nominees of a cluster, voted on by everybody; one of them is chosen. */
const voteOnTwo = async () => {
  await world.nominate(1, "kon-tum", { appraisedScore: 80 });
  await world.nominate(2, "gia-lai", { appraisedScore: 90 });
  await world.open(1);
  const session = { sessionId: anId("s", 1), round: 1 };
  await world.steps.invite({ ...session, taskToken: "waits" });
  for (const { personId, recusedFrom } of (await world.session(1)).electorate) {
    const own = [1, 2].filter((number) => !recusedFrom.includes(anId("n", number)));
    await world.cast(personId, agreeTo(...own));
  }
  world.setNow("2022-10-17T01:00:00.000Z");
  await world.steps.tally(session);
  await world.steps.announce({ sessionId: session.sessionId });
};

it("follow what happens, and count nothing twice", async () => {
  const first = await world.nominate(1, "kon-tum");
  const ended = { ...first, state: "closed", ending: "decided" } as const;
  const saved = await world.nominations.save({ before: first, after: ended, events: [] });
  await world.nominations.save({ before: saved, after: { ...ended, ...saved }, events: [] });
  await world.nominate(2, "kon-tum", { standing: { firstTime: true, cooperative: true } });
  await Promise.all([1, 2].map(() => world.registry.rememberAwards([award, award])));
  await world.registry.rememberAwards([{ ...award, revokedBy: "12/QĐ-LMHTXVN" }]);
  expect(await counted()).toMatchObject({
    nominations: [
      {
        seasonId: "nam-2022",
        award: "FLAG_VCA",
        allianceId: "lm-kon-tum",
        nominated: 2,
        ended: 1,
        chosen: 1,
        firstTime: 1,
        cooperative: 1,
        chosenFirstTime: 0,
      },
    ],
    awards: expect.arrayContaining([
      { year: 2021, award: "FLAG_VCA", province: "Kon Tum", awarded: 1 },
    ]),
  });
});

it("say whose units overrate themselves", async () => {
  const appraised = async (number: number, province: string, ownScore: number, score: number) =>
    world.nominate(number, province, { ownScore, appraisedScore: score });
  await appraised(1, "kon-tum", 96, 90);
  await appraised(2, "kon-tum", 99, 88);
  await appraised(3, "gia-lai", 80, 83);
  await world.nominate(4, "dak-lak", { appraisedScore: 70 });
  const { ownScores } = fairnessReport(
    await gatherFairness(world)(readPeriod(new URLSearchParams("from=2022&to=2022"), 2022)),
  );
  expect(ownScores).toMatchObject([
    { line: { province: "Kon Tum" }, scored: 2, own: 97.5, appraised: 89, over: 8.5 },
    { line: { province: "Gia Lai" }, scored: 1, own: 80, appraised: 83, over: -3 },
  ]);
});

it("are made anew, and the same, for data of before they were kept", async () => {
  await voteOnTwo();
  await world.registry.rememberAwards([award]);
  const before = await counted();
  expect(before.compared.flatMap(({ comparisons }) => comparisons)).toHaveLength(1);
  const table = dynamoWorkTable(product.tables.work);
  await table.write([
    { remove: keys.registryLayout() },
    ...before.awards.map((sum) => ({ remove: keys.awardSum(placeOfSum(sum)) })),
    ...before.nominations.map((sum) => ({
      remove: keys.nominationSum(sum.seasonId, sum.award, sum.allianceId),
    })),
    { remove: keys.comparedSession((await world.session(1)).closesAt, anId("s", 1)) },
  ]);
  expect(await counted()).toEqual({ nominations: [], awards: [], compared: [] });
  const elsewhere = { year: 2021, award: "FLAG_VCA", province: "Hà Nội", awarded: 5 };
  await table.write([{ put: { ...keys.awardSum(placeOfSum(elsewhere)), ...elsewhere } }]);
  await world.registry.load(RegistryFile.parse({}));
  const { nominations, awards, compared } = await counted();
  expect(awards.filter(({ awarded }) => awarded > 0)).toEqual(before.awards);
  expect(compared).toEqual(before.compared);
  // What a nominee was is looked up where its nomination does not say so.
  expect(nominations.map(({ nominated, cooperative }) => [nominated, cooperative])).toEqual([
    [1, 1],
    [1, 1],
  ]);
});
