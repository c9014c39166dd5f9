import { expect, it } from "vitest";
import { listCandidateFacts } from "#functions/votes/session/view/candidate-facts.rules.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { aCandidate } from "#test/support/a-session.ts";

const person = (printedPost: string, name = "Lê An"): Partial<Candidate> => ({ kind: "individual", name, printedPost });
const alliance = "Liên minh HTX tỉnh An Giang";

it.each<[Partial<Candidate>, string[]]>([
  [person("Kế toán, HTX Phú Tân"), ["Kế toán, HTX Phú Tân", "An Giang"]],
  [person(`Kế toán, ${alliance}`), [`Kế toán, ${alliance}`]],
  [person("Phó Chủ tịch UBND tỉnh An Giang phụ trách kinh tế"), ["Phó Chủ tịch UBND tỉnh An Giang phụ trách kinh tế"]],
  [person("Giám đốc Sở Tài chính An Giang"), ["Giám đốc Sở Tài chính An Giang"]],
  [person("Kế toán, HTX Phú Tân", "Lê An Giang"), ["Kế toán, HTX Phú Tân", "An Giang"]],
  [person("Kế toán, HTX Phú Tân", "Lê An (An Giang)"), ["Kế toán, HTX Phú Tân"]],
  [{ name: alliance, printedPost: "" }, []],
  [{ name: "Liên minh HTX thành phố Hồ Chí Minh", printedPost: "", province: "TP. Hồ Chí Minh" }, []],
  [{ name: "Văn phòng Hà Nội", printedPost: "", province: "Hà Nội", isNational: true }, ["Cơ quan, đơn vị trực thuộc"]],
  [{ kind: "individual", name: "Lê An", position: "Kế toán", organisationName: alliance }, ["Kế toán", alliance]],
])("names the place of %j once", (candidate, facts) => {
  expect(listCandidateFacts(aCandidate(1, { province: "An Giang", ...candidate }))).toEqual(facts);
});
