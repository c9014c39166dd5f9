import { expect, it } from "vitest";
import { formatAwardeeLines } from "../../../../functions/decisions/document/awardee-lines.rules.ts";

it.each([
  ["HTX An Bình", "Kon Tum", "tỉnh Kon Tum"],
  ["HTX An Bình", "Cần Thơ", "thành phố Cần Thơ"],
  ["HTX An Bình", "TP. Hồ Chí Minh", "thành phố Hồ Chí Minh"],
  ["Liên minh HTX thành phố Hồ Chí Minh", "TP. Hồ Chí Minh", undefined],
])("places %s of %s, which has no address", (name, province, place) => {
  const nominee = { kind: "collective", name, organisationId: "unit" };
  const [line] = formatAwardeeLines(
    { awardees: [{ nominee, organisationName: name, province }] },
    [],
  );
  expect(line.place).toBe(place);
});
