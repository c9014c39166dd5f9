// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { indexNames } from "#functions/adapters/dynamodb/migrations/index-names.ts";
import { numberNominations } from "#functions/adapters/dynamodb/migrations/number-nominations.ts";
import { tableScanner } from "#functions/adapters/dynamodb/migrations/scan-table.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aNominationAtDispatch } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const table = () => dynamoWorkTable(localConfig.tables.work);
const create = (number: number, overrides: Partial<Nomination> = {}) =>
  deps.nominations.save({ after: aDraft({ id: anId("n", number), ...overrides }), events: [] });
const saveAsEarlierRelease = ({ reference: _reference, ...nomination }: Nomination) =>
  table().write([{ put: { ...keys.nomination(nomination.id), ...nomination } }]);
const migrate = async () => {
  for (const migration of [numberNominations, indexNames])
    await migration({
      table: table(),
      scanner: tableScanner(localConfig.tables.work).resume({ save: () => Promise.resolve() }),
    });
};

describe("a nomination's reference", () => {
  it("differs for nominations that are created at once, and starts anew with the local year", async () => {
    const created = await Promise.all([1, 2, 3, 4, 5].map((number) => create(number)));
    expect(new Set(created.map(({ reference }) => reference)).size).toBe(5);
    expect((await create(6, { createdAt: "2022-12-31T17:00:00.000Z" })).reference).toBe("23-0001");
  });

  it("grows past four digits, and is never given twice even if the counter is set back", async () => {
    const setCounter = () => table().write([{ put: { ...keys.referenceCounter("22"), last: 9999 } }]);
    await setCounter();
    expect((await create(1)).reference).toBe("22-10000");
    await setCounter();
    await expect(create(2)).rejects.toThrow(StaleWrite);
    expect((await deps.nominations.findByReference("22-10000"))?.id).toBe(anId("n", 1));
  });

  it("survives a save by an earlier release", async () => {
    const [first, second] = [await create(1), await create(2)];
    await Promise.all([first, second].map(saveAsEarlierRelease));
    const before = (await deps.nominations.find(first.id))!;
    expect((await deps.nominations.save({ before, after: before, events: [] })).reference).toBe("22-0001");
    await migrate();
    expect(await deps.nominations.find(second.id)).toEqual(second);
  });

  it("is given by the migration, which changes no hash and indexes a province's nominee", async () => {
    const old = aNominationAtDispatch({ version: 3 });
    await saveAsEarlierRelease(old);
    const entry = ReportedNomination.parse(old);
    await table().write([{ put: { ...keys.nominated(old.seasonId, old.id), ...entry } }]);
    await migrate();
    await migrate();
    const migrated = (await deps.nominations.findByReference("22-0001"))!;
    expect(migrated).toEqual({ ...old, reference: "22-0001" });
    const hash = (nomination: Nomination) =>
      hashNominationRecords({ nomination, stages: [], files: [], dossiers: [] }, deps.hasher);
    expect(hash(migrated)).toEqual(hash(old));
    expect((await deps.nominations.searchByNominee("po ko")).items).toHaveLength(1);
  });
});
