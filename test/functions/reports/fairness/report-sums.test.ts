// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { buildFairnessReport } from "#functions/reports/fairness/fairness-report.rules.ts";
import { parseFairnessPeriod } from "#functions/reports/fairness/period.rules.ts";
import { loadFairnessData } from "#functions/reports/fairness/show-report.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { awardSumKey } from "#schemas/rules/fairness-sums.rules.ts";
import { agreeTo, voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { anId } from "#test/support/a-session.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeEach(async () => {
  deps = await voteFixture();
});
afterEach(() => deps.close());

const award = {
  organisationId: "htx-po-ko",
  award: "FLAG_VCA",
  nominee: "HTX Pô Kô",
  year: 2021,
};

const loadTotals = async () => ({
  nominations: await deps.reportSums.listNominationSums("nam-2022"),
  awards: await deps.reportSums.listAwardSums(2000, 2100),
  compared: await deps.reportSums.listComparedSessions(2022, 10),
});

/** Runs a cluster vote on two nominees through to its announcement. */
const voteOnTwo = async () => {
  await deps.nominate(1, "kon-tum", { appraisedScore: 80 });
  await deps.nominate(2, "gia-lai", { appraisedScore: 90 });
  await deps.open(1);
  const session = { sessionId: anId("s", 1), round: 1 };
  await deps.steps.invite({ ...session, taskToken: "waits" });
  for (const { personId, recusedFrom } of (await deps.loadSession(1)).electorate) {
    const own = [1, 2].filter((number) => !recusedFrom.includes(anId("n", number)));
    await deps.cast(personId, agreeTo(...own));
  }
  deps.setNow("2022-10-17T01:00:00.000Z");
  await deps.steps.tally(session);
  await deps.steps.announce({ sessionId: session.sessionId });
};

it("keeps the totals up to date without double counting", async () => {
  const first = await deps.nominate(1, "kon-tum");
  const ended = { ...first, state: "closed", ending: "decided" } as const;
  const saved = await deps.nominations.save({ before: first, after: ended, events: [] });
  await deps.nominations.save({ before: saved, after: { ...ended, ...saved }, events: [] });
  await deps.nominate(2, "kon-tum", { standing: { firstTime: true, cooperative: true } });
  await Promise.all([1, 2].map(() => deps.registry.recordAwards([award, award])));
  await deps.registry.recordAwards([{ ...award, revokedBy: "12/QĐ-LMHTXVN" }]);
  expect(await loadTotals()).toMatchObject({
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
    awards: expect.arrayContaining([{ year: 2021, award: "FLAG_VCA", province: "Kon Tum", awarded: 1 }]),
  });
});

it("compares self-assessed with appraised scores by province", async () => {
  const appraised = async (number: number, province: string, ownScore: number, score: number) =>
    deps.nominate(number, province, { ownScore, appraisedScore: score });
  await appraised(1, "kon-tum", 96.5, 90.5);
  await appraised(2, "kon-tum", 99, 88);
  await appraised(3, "gia-lai", 80, 83);
  await deps.nominate(4, "dak-lak", { appraisedScore: 70 });
  const { ownScores } = buildFairnessReport(
    await loadFairnessData(deps, parseFairnessPeriod(new URLSearchParams("from=2022&to=2022"), 2022)),
  );
  expect(ownScores).toMatchObject([
    { line: { province: "Kon Tum" }, scored: 2, own: 97.8, appraised: 89.3, over: 8.5 },
    { line: { province: "Gia Lai" }, scored: 1, own: 80, appraised: 83, over: -3 },
  ]);
});

it("rebuilds identical totals for data that predates them", async () => {
  await voteOnTwo();
  await deps.registry.recordAwards([award]);
  const before = await loadTotals();
  expect(before.compared.flatMap(({ comparisons }) => comparisons)).toHaveLength(1);
  const table = dynamoWorkTable(localConfig.tables.work);
  await table.write([
    { remove: keys.registryLayout() },
    ...before.awards.map((sum) => ({ remove: keys.awardSum(awardSumKey(sum)) })),
    ...before.nominations.map((sum) => ({
      remove: keys.nominationSum(sum.seasonId, sum.award, sum.allianceId),
    })),
    { remove: keys.comparedSession((await deps.loadSession(1)).closesAt, anId("s", 1)) },
  ]);
  expect(await loadTotals()).toEqual({ nominations: [], awards: [], compared: [] });
  const elsewhere = { year: 2021, award: "FLAG_VCA", province: "Hà Nội", awarded: 5 };
  await table.write([{ put: { ...keys.awardSum(awardSumKey(elsewhere)), ...elsewhere } }]);
  await deps.importRegistryFile(RegistryFile.parse({}));
  const { nominations, awards, compared } = await loadTotals();
  expect(awards.filter(({ awarded }) => awarded > 0)).toEqual(before.awards);
  expect(compared).toEqual(before.compared);
  // The nominee's kind is looked up in the registry when the nomination lacks it.
  expect(nominations.map(({ nominated, cooperative }) => [nominated, cooperative])).toEqual([
    [1, 1],
    [1, 1],
  ]);
});
