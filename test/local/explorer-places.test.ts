import { describe, expect, it } from "vitest";
import { watchPlaces } from "../explorer/invariants/places.ts";
import type { Change } from "../explorer/world/records.ts";
import type { Email, World } from "../explorer/world/world.ts";

const award = "FLAG_PROVINCE";
const seasons = [
  { id: "annual", kind: "annual" },
  { id: "second-annual", kind: "annual" },
  { id: "thematic", kind: "thematic" },
].map((one) => ({ ...one, year: 2022, allianceId: "alliance", awards: [award], flagsPerCluster: 1 }));

/** Returns the messages with which the invariant fails, after it has seen the changes one by one, and then the emails. */
function listFailures(changes: readonly { kind: string; after: { id: string } }[], emails: readonly object[] = []) {
  const stored: Record<string, { id: string }[]> = {
    season: seasons,
    cluster: [{ id: "bloc", allianceId: "alliance" } as { id: string }],
    nomination: changes.map(({ after }) => after),
  };
  const all = (kind: string) => stored[kind] ?? [];
  const find = (kind: string, id: string) => all(kind).find((one) => one.id === id);
  const failures: string[] = [];
  const fail = (_invariant: string, _cause: string, message: string) => failures.push(message);

  const check = watchPlaces({ records: { all, find }, fail } as unknown as World);
  for (const change of changes) check([change as Change], []);
  check([], emails as Email[]);
  return failures;
}

describe("the explorer's count of a bloc's flags", () => {
  const winIn = (seasonId: string, index: number) => ({
    kind: "nomination",
    after: { id: `n-${index}`, seasonId, award, clusterId: "bloc", blocResult: { rank: 1, award } },
  });

  it("accepts a thematic flag on top of the year's", () => {
    expect(listFailures(["annual", "thematic"].map(winIn))).toEqual([]);
  });

  it.each([
    ["annual", "second-annual"],
    ["thematic", "thematic"],
  ])("fails when one place is given in both %s and %s", (...seasonIds) => {
    expect(listFailures(seasonIds.map(winIn))).toEqual([expect.stringContaining("went to n-0, n-1, but there are 1")]);
  });
});

describe("the explorer's reading of a meeting's result email", () => {
  const name = "HTX Gốm Sứ Mẫu";
  const withdrawn = { nominationId: "n-old", name };
  const readEmail = (entries: readonly object[], text: string) => {
    const changes = [
      { kind: "nomination", after: { id: "n-old", ending: "withdrawn" } },
      { kind: "meeting", after: { id: "m-1", confirmed: {}, entries } },
    ];
    return listFailures(changes, [{ subject: "Kết quả", text, links: [{ path: "/meetings/m-1" }] }]);
  };
  const withNewDossier = [{ nominationId: "n-new", name, rank: 1 }, withdrawn];

  it("accepts the rank of a unit that withdrew another dossier", () => {
    expect(readEmail(withNewDossier, `- ${name} – Xếp thứ 1\n- ${name} – Đã rút hồ sơ`)).toEqual([]);
  });

  it("fails on a rank that the unit's other dossier does not have", () => {
    expect(readEmail(withNewDossier, `- ${name} – Xếp thứ 2`)).toEqual([expect.stringContaining("Xếp thứ 2")]);
  });

  it("fails on a rank that the record kept for the withdrawn dossier", () => {
    const failures = readEmail([{ ...withdrawn, rank: 1 }], `- ${name} – Xếp thứ 1`);
    expect(failures).toEqual([expect.stringContaining("Xếp thứ 1")]);
  });
});
