// @module-tag premerge

import Holidays from "date-holidays";
import { expect, it } from "vitest";
import { isWorkingDay } from "#schemas/values/working-days.ts";

it("matches the public holidays of the date-holidays package", () => {
  const calendar = new Holidays("VN");
  for (const year of [2019, 2022, 2026, 2030]) {
    for (const { date, type } of calendar.getHolidays(year)) {
      if (type !== "public") continue;
      const day = date.slice(0, 10);
      expect(isWorkingDay(day), day).toBe(false);
    }
  }
});
