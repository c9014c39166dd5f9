import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { ResultCard } from "#functions/votes/results/result-rows.page.tsx";
import { aSessionWithResults, type Vote } from "#test/support/a-session-with-results.ts";
import { aCandidate, aSession } from "#test/support/a-session.ts";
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
    [null, "Absent 4 Needed 4/5"],
    [null, "Absent 4 Needed 4/5"],
  ]);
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
