// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { listClusterYears } from "#functions/adapters/dynamodb/migrations/list-cluster-years.ts";
import { separateThematicFlags } from "#functions/adapters/dynamodb/migrations/separate-thematic-flags.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { loadMeetingChoices } from "#functions/votes/bloc-meeting/meeting-context.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { peekAtQueue } from "#functions/votes/session/session-nominations.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { stageRecordFor } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range } from "#test/support/bloc-fixture.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";

const bloc = aBloc(1, range(1, 6));
const second = { ...blocSeason, id: "lm-kon-tum-2022-b", name: "Đợt xét của tỉnh cũ" };

let deps: BlocFixture;
beforeEach(async () => {
  deps = await blocFixture({ blocs: [bloc] });
  await deps.importRegistryFile(RegistryFile.parse({ seasons: [second] }));
  for (const unit of range(1, 3)) await deps.nominate(unit);
  const { id: _id, ...model } = await deps.findNomination(3);
  for (const unit of range(4, 6)) {
    const ownerId = `mau-${unit}`;
    const nominee = { ...model.nominee, organisationId: ownerId };
    const after = {
      ...model,
      id: anId("n", unit),
      seasonId: second.id,
      ownerId,
      nominee,
      version: 0,
    };
    await deps.nominations.save({ after, events: [], stage: stageRecordFor(after, "vote") });
  }
});
afterEach(() => deps.close());

function openInSecondSeason() {
  const id = anId("s", 2);
  const fields = new URLSearchParams({
    id,
    step: "open",
    title: "Bình xét",
    date: "16/10/2022",
    time: "17:00",
  });
  for (const unit of range(4, 6)) fields.append("nominations", anId("n", unit));
  const path = deps.openPath.replace(blocSeason.id, second.id);
  return openSessionRoute(deps, deps.request("can-bo-1", path, fields));
}

it("leaves a bloc's second season only the places that the first has not taken", async () => {
  await deps.openVote("can-bo-1", range(1, 3));
  const { places } = await loadMeetingChoices(deps, { season: second, bloc });
  expect(places).toEqual({ flags: 0, merits: 1 });
  await openInSecondSeason();
  expect(await deps.sessions.find(anId("s", 2))).toMatchObject({ flagPlaces: 0, meritPlaces: 1 });
});

it("offers the flags once when two seasons open a vote at the same moment", async () => {
  await Promise.all([deps.openVote("can-bo-1", range(1, 3)), openInSecondSeason()]);
  const sessions = await Promise.all([1, 2].map((number) => deps.sessions.find(anId("s", number))));
  expect(sessions.map((one) => one?.flagPlaces).toSorted()).toEqual([0, 2]);
});

it("counts a vote that was opened in data format 5", async () => {
  await deps.openVote("can-bo-1", range(1, 3));
  const table = dynamoWorkTable(localConfig.tables.work);
  await table.write([{ remove: { PK: `CLUSTER-YEAR#${bloc.id}`, SK: "YEAR#2022" } }]);
  const loadFlags = async () => (await loadMeetingChoices(deps, { season: second, bloc })).places.flags;
  expect(await loadFlags()).toBe(2);
  await listClusterYears({ table, scanner: scanFromStart() });
  expect(await loadFlags()).toBe(0);
});

describe("a thematic season", () => {
  const thematic = { ...second, kind: "thematic" } as const;
  const makeThematic = () =>
    dynamoWorkTable(localConfig.tables.work).write([{ at: keys.season(second.id), set: { kind: "thematic" } }]);
  const loadFlags = async (season: Season) => (await loadMeetingChoices(deps, { season, bloc })).places.flags;

  it("has its own places, and leaves the year's free", async () => {
    await makeThematic();
    expect((await peekAtQueue(deps, thematic, { kind: "cluster", cluster: bloc })).isWaiting).toBe(true);
    await openInSecondSeason();
    expect([await loadFlags(blocSeason), await loadFlags(thematic)]).toEqual([2, 0]);
  });

  it("keeps its places after the year's vote", async () => {
    await makeThematic();
    await deps.openVote("can-bo-1", range(1, 3));
    expect([await loadFlags(blocSeason), await loadFlags(thematic)]).toEqual([0, 2]);
  });

  it("gives back the year's places that it took in data format 19", async () => {
    await openInSecondSeason();
    await makeThematic();
    expect(await loadFlags(blocSeason)).toBe(0);
    await separateThematicFlags({ table: dynamoWorkTable(localConfig.tables.work), scanner: scanFromStart() });
    expect([await loadFlags(blocSeason), await loadFlags(thematic)]).toEqual([2, 0]);
  });
});

it("counts no merged unit among the members who must attend a meeting", async () => {
  const unit = await deps.registry.findOrganisation("mau-6");
  const organisations = [{ ...unit, until: "2022-10-01" }];
  await deps.importRegistryFile(RegistryFile.parse({ organisations }));
  expect((await loadMeetingChoices(deps, { season: blocSeason, bloc })).members).toBe(5);
});
