import { describe, expect, it } from "vitest";
import { buildMinutes } from "#functions/votes/minutes/minutes.rules.ts";
import { resolveSessionRules } from "#functions/votes/session/applicable-rule.rules.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aSessionWithResults, type Vote } from "#test/support/a-session-with-results.ts";
import { aCandidate, anId, aSession } from "#test/support/a-session.ts";

const city = "Liên minh HTX thành phố Cần Thơ";
const agree: Vote = ["agree", "agree", "agree"];
const everybody = Array.from({ length: 5 }, () => agree);
const decision = { by: "voter-1", name: "Lê An", at: "2022-10-20T02:15:00.000Z", reason: "Bền vững hơn" };

/** Three nominees for one flag. Only a vote that was opened since data format 23 has `printedPost`. */
function aVote(body: "bloc" | "cluster" | "council", printedPost: string | undefined): Session {
  const award = ({ bloc: "FLAG_PROVINCE", cluster: "FLAG_VCA", council: "MERIT_BCH" } as const)[body];
  const candidates = [1, 2, 3].map((number) => aCandidate(number, { award, province: "Cần Thơ", printedPost }));
  const bloc = body === "bloc" && { allianceId: "lm-can-tho", meritPlaces: 1 };
  const voters =
    body === "council" ? ({ body } as const) : ({ body: "cluster", clusterId: "tay-nguyen", ...bloc } as const);
  const session = aSession({}, { ...voters, candidates, ...(body !== "council" && { flagPlaces: 1 }) });
  const rules = resolveSessionRules(voters, candidates, "2022-10-10", []);
  return { ...session, rules };
}

function compose(opened: Session, ...rounds: Vote[][]): MinutesDocument {
  const session = aSessionWithResults(
    opened,
    rounds.map((votes) => ({ votes })),
  );
  const known = { voted: new Set<string>(), names: new Map(), units: new Map(), chair: undefined, leaderId: undefined };
  const allianceName = session.allianceId && city;
  return buildMinutes({ ...known, session, allianceName, publicUrl: "https://suyton.example" });
}

const listRows = ({ rounds }: MinutesDocument, round = -1) => rounds.at(round)!.lists[0]!.nominees;
const listOutcomes = (minutes: MinutesDocument, round = -1) => listRows(minutes, round).map(({ outcome }) => outcome);

describe("a tie that the last round leaves", () => {
  const chairDecision = { ...decision, chosen: [anId("n", 2)] };
  const blocDecision = { ...decision, chosen: [anId("n", 2), anId("n", 3)], runnersUp: [anId("n", 3)] };
  const lost = "Ngang nhau, sau đó không được chọn";

  it("shows a cluster's winner in that round's table only", () => {
    const minutes = compose({ ...aVote("cluster", ""), chairDecision }, everybody, everybody);
    expect(listOutcomes(minutes)).toEqual([lost, "Ngang nhau, sau đó được chọn", lost]);
    expect(new Set(listOutcomes(minutes, 0))).toEqual(new Set(["Vào vòng hai"]));
  });

  it("keeps the shared rank, which signed minutes have", () => {
    const minutes = compose({ ...aVote("cluster", ""), chairDecision }, everybody, everybody);
    expect(listRows(minutes).map(({ rank }) => rank)).toEqual([1, 1, 1]);
  });

  it("shows which of a bloc's units gets which award", () => {
    expect(listOutcomes(compose({ ...aVote("bloc", ""), chairDecision: blocDecision }, everybody))).toEqual([
      lost,
      "Ngang nhau, sau đó được đề nghị Cờ thi đua",
      "Ngang nhau, sau đó được đề nghị Bằng khen",
    ]);
  });

  it("shows that all wait if nobody decided", () => {
    const chairWait = { lapsed: decision.at } as Session["chairWait"];
    const outcomes = listOutcomes(compose({ ...aVote("cluster", ""), chairWait }, everybody, everybody));
    expect(new Set(outcomes)).toEqual(new Set(["Ngang nhau, giữ lại cho phiên sau"]));
  });

  it("does not call a winner chosen whose dossier was held back", () => {
    const heldBack = { nominationIds: [anId("n", 2)] } as Session["heldBack"];
    const minutes = compose({ ...aVote("cluster", ""), chairDecision, heldBack }, everybody, everybody);
    expect(listOutcomes(minutes)).toEqual([lost, "Vẫn ngang nhau", lost]);
  });

  it("stays a tie in the table of an older vote", () => {
    const cluster = compose({ ...aVote("cluster", undefined), chairDecision }, everybody, everybody);
    const bloc = compose({ ...aVote("bloc", undefined), chairDecision: blocDecision }, everybody);
    expect(new Set(listOutcomes(cluster))).toEqual(new Set(["Vẫn ngang nhau"]));
    expect(new Set(listOutcomes(bloc))).toEqual(new Set(["Xếp ngang nhau"]));
  });
});

describe.each(["bloc", "cluster", "council"] as const)("the votes needed in a %s", (body) => {
  const findStatements = (minutes: MinutesDocument) => ({
    inText: /cần \d+ phiếu/u.test(minutes.threshold.join(" ")),
    inTable: listRows(minutes).some(({ needed }) => needed !== undefined),
  });

  it.each([
    ["are stated with a quorum", "", everybody, true],
    ["are left out without one", "", [agree], false],
    ["stay in an older vote without one", undefined, [agree], true],
  ])("%s", (_case, printedPost, votes, isStated) => {
    expect(findStatements(compose(aVote(body, printedPost), votes))).toEqual({ inText: isStated, inTable: isStated });
  });
});

describe("the minutes of a city's bloc", () => {
  const early = { intakeEnds: "2022-10-28", seasonCloses: "2022-10-14", rivals: [] };
  const chairDecision = { ...decision, chosen: [anId("n", 1), anId("n", 2)], runnersUp: [anId("n", 2)] };
  const findProvinceWords = (printedPost: string | undefined) =>
    JSON.stringify(compose({ ...aVote("bloc", printedPost), early, chairDecision }, everybody)).match(
      /[^"]*tỉnh[^"]*/giu,
    );

  it("never say tỉnh", () => {
    expect(findProvinceWords("")).toBeNull();
  });

  it("keep the two places where an older vote said it", () => {
    expect(findProvinceWords(undefined)).toEqual([
      expect.stringContaining("Liên minh HTX tỉnh được nhập hồ sơ giấy nộp đúng hạn đến hết ngày 28/10/2022."),
      "Quyết định của Liên minh tỉnh",
    ]);
  });
});
