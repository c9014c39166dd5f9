import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { BallotPage } from "../../../../functions/votes/ballot/ballot.page.tsx";
import { nonceFor } from "../../../../functions/platform/visitor.ts";
import { ballotPaper } from "../../../../functions/votes/ballot/ballot.rules.ts";
import { stableId } from "../../../../infra/local/demo/visitor.ts";
import { cooperative, divisionOf2021 } from "../../../../infra/local/season/clusters.ts";
import { anId, aCandidate, aSession, aVoter } from "../../../support/a-session.ts";

const session = aSession(
  {},
  { candidates: Array.from({ length: 60 }, (_, at) => aCandidate(at + 1)), flagPlaces: 3 },
);
const voter = aVoter(1, [7]);

const shown = (language: "vi" | "en", more: object = {}): string =>
  (
    BallotPage({
      frame: { language, path: "/ballot/token?from=mail", nonce: "a nonce", mock: true },
      session,
      paper: ballotPaper(session, voter, 1),
      histories: new Map([
        [
          anId("n", 1),
          [{ organisationId: "htx-1", award: "MERIT_CHAIR", nominee: "HTX số 1", year: 2021 }],
        ],
      ]),
      ...more,
    }) as { toString: () => string }
  ).toString();

const all = (markup: string, pattern: RegExp) =>
  [...markup.matchAll(pattern)].map(([, one]) => one);

describe("the ballot of sixty nominees", () => {
  it("has one question of four answers for each nominee whom the voter may judge", () => {
    const page = shown("vi");
    const legends = all(page, /<legend>([^<]*)<\/legend>/g);
    expect(legends).toHaveLength(59);
    expect(legends[0]).toBe("Ý kiến của ông/bà về HTX số 1");
    expect(legends).not.toContain("Ý kiến của ông/bà về HTX số 7");
    expect(all(page, /type="radio"[^>]*name="choice-[^"]*" value="(\w+)"/g)).toEqual(
      Array(59).fill(["agree", "disagree", "return", "abstain"]).flat(),
    );
  });

  it("labels every field, and gives no id twice", () => {
    const page = shown("vi");
    const ids = all(page, /<(?:input|textarea)[^>]* id="([^"]+)"/g);
    const labelled = new Set(all(page, /<label for="([^"]+)"/g));
    expect(ids.length).toBe(59 * 5);
    for (const id of ids) expect(labelled).toContain(id);
    const every = all(page, / id="([^"]+)"/g);
    expect(new Set(every).size).toBe(every.length);
  });

  it("shows awards, the quota, and each dossier under the link of the page", () => {
    const page = shown("vi");
    expect(page).toContain("Đã được tặng 1 lần: Bằng khen của Chủ tịch");
    expect(page).toContain("nhiều nhất 3 đối tượng");
    expect(page).toContain(`href="/ballot/token/nominations/${anId("n", 2)}"`);
    expect(page).toContain('action="/ballot/token"');
    expect(page).toContain('name="nonce" value="a nonce"');
  });

  it("says on whom an office that was asked had something to say", () => {
    const candidates = [{ ...aCandidate(1), against: 1 }, aCandidate(2)];
    const doubted = aSession({}, { candidates });
    const page = shown("vi", { session: doubted, paper: ballotPaper(doubted, voter, 1) });
    expect(all(page, /<strong>(\d cơ quan)/g)).toEqual(["1 cơ quan"]);
  });

  it("shows what a voter typed as text, whatever it is", () => {
    const reason = "</textarea><script>alert(1)</script>=HYPERLINK()";
    const page = shown("vi", { typed: { [anId("n", 1)]: { choice: "return", reason } } });
    expect(page).not.toContain("<script>");
    expect(page).toContain("&lt;/textarea&gt;&lt;script&gt;");
  });

  it("leads from each error to its field", () => {
    const errors = [{ nominationId: anId("n", 3), part: "reason", problem: "reason-missing" }];
    const page = shown("en", { errors });
    expect(page).toContain(`<a href="#reason-${anId("n", 3)}">Say what HTX số 3`);
    expect(page).toMatch(new RegExp(`id="reason-${anId("n", 3)}"[^>]*aria-invalid="true"`));
  });

  it("travels in less than 14 KB, with names, ids and awards as they are", () => {
    const provinces = divisionOf2021("2021-04-01").clusters.flatMap(({ members }) => members);
    const candidates = Array.from({ length: 60 }, (_, at) => {
      const { id, name, province } = cooperative(at + 1, provinces[at]?.province ?? "");
      const unit = { organisationId: id, organisationName: name, province };
      const scores = { ownScore: 70 + (at % 30), checkedScore: 65 + (at % 31), appraisedScore: 90 };
      return aCandidate(at, { nominationId: stableId("n", id), name, ...unit, ...scores });
    });
    const histories = new Map(
      candidates.map(({ nominationId, organisationId, name }, at) => {
        const before = { organisationId, nominee: name, award: "MERIT_CHAIR" };
        return [nominationId, [2020, 2018].slice(at % 3).map((year) => ({ ...before, year }))];
      }),
    );
    const paper = ballotPaper(aSession({}, { candidates }), aVoter(1), 1);
    const frame = { path: `/ballot/${"aB3-_xY9z".repeat(5).slice(0, 43)}`, nonce: nonceFor("") };
    for (const language of ["vi", "en"] as const) {
      const page = shown(language, { frame: { ...frame, language, mock: true }, paper, histories });
      expect(page.match(/<legend/g)).toHaveLength(60);
      expect(page).toMatch(/: 73\/100 · [^<]*: 68 · [^<]*: 90\/100</);
      expect(gzipSync(page).length).toBeLessThan(14_000);
    }
  });

  it("says everything in English too", () => {
    const page = shown("en").replace(/HTX số \d+|Tỉnh \d+|Bình xét Cờ[^<]*|Cụm thi đua[^<]*/g, "");
    const main = page.slice(page.indexOf("<main"), page.indexOf("</main"));
    expect(main.replace(/<[^>]+>/g, "")).not.toMatch(
      /[ăâđêôơưạảấầẩẫậắằẳẵặẹẻẽếềểễệỉịọỏốồổỗộớờởỡợụủứừửữựỳỵỷỹ]/i,
    );
  });
});
