import { parse } from "node-html-parser";
import { describe, expect, it } from "vitest";
import { ResultCard } from "#functions/votes/results/result-rows.page.tsx";
import { sessionRule } from "#functions/votes/session/applicable-rule.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aSessionWithResults, type Vote } from "#test/support/a-session-with-results.ts";
import { aCandidate, anId, aSession } from "#test/support/a-session.ts";
import { renderPage } from "#test/support/render-component.tsx";

function renderRows(votes: readonly Vote[]) {
  const session = aSessionWithResults(aSession({ voters: votes.length }, { flagPlaces: 2 }), [{ votes }]);
  return parse(renderPage(ResultCard, { session }, { language: "en" })).querySelectorAll(".result");
}

const votes = [["agree", "agree"], ["disagree", "agree"], ["disagree", "agree"], ["abstain", "agree"], undefined];

it("names every nominee, the chosen first", () => {
  expect(renderRows(votes).map((row) => row.querySelector("strong")?.text)).toEqual(["HTX số 2", "HTX số 1"]);
});

it("states the counts only beside the bar", () => {
  const notes = renderRows(votes).map((row) => row.querySelector(".nominee > p:not(.facts)")?.text);
  expect(notes).toEqual(["Rank 1.", "Too few members agreed."]);
});

it.each([
  ["Kế toán", "Kế toán · HTX Mẫu · Gia Lai"],
  ["Giám đốc HTX Mẫu", "Giám đốc HTX Mẫu · Gia Lai"],
])("names the unit of a %s once", (position, facts) => {
  const person = aCandidate(1, {
    kind: "individual",
    name: "Y Mẫu",
    position,
    organisationName: "HTX Mẫu",
    province: "Gia Lai",
  });
  const open = aSession({ voters: 3 }, { candidates: [person] });
  const session = aSessionWithResults(open, [{ votes: [["agree"], ["agree"], ["agree"]] }]);
  expect(parse(renderPage(ResultCard, { session }, { language: "vi" })).querySelector(".nominee .facts")?.text).toBe(
    facts,
  );
});

it("draws each answer's share and the number needed, and leaves out a count of zero", () => {
  const [, row] = renderRows(votes);
  const parts = row
    ?.querySelectorAll(".bar-chart rect[x]")
    .map(({ attributes: one }) => [one["class"], one["x"], one["width"]]);
  expect(parts).toEqual([
    ["as-agree", "0%", "20%"],
    ["as-disagree", "20%", "40%"],
    ["as-abstain", "60%", "20%"],
  ]);
  expect(row?.querySelector("line")?.getAttribute("x1")).toBe("80%");
  expect(row?.querySelector(".legend")?.text.trim()).toBe("Agree 1 Do not agree 2 Abstain 1 Absent 1 Needed 4/5");
});

it("draws returns directly after agreements", () => {
  const [, row] = renderRows(["agree", "disagree", "Thiếu số liệu", "agree", "agree"].map((vote) => [vote, "agree"]));
  expect(row?.querySelectorAll(".bar-chart rect[x]").map(({ attributes: one }) => [one["class"], one["x"]])).toEqual([
    ["as-agree", "0%"],
    ["as-returned", "60%"],
    ["as-disagree", "80%"],
  ]);
});

it("gives withheld counts neither a bar nor a figure", () => {
  const rows = renderRows([["agree", "disagree"], undefined, undefined, undefined, undefined]);
  expect(rows.map((row) => [row.querySelector(".bar-chart"), row.querySelector(".legend")?.text.trim()])).toEqual([
    [null, "Absent 4"],
    [null, "Absent 4"],
  ]);
});

