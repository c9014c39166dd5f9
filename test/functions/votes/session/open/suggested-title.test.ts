import { expect, it } from "vitest";
import {
  maxTitleChars,
  suggestClosingDay,
  suggestSessionTitle,
} from "#functions/votes/session/open/session-form.rules.ts";

it.each([
  ["cluster", "Xét tặng Cờ thi đua năm 2022", "Bình xét, suy tôn tặng Cờ thi đua năm 2022"],
  ["council", "Xét tặng Bằng khen năm 2022", "Xét tặng Bằng khen năm 2022"],
  ["council", "Khen thưởng đột xuất năm 2022", "Xét khen thưởng đột xuất năm 2022"],
  ["cluster", "Năm 2022", "Bình xét, suy tôn khen thưởng năm 2022"],
  ["cluster", "Bình xét thi đua năm 2022", "Bình xét thi đua năm 2022"],
  ["council", "Đợt 1 năm 2022", "Xét: Đợt 1 năm 2022"],
] as const)("suggests a %s title for “%s” without repeating the verb", (body, name, title) => {
  const season = { name, year: 2022 };
  expect(suggestSessionTitle({ season, body })).toBe(title);
});

it("keeps the session's number in a title that is too long", () => {
  const season = { name: "Đợt xét ".repeat(25), year: 2022 };
  const title = suggestSessionTitle({ season, body: "cluster", earlierCount: 11 });
  expect([title.length, title.endsWith(" (phiên 12)")]).toEqual([maxTitleChars, true]);
});

it("suggests a closing date on a working day", () => {
  expect(suggestClosingDay({ id: "nam-2022" }, [], "2022-10-10T03:00:00.000Z")).toBe("2022-10-17");
  expect(suggestClosingDay({ id: "nam-2022" }, [], "2022-10-12T03:00:00.000Z")).toBe("2022-10-17");
  expect(suggestClosingDay({ id: "nam-2022" }, [], "2022-10-13T03:00:00.000Z")).toBe("2022-10-18");
});
