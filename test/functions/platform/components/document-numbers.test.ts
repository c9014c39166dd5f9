import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { NameRow } from "#functions/platform/components/name-list.tsx";

it("keeps each document's number whole, and the text as it was typed", async () => {
  const text = "<b>178/QĐ-LMHTXVN, 08/5/2019 (91/2017/NĐ-CP)";
  const line = parse(String(await NameRow({ name: "Cờ thi đua", facts: [text] }))).querySelector(".facts")!;

  expect(line.text).toBe(text);
  expect(line.querySelectorAll(".unbroken").map((one) => one.text)).toEqual(["178/QĐ-LMHTXVN,", "(91/2017/NĐ-CP)"]);
});
