import { expect, it } from "vitest";
import { buildMinutesRound } from "#functions/votes/minutes/minutes-results.rules.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { aSessionWithResults } from "#test/support/a-session-with-results.ts";
import { aCandidate, aSession } from "#test/support/a-session.ts";

it.each<[string, Partial<Candidate>, string | undefined]>([
  ["a cooperative", { name: "HTX Sen" }, "An Giang"],
  ["a team", { name: "Ban Kiểm soát" }, "HTX Sen, An Giang"],
  ["a person", { kind: "individual", name: "Lê An", position: "Giám đốc HTX Sen" }, "HTX Sen, An Giang"],
  ["a team that names its unit", { name: "Ban Kiểm soát HTX Sen" }, "An Giang"],
  ["a namesake with her province", { name: "Lê An (An Giang)" }, "HTX Sen"],
  [
    "an alliance's office",
    { name: "Văn phòng", organisationName: "Liên minh HTX tỉnh An Giang" },
    "Liên minh HTX tỉnh An Giang",
  ],
  [
    "an outsider with a printed post",
    { kind: "individual", name: "Lê An", printedPost: "Giám đốc Sở Tài chính tỉnh An Giang" },
    "Giám đốc Sở Tài chính tỉnh An Giang",
  ],
  [
    "a director with a printed post",
    { kind: "individual", name: "Lê An", printedPost: "Giám đốc, HTX Sen" },
    "Giám đốc, HTX Sen, An Giang",
  ],
  ["a whole unit with a printed post", { name: "HTX Sen", printedPost: "" }, "An Giang"],
  [
    "a city's alliance with a printed post",
    { name: "Liên minh HTX thành phố Hồ Chí Minh", province: "TP. Hồ Chí Minh", printedPost: "" },
    undefined,
  ],
  ["one of our own departments", { name: "HTX Sen", province: "Hà Nội", isNational: true }, undefined],
])("the minutes say where %s belongs", (_who, fields, place) => {
  const candidates = [aCandidate(1, { organisationName: "HTX Sen", province: "An Giang", ...fields })];
  const votes = Array.from({ length: 5 }, () => ["agree"]);
  const session = aSessionWithResults(aSession({}, { body: "council", candidates }), [{ votes }]);
  expect(buildMinutesRound(session, session.results[0]!).lists[0]?.nominees[0]?.place).toBe(place);
});
