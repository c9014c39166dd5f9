import { describe, expect, it } from "vitest";
import { listAwardConcerns } from "#functions/nominations/concerns/stored-concerns.rules.ts";
import { ballotForm } from "#functions/votes/ballot/ballot-form.rules.ts";
import { BallotPage } from "#functions/votes/ballot/ballot.page.tsx";
import { type BallotPaper, buildBallotPaper } from "#functions/votes/ballot/ballot.rules.ts";
import { listCandidateConcerns } from "#functions/votes/ballot/groups/candidate-concerns.rules.ts";
import { stableId } from "#infra/scenarios/demo/browser.ts";
import { sampleCooperative, loadGroupsOf2021 } from "#infra/scenarios/season/clusters.ts";
import { anId, aCandidate, aSession, aVoter } from "#test/support/a-session.ts";
import { measureGzipBytes } from "#test/support/gzip-size.ts";
import { renderPage } from "#test/support/render-component.tsx";

const session = aSession(
  {},
  { candidates: Array.from({ length: 60 }, (_, index) => aCandidate(index + 1)), flagPlaces: 3 },
);
const voter = aVoter(1, [7]);
const awardedIn = (...years: number[]) =>
  listAwardConcerns(
    years.map((year) => ({ award: "MERIT_CHAIR", year })),
    "FLAG_VCA",
    2022,
  );
const concerns = new Map([[anId("n", 1), awardedIn(2021)]]);

type Overrides = { paper?: BallotPaper; posted?: Record<string, string>; path?: string } & Record<string, unknown>;

const renderBallot = (
  language: "vi" | "en",
  {
    paper = { ...buildBallotPaper(session, voter, 1), concerns },
    posted,
    path = "/ballot/token?from=mail",
    ...overrides
  }: Overrides = {},
): string =>
  renderPage(
    BallotPage,
    {
      session,
      paper,
      form: posted
        ? ballotForm(language, paper).parse(new URLSearchParams(posted))
        : ballotForm(language, paper).blank(),
      ...overrides,
    },
    { language, path, csrfToken: "a nonce", mock: true },
  );

const captures = (markup: string, pattern: RegExp) => [...markup.matchAll(pattern)].map(([, group]) => group);

it("groups the nominees under their awards", () => {
  const awards = ["FLAG_VCA", "MERIT_CHAIR", "FLAG_VCA"] as const;
  const candidates = awards.map((award, index) => ({ ...aCandidate(index + 1), award }));
  const paper = buildBallotPaper(aSession({}, { candidates }), voter, 1);
  expect(captures(renderBallot("vi", { paper }), /<h2[^>]*>([^<]*)<\/h2>/g)).toEqual([
    "Cờ thi đua",
    "1. HTX số 1",
    "2. HTX số 3",
    "Bằng khen của Chủ tịch",
    "3. HTX số 2",
  ]);
});

