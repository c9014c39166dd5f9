// @module-tag premerge

import { afterEach, describe, expect, it } from "vitest";
import { findFullGroup } from "#functions/nominations/eligibility/flag-places.ts";
import { judgeLines } from "#functions/submissions/judge-paper.ts";
import { findPlacesLeft } from "#functions/votes/session/open/places-left.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range, unitName } from "#test/support/bloc-fixture.ts";
import { storeAnsweredSubmission } from "#test/support/stored-answer.ts";

const award = "FLAG_PROVINCE";

let deps: BlocFixture;
afterEach(() => deps.close());

/** Each bloc has two flags. */
async function start(season: Partial<Season> = {}) {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6)), aBloc(2, range(7, 12))], season });
}

/** Stores a sent list, whose `refused` unit has the only answer. */
function sendList(units: readonly number[], { refused = 16, seasonId = blocSeason.id } = {}) {
  const paper = { number: 1, allianceId: "lm-kon-tum", seasonId, year: 2022, answeredOn: "2022-10-01" };
  const entries = [...units, refused].map((unit) => ({
    name: unitName(unit),
    kind: "collective" as const,
    unit: `mau-${unit}`,
    award,
    ...(unit === refused && { answer: "refused" as const }),
  }));
  return storeAnsweredSubmission(deps, { ...paper, listSource: { key: "k", versionId: "v" } }, entries);
}

describe("a bloc's vote after a list", () => {
  async function countOfferedFlags() {
    for (const unit of [2, 3]) await deps.nominate(unit);
    await deps.openVote("lan", [2, 3]);
    return (await deps.sessions.find(deps.sessionId))?.flagPlaces;
  }

  it("offers neither the listed flag, nor loses one to a refused line or another bloc's", async () => {
    await start();
    await sendList([4, 7], { refused: 5 });
    expect(await countOfferedFlags()).toBe(1);
  });

  it.each([
    ["annual", 1],
    ["thematic", 2],
  ] as const)("after a list of another %s season offers %i", async (kind, flags) => {
    await start();
    const other = { ...blocSeason, id: "lm-kon-tum-khac", name: "Đợt khác", kind };
    await deps.importRegistryFile({ ...RegistryFile.parse({}), seasons: [other] });
    await sendList([4], { seasonId: other.id });
    expect(await countOfferedFlags()).toBe(flags);
  });

  it("is not asked for if the list took every place", async () => {
    await start({ meritsPerCluster: undefined });
    await sendList([4, 5]);
    expect(await findPlacesLeft(deps, await deps.nominate(2))).toMatchObject({ isFull: true });
  });

  it("has no flag for a later dossier, whose writer is told so", async () => {
    await start();
    await sendList([4, 5]);
    expect(await findFullGroup(deps, await deps.nominate(2))).toMatchObject({ name: "Khối thi đua số 1" });
  });
});

describe("a flag's list", () => {
  const judge = (units: readonly number[]) => {
    const nominees = units.map((unit) => ({ kind: "collective", name: unitName(unit), organisationId: `mau-${unit}` }));
    return judgeLines(
      deps,
      blocSeason,
      nominees.map((nominee) => ({ award, nominee })),
      [],
    );
  };

  it("cannot name a member of a bloc that has a flag dossier", async () => {
    await start();
    await deps.nominate(2);
    expect((await judge([3, 7])).verdicts).toMatchObject([
      { bloc: "Khối thi đua số 1", isRefused: true },
      { bloc: undefined, isRefused: false },
    ]);
  });

  it("is only warned if it and the sent lists exceed a bloc's places", async () => {
    await start();
    await sendList([4, 8], { refused: 9 });
    const { verdicts, overfull } = await judge([2, 3, 7]);
    expect(overfull).toMatchObject([{ name: "Khối thi đua số 1", places: 2, names: [2, 3, 4].map(unitName) }]);
    expect(verdicts.filter(({ isRefused }) => isRefused)).toEqual([]);
  });
});
