import { expect, it, onTestFinished } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { listReturnedPapers } from "#functions/adapters/dynamodb/migrations/to-format-11.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { planStageRoute } from "#functions/nominations/stages/routes.rules.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { aDraft, aRoute } from "#test/support/a-nomination.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

it("lists a paper dossier that was returned before format 11 for its office", async () => {
  const deps = await storedFixture();
  onTestFinished(() => deps.close());
  const table = dynamoWorkTable(localConfig.tables.work);
  const after = aDraft({
    award: "COMMENDATION",
    state: "returned",
    route: aRoute(planStageRoute({ award: "COMMENDATION", season: "annual", owner: "cooperative" })),
    writing: { personId: "lan", checked: {} },
  });
  const saved = await deps.nominations.save({ after, events: [] });
  await table.write([{ put: { ...keys.nomination(saved.id), ...saved } }]);
  const listReturned = () => deps.taskSources.listReturnedToOffice(saved.allianceId, 10);
  expect(await listReturned()).toEqual([]);

  await listReturnedPapers({ table, scanner: scanFromStart() });
  expect(await listReturned()).toMatchObject([{ id: saved.id }]);
});
