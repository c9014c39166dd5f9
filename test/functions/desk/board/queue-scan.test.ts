import { expect, it } from "vitest";
import {
  formatPosition,
  mayBeCounted,
  parsePosition,
  planScan,
} from "#functions/desk/board/holders/queue-scan.rules.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";

const atDesk = (count: number, changes: Partial<OpenCount> = {}): OpenCount => ({
  seasonId: "nam-2022",
  allianceId: "lm-1",
  award: "MERIT_CHAIR",
  awaited: "appraisal",
  role: "desk",
  placeId: "national",
  since: "2022-10-03",
  count,
  ...changes,
});
const adHoc = { seasonId: "dot-xuat" };
const otherProvince = { allianceId: "lm-2" };
const returned = { awaited: "revision", role: "officer" } as const;
const atVote = { awaited: "council-vote" } as const;

it.each([
  { row: "a whole queue", shown: [atDesk(800)], others: [], queue: { of: "seat", votes: false }, scanSize: 50 },
  {
    row: "a few in a short queue",
    shown: [atDesk(4, adHoc)],
    others: [atDesk(314)],
    queue: { of: "seat" },
    scanSize: 318,
  },
  {
    row: "a small season",
    shown: [atDesk(4, adHoc)],
    others: [atDesk(315)],
    queue: { of: "stage", ...adHoc },
    scanSize: 50,
  },
  {
    row: "a province",
    shown: [atDesk(20)],
    others: [atDesk(3, adHoc), atDesk(800, otherProvince)],
    queue: { of: "alliance" },
    scanSize: 53,
  },
  {
    row: "the holds",
    shown: [atDesk(2, { mark: "held" })],
    others: [atDesk(800)],
    queue: { isBlockedOnly: true },
    scanSize: 50,
  },
  {
    row: "the late ones",
    shown: [atDesk(60)],
    others: [atDesk(700), atDesk(4, adHoc)],
    queue: { of: "seat" },
    scanSize: 180,
  },
  {
    row: "two provinces",
    shown: [atDesk(1), atDesk(1, otherProvince)],
    others: [atDesk(800, { allianceId: "lm-3" })],
    queue: { of: "seat" },
    scanSize: 324,
  },
  {
    row: "the votes",
    shown: [atDesk(9, atVote)],
    others: [atDesk(800)],
    queue: { of: "seat", votes: true },
    scanSize: 50,
  },
  {
    row: "a queue beside another seat's",
    shown: [atDesk(9)],
    others: [atDesk(90, { placeId: "lm-1" })],
    queue: { of: "seat" },
    scanSize: 50,
  },
  {
    row: "many returns",
    shown: [atDesk(60, returned)],
    others: [atDesk(200, returned)],
    queue: { of: "returned" },
    scanSize: 80,
  },
])("looks for $row in the queue $queue", ({ shown, others, queue, scanSize }) => {
  expect(planScan(shown[0]!, shown, [...shown, ...others])).toMatchObject({ queue, scanSize });
});

it("takes no stage's queue for the votes of two clusters", () => {
  const shown = ["tay-nguyen", "tay-bac"].map((clusterId) => atDesk(1, { awaited: "cluster-vote", clusterId }));
  expect(planScan(shown[0]!, shown, [...shown, atDesk(800, atVote)]).queue.of).toBe("seat");
});

it("counts as wanted only what the first counter's queue has", () => {
  const shown = [atDesk(3), atDesk(5, atVote)];
  expect(planScan(shown[0]!, shown, shown).wanted).toEqual([atDesk(3)]);
});

it.each([
  [{}, true],
  [{ since: undefined }, true],
  [{ since: "2022-10-03T17:00:00.000Z" }, false],
  [adHoc, false],
  [otherProvince, false],
  [{ award: "FLAG_VCA" }, false],
] as const)("takes a scanned row with %j for a match: %s", (changes, isMatch) => {
  expect(mayBeCounted({ ...atDesk(1), since: "2022-10-03T03:00:00.000Z", ...changes }, [atDesk(1)])).toBe(isMatch);
});

it.each([
  [formatPosition({ shownBefore: 50, cursor: "a.b" }), { shownBefore: 50, cursor: "a.b" }],
  ["nonsense", { shownBefore: 0, cursor: undefined }],
  [undefined, { shownBefore: 0, cursor: undefined }],
])("reads the position %s", (text, position) => {
  expect(parsePosition(text)).toEqual(position);
});
