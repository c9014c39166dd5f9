import { globSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { workLabels } from "#functions/who-may-act/asked/kinds.messages.ts";
import { rowTitle } from "#functions/work/row-text.rules.ts";
import { codeRoot } from "#infra/installation.ts";
import { withCount } from "#schemas/values/plural.ts";

it("gives only one the singular", () => {
  expect([0, 1, 2].map((count) => withCount(count, "dossier"))).toEqual(["0 dossiers", "1 dossier", "2 dossiers"]);
  expect([1, 11].map((count) => withCount(count, "person is", "people are"))).toEqual(["1 person is", "11 people are"]);
});

const nouns =
  "alliance|award|ballot|day|decision|dossier|file|flag|holder|member|nomination|nominee|other|page|part|place|point|" +
  "proposal|province|question|reminder|request|role|round|row|season|seat|session|task|unit|year";
const pluralAfterOne = new RegExp(
  `(?<!(?:\\d|[Aa]ll |row ))1 (?:(?:more|new|working|late|open|other) )?(?:(?:${nouns})s|people|entries|are|were|have)\\b`,
  "u",
);

/** Calls every message with 1 for each argument. */
function writeWithOne(messages: unknown): string[] {
  if (typeof messages === "object" && messages !== null) return Object.values(messages).flatMap(writeWithOne);
  if (typeof messages !== "function") return [];
  try {
    return [
      String(
        Reflect.apply(
          messages,
          undefined,
          Array.from({ length: messages.length }, () => 1),
        ),
      ),
    ];
  } catch (error) {
    // This message needs a list, a record or a text.
    if (error instanceof TypeError || error instanceof RangeError) return [];
    throw error;
  }
}

it("follows a count of one with the singular in every English message", async () => {
  const texts: string[] = [];
  for (const file of globSync("{functions,infra}/**/*.messages.ts", { cwd: codeRoot })) {
    const exported = (await import(join(codeRoot, file))) as Record<string, { en?: unknown }>;
    texts.push(...Object.values(exported).flatMap(({ en }) => writeWithOne(en)));
  }
  expect(texts.length).toBeGreaterThan(500);
  expect(texts.filter((text) => pluralAfterOne.test(text))).toEqual([]);
});

it("counts the tasks of a cut list in the singular only if there is one", () => {
  const title = (kind, total, language = "en") =>
    rowTitle({ kind, subject: { name: "" }, tasks: [{}], hasMore: true, total }, language);
  expect([title("overdue", 1), title("overdue", 2), title("overdue"), title("earlierAward", 1)]).toEqual([
    "Chase late answers: 1 dossier",
    "Chase late answers: 2 dossiers",
    "Chase late answers: at least 1 dossier",
    "Confirm an earlier award: 1 entry",
  ]);
  expect(title("overdue", 1, "vi")).toBe("Đôn đốc nơi đang giữ: 1 hồ sơ");
  expect(Object.keys(workLabels.en).filter((kind) => title(kind, 1).endsWith("s"))).toEqual([]);
});
