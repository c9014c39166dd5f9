import type { Language } from "#schemas/primitives.ts";
import { defineMessages } from "./catalogue.ts";

export const longListMessages = defineMessages({
  vi: {
    total: "Tổng số",
    all: "Xem danh sách",
    exceptions: "Xem các trường hợp cần lưu ý",
    rest: "Xem các tên còn lại",
    others: (count: number) => `và ${count} trường hợp khác`,
  },
  en: {
    total: "Total",
    all: "Show the list",
    exceptions: "Show the exceptions",
    rest: "Show the other names",
    others: (count) => `and ${count} more`,
  },
});

export const maxNamed = 10;

/** For an email or a notice: the first ten items, then a line that counts the rest. */
export function abridgeList(items: readonly string[], language: Language, max = maxNamed): string[] {
  if (items.length <= max) return [...items];
  return [...items.slice(0, max), longListMessages[language].others(items.length - max)];
}

export const abridgeNames = (names: readonly string[], language: Language): string =>
  abridgeList(names, language).join("; ");
