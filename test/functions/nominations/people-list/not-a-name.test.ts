import { expect, it, onTestFinished } from "vitest";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { aPerson, peopleListDriver } from "./people-list-fixture.ts";

it("refuses a number, a placeholder or a numbered name as a nominee", async () => {
  const deps = await storedFixture();
  onTestFinished(() => deps.close());
  const names = [12_345, "N/A", "?", "1. Y Blôk Êban", "H’Yến Niê"];
  const rows = names.map((nomineeName, index) => ({ ...aPerson(index), nomineeName }));
  const page = await peopleListDriver(deps).upload("hoa", rows);
  expect(page.status).toBe(422);
  expect(page.html.match(/Chỉ ghi họ và tên/gu)).toHaveLength(1);
  expect(page.text).toContain("12345 · N/A · ? · 1. Y Blôk Êban");
  expect(page.text).not.toContain("H’Yến Niê");
});
