import { expect, it } from "vitest";
import { arrangeAsPrinted } from "#functions/submissions/draw/printed-order.rules.ts";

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

it("keeps the paper's sections and other rows in place if it words a name differently", () => {
  expect(arrange(["Lê An, Giám đốc", "Lê Ba", "Lê Ba"], ["Lê Ba"])).toEqual([[2, 1, 3], [0]]);
});

it("tells two awards with as many entries apart by their names", () => {
  const pair = [entries[0], entries[2]];
  const sections = [{ rows: [{ name: "Lê An, Giám đốc" }] }, { rows: [{ name: "Lê Ba" }] }];
  expect(arrangeAsPrinted(pair, sections)).toEqual([[entries[2]], [entries[0]]]);
  expect(arrangeAsPrinted(pair, sections.toReversed())).toEqual([[entries[0]], [entries[2]]]);
});