it("keeps the number needed for a nominee that waits for a silent member", () => {
  const candidates = [aCandidate(1, { award: "FIGHTER_SECTOR" })];
  const open = aSession({}, { body: "council", candidates });
  const rules = {
    FIGHTER_SECTOR: { ...sessionRule(open, "FIGHTER_SECTOR", "2022-10-10"), secondChance: true },
  } as const;
  const ballots = [["agree"], ["agree"], ["agree"], ["agree"], undefined];
  const session = aSessionWithResults({ ...open, rules }, [{ votes: ballots }]);
  const legend = parse(renderPage(ResultCard, { session }, { language: "en" })).querySelector(".legend");
  expect(legend?.text.trim()).toBe("Absent 1 Needed 5/5");
});

describe("after a tie", () => {
  const open = aSession({ voters: 4, nominees: 3 }, { flagPlaces: 2 });
  const rules = {
    FLAG_VCA: { ...sessionRule(open, "FLAG_VCA", "2022-10-10"), passing: "majority", ranking: "least-dissent" },
  } as const;
  const [first, second] = [
    ["agree", "disagree"],
    ["disagree", "agree"],
  ];
  const threeOfFour = [["agree", "agree"], ["agree", "agree"], first, second].map((vote) => ["agree", ...vote]);
  const readRows = (session: Session) =>
    parse(renderPage(ResultCard, { session }, { language: "en" })).querySelectorAll(".result");

  it("names each row's round, and no number needed in the round that only ranks", () => {
    const session = aSessionWithResults({ ...open, rules }, [
      { votes: threeOfFour },
      { votes: [first, first, first, second] },
    ]);
    expect(readRows(session).map((row) => row.querySelector(".legend")?.text.trim())).toEqual([
      "Round 1: Agree 4 Needed 3/4",
      "Round 2: Agree 3 Do not agree 1",
      "Round 2: Agree 1 Do not agree 3",
    ]);
  });

  it("gives no rank to those between whom the chair chose", () => {
    const tied = aSessionWithResults({ ...open, rules }, [
      { votes: threeOfFour },
      { votes: [first, first, second, second] },
    ]);
    const chairDecision = { by: "voter-1", name: "Ủy viên 1", at: open.closesAt, chosen: [anId("n", 2)], reason: "-" };
    expect(readRows({ ...tied, chairDecision }).map(({ text }) => text.includes("Rank"))).toEqual([true, false, false]);
  });
});

it.each([
  [2, ["HTX số 1", "HTX số 2"], ["Not chosen (18)"]],
  [18, [], ["Chosen (18)", "Not chosen (2)"]],
])("leads a long result with its %i chosen, and never unfolds only the others", (chosen, unfolded, folds) => {
  const ballot = Array.from({ length: 20 }, (_, index) => (index < chosen ? "agree" : "disagree"));
  const open = aSession({ voters: 3, nominees: 20 }, { flagPlaces: 20 });
  const session = aSessionWithResults(open, [{ votes: [ballot, ballot, ballot] }]);
  const card = parse(renderPage(ResultCard, { session }, { language: "en" }));
  const listTexts = (selector: string) => card.querySelectorAll(selector).map(({ text }) => text.trim());

  expect(listTexts("h2, .totals dd")).toEqual([expect.stringContaining(String(chosen))]);
  expect(listTexts(".folded-list > .result > div > strong")).toEqual(unfolded);
  expect(listTexts(".folded-list > details > summary")).toEqual(folds);
});

it("gives each award of a long result its own total", () => {
  const candidates = Array.from({ length: 20 }, (_, index) =>
    aCandidate(index + 1, { award: index < 5 ? "MERIT_BCH" : "MERIT_CHAIR" }),
  );
  const ballot = candidates.map((_, index) => (index < 18 ? "agree" : "disagree"));
  const open = aSession({ voters: 3 }, { candidates, body: "council" });
  const session = aSessionWithResults(open, [{ votes: [ballot, ballot, ballot] }]);

  const totals = parse(renderPage(ResultCard, { session }, { language: "en" })).querySelectorAll(".totals dd");
  expect(totals.map(({ text }) => text)).toEqual(["5/5", "13/15"]);
});
