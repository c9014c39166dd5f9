import { parse } from "node-html-parser";
import { describe, expect, it } from "vitest";
import { ballotForm } from "#functions/votes/ballot/ballot-form.rules.ts";
import { BallotPage } from "#functions/votes/ballot/ballot.page.tsx";
import { buildBallotPaper } from "#functions/votes/ballot/ballot.rules.ts";
import { withGroups } from "#functions/votes/ballot/groups/groups.rules.ts";
import { ReadAheadPage } from "#functions/votes/ballot/reading/read-ahead.page.tsx";
import { buildCouncilPapers } from "#functions/votes/papers/council-papers.rules.ts";
import { compareForCouncil } from "#functions/votes/session/view/list-order.rules.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { Candidate, Session } from "#schemas/votes/session.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";
import { renderPage } from "#test/support/render-component.tsx";

const places: Partial<Candidate>[] = [
  { province: "Hà Nội", isNational: true },
  { province: "Sơn La" },
  { province: "Đắk Lắk" },
];

/** In the order of their names, as an older list is stored. */
const listByName = (count: number) =>
  Array.from({ length: count }, (_, index) =>
    aCandidate(index + 1, { award: index % 4 === 3 ? "MERIT_BCH" : "MERIT_CHAIR", ...places[index % 3] }),
  );

const aCouncil = (candidates: Candidate[]) => aSession({}, { body: "council", candidates });
const aNewCouncil = (count: number) =>
  aCouncil(
    listByName(count)
      .map((one) => ({ ...one, printedPost: "" }))
      .toSorted(compareForCouncil),
  );

const readNames = (html: string, selector: string): string[] =>
  parse(html)
    .querySelectorAll(selector)
    .flatMap(({ textContent }) => /^(?:\d+\. )?HTX số \d+/u.exec(textContent) ?? []);

function readBallot(session: Session, concerns = new Map<string, Concern[]>()): string[] {
  const paper = withGroups({ ...buildBallotPaper(session, aVoter(1), 1), concerns }, []);
  const html = renderPage(BallotPage, { session, paper, form: ballotForm("vi", paper).blank() });
  return readNames(html, "form summary, form h3");
}

const readEarlyList = (session: Session) => readNames(renderPage(ReadAheadPage, { session }), ".name-rows li > a");

function readTable(session: Session): string[] {
  const facts = { seasonName: "", isDraft: false, concerns: new Map(), achievements: new Map(), now: session.opensAt };
  const rows = buildCouncilPapers({ ...facts, session })
    .appendix.slice(1)
    .flatMap((table) => table.rows);
  return rows.flatMap(([serial, name]) => (name === undefined ? [] : `${serial}. ${name}`));
}

it("orders the council's list by award, province and name, with the Alliance's own units last", () => {
  expect(readTable(aNewCouncil(8))).toEqual([8, 4, 3, 6, 2, 5, 1, 7].map((id, index) => `${index + 1}. HTX số ${id}`));
});

it.each([20, 419])("gives %i nominees one order and number in the table, the early list and the ballot", (count) => {
  const session = aNewCouncil(count);
  const table = readTable(session);

  expect(table.map((row) => Number.parseInt(row))).toEqual(Array.from({ length: count }, (_, index) => index + 1));
  expect(readEarlyList(session)).toEqual(table);
  expect(readBallot(session)).toEqual(table);
});

it("keeps the number of a nominee who stands first because she needs her own answer", () => {
  const session = aNewCouncil(20);
  const concerns = new Map([[session.candidates[6]!.nominationId, [{ kind: "resubmitted" } as const]]]);
  expect(readBallot(session, concerns)[0]).toBe(readTable(session)[6]);
});

it("keeps the others' numbers after a withdrawal", () => {
  const session = aNewCouncil(8);
  const after = { ...session, withdrawn: [{ nominationId: anId("n", 8), round: 1, at: session.opensAt }] };
  expect([readTable(after), readEarlyList(after)]).toEqual([readTable(session).slice(1), readTable(session).slice(1)]);
});

describe("a list from before data format 23", () => {
  const session = aCouncil(listByName(20));

  it("keeps a table that counts each award by province", () => {
    expect(readTable(session).slice(0, 7)).toEqual(
      [12, 8, 20, 4, 16].map((id, index) => `${index + 1}. HTX số ${id}`).concat("1. HTX số 3", "2. HTX số 6"),
    );
  });

  it("gains no numbers, and keeps the alphabet's order of its folds", () => {
    const names = [1, 7, 10, 13, 19, 3, 6, 9, 15, 18, 2, 5, 11, 14, 17, 4, 8, 12, 16, 20].map((id) => `HTX số ${id}`);
    expect([readBallot(session), readEarlyList(session)]).toEqual([names, names]);
  });
});