describe("the ballot page with sixty nominees", () => {
  it("offers four choices for each nominee from whom the voter is not recused", () => {
    const page = renderBallot("vi");
    const legends = captures(page, /<legend>([^<]*)<\/legend>/g);
    expect(legends).toHaveLength(59);
    expect(legends[0]).toBe("Ý kiến của ông/bà về HTX số 1");
    expect(legends).not.toContain("Ý kiến của ông/bà về HTX số 7");
    expect(captures(page, /type="radio"[^>]*name="choice-[^"]*" value="(\w+)"/g)).toEqual(
      Array(59).fill(["agree", "disagree", "return", "abstain"]).flat(),
    );
  });

  it("labels every field and has no duplicate ids", () => {
    const page = renderBallot("vi");
    const ids = captures(page, /<(?:input|textarea)[^>]* id="([^"]+)"/g);
    const labelled = new Set(captures(page, /<label for="([^"]+)"/g));
    expect(ids.length).toBe(59 * 5);
    for (const id of ids) expect(labelled).toContain(id);
    const allIds = captures(page, / id="([^"]+)"/g);
    expect(new Set(allIds).size).toBe(allIds.length);
  });

  it("shows past awards, the quota and dossier links under the ballot's URL", () => {
    const page = renderBallot("vi");
    expect(page).toContain("Đã được tặng 1 lần: Bằng khen của Chủ tịch");
    expect(page).toContain("nhiều nhất 3 đối tượng");
    expect(page).toContain(`href="/ballot/token/nominations/${anId("n", 2)}"`);
    expect(page).toContain('action="/ballot/token"');
    expect(page).toContain('name="nonce" value="a nonce"');
  });

  it("has one frame, into which each nominee's link loads the dossier, and no choice made", () => {
    const page = renderBallot("vi");
    expect(captures(page, /<iframe[^>]* name="(\w+)"/g)).toEqual(["dossier"]);
    expect(new Set(captures(page, /href="([^"]*)\?framed" target="dossier"/g)).size).toBe(60);
    expect(page).not.toContain("checked");
  });

  it("shows the concerns that a session of an earlier release knew", () => {
    const candidates = [aCandidate(1, { against: 1 }), aCandidate(2, { wasObjected: true }), aCandidate(3)];
    const known = listCandidateConcerns(candidates, {
      changes: [],
      requests: [],
      histories: new Map(),
      now: session.opensAt,
    });
    const page = renderBallot("vi", {
      paper: { ...buildBallotPaper(aSession({}, { candidates }), voter, 1), concerns: known },
    });
    expect(captures(page, /(\d cơ quan|Có ý kiến phản đối)/g)).toEqual([
      "Có ý kiến phản đối",
      "1 cơ quan",
      "Có ý kiến phản đối",
    ]);
  });

  it("shows a nominee's merit line", () => {
    const merit = "Tạo việc làm cho 120 lao động";
    const withMerit = aSession({}, { candidates: [{ ...aCandidate(1), merit }, aCandidate(2)] });
    const paper = buildBallotPaper(withMerit, voter, 1);
    expect(renderBallot("vi", { session: withMerit, paper })).toContain(merit);
  });

  it("escapes the voter's input", () => {
    const reason = "</textarea><script>alert(1)</script>=HYPERLINK()";
    const page = renderBallot("vi", {
      posted: { [`choice-${anId("n", 1)}`]: "return", [`reason-${anId("n", 1)}`]: reason },
    });
    expect(page).not.toContain("<script>");
    expect(page).toContain("&lt;/textarea&gt;&lt;script&gt;");
  });

  it("links each error to its field", () => {
    const page = renderBallot("en", { posted: { [`choice-${anId("n", 3)}`]: "return" } });
    expect(page).toContain(`<a href="#reason-${anId("n", 3)}">Say what HTX số 3`);
    expect(page).toMatch(new RegExp(`id="reason-${anId("n", 3)}"[^>]*aria-invalid="true"`));
  });

  it("is under 14 KB gzipped with realistic names, ids and awards", () => {
    const provinces = loadGroupsOf2021("2021-04-01").clusters.flatMap(({ members }) => members);
    const candidates = Array.from({ length: 60 }, (_, index) => {
      const { id, name, province } = sampleCooperative(index + 1, provinces[index]?.province ?? "");
      const unit = { organisationId: id, organisationName: name, province };
      const scores = {
        ownScore: 70 + (index % 30),
        checkedScore: 65 + (index % 31),
        appraisedScore: 90,
      };
      return aCandidate(index, { nominationId: stableId("n", id), name, ...unit, ...scores });
    });
    const earlier = new Map(
      candidates.map(({ nominationId }, index) => [nominationId, awardedIn(...[2020, 2018].slice(index % 3))]),
    );
    const paper = { ...buildBallotPaper(aSession({}, { candidates }), aVoter(1), 1), concerns: earlier };
    const path = `/ballot/${"aB3-_xY9z".repeat(5).slice(0, 43)}`;
    for (const language of ["vi", "en"] as const) {
      const page = renderBallot(language, {
        path,
        paper,
      });
      expect(page.match(/<legend/g)).toHaveLength(60);
      expect(page).toMatch(/: 73\/100 · [^<]*: 68 · [^<]*: 90\/100</);
      expect(measureGzipBytes(page)).toBeLessThan(14_000);
    }
  });

  it("is fully translated into English", () => {
    const page = renderBallot("en").replace(/HTX số \d+|Tỉnh \d+|Bình xét Cờ[^<]*|Cụm thi đua[^<]*/g, "");
    const main = page.slice(page.indexOf("<main"), page.indexOf("</main"));
    expect(main.replace(/<[^>]+>/g, "")).not.toMatch(/[ăâđêôơưạảấầẩẫậắằẳẵặẹẻẽếềểễệỉịọỏốồổỗộớờởỡợụủứừửữựỳỵỷỹ]/i);
  });
});

it("names the tie on a second round's ballot, in place of the note for the first", () => {
  const html = renderBallot("vi", { session: { ...session, round: 2, note: "Cụm có ba cờ." } });
  expect(html).toContain("xếp ngang nhau ở vị trí cuối cùng");
  expect(html).not.toContain("Cụm có ba cờ.");
});

it.each([
  ["FLAG_VCA", false],
  ["MERIT_PROVINCE", true],
] as const)("marks an earlier award only for one that is decided here: %s", (award, isUnmarked) => {
  const [concern] = listAwardConcerns([{ award: "MERIT_CHAIR", year: 2018 }], award, 2022);
  expect(concern).toMatchObject({ kind: "earlier-awards" });
  expect("isUnmarked" in concern!).toBe(isUnmarked);
});
