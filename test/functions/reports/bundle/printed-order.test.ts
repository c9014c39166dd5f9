import { expect, it } from "vitest";
import { arrangeAsPrinted } from "#functions/reports/bundle/printed-order.rules.ts";

const entries = [
  { name: "Lê Ba", award: "LABOUR_ORDER_3" },
  { name: "Lê Ba", award: "MERIT_PROVINCE" },
  { name: "Lê An", award: "MERIT_PROVINCE" },
  { name: "Lê Ba", award: "MERIT_PROVINCE" },
] as const;

const arrange = (...sections: string[][]) =>
  arrangeAsPrinted(
    entries,
    sections.map((names) => ({ rows: names.map((name) => ({ name })) })),
  ).map((section) => section.map((entry) => (entries as readonly object[]).indexOf(entry)));

it("gives namesakes, and a person with two awards, a row each, with or without a form of address", () => {
  expect(arrange(["Bà Lê An", "Lê Ba", "Ông Lê Ba"], ["Lê Ba"])).toEqual([[2, 1, 3], [0]]);
});

it("keeps the stored order of an award whose names the paper words differently", () => {
  expect(arrange(["Lê An", "Lê Ba", "Lê Ba, Giám đốc"], ["Lê Ba"])).toEqual([[0], [1, 2, 3]]);
});
