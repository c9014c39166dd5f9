import type { DoubtfulFigure } from "#schemas/nominations/concern.ts";

/** A five-digit year next to a word for time or another year: “giai đoạn 20160-2020”. */
const longYearPattern =
  /(?:(?<=(?:năm|giai đoạn|nhiệm kỳ)\s+)(?:19|20)\d{3}|(?:19|20)\d{3}(?=\s*[-–]\s*(?:19|20)\d\d))(?![\d.,]*\d)/giu;

/** An amount in đồng without a word for millions. Unit prices are excluded, as they may be small. */
const amountPattern = /(?<![\d.,])(\d{1,3}(?:\.\d{3})*|\d+)\s*(?:đồng|đ)(?!\p{L})(?!\s*(?:\/|một\b|mỗi\b))/giu;
const pricePattern = /(?:giá|phí|mệnh giá)[^.;\n]{0,40}$/iu;
/** Amounts in this range are too small to earn an award. Lower numbers count people: “5 đồng chí” (comrades). */
const smallSums = { from: 1_000, until: 100_000 };
function isSmall(digits: string) {
  const value = Number(digits.replaceAll(".", ""));
  return value >= smallSums.from && value < smallSums.until;
}

/** Ten thousand billion or more, which suggests a dot written for a decimal comma. */
const hugeAmountPattern = /(?<![\d.,])\d{2,3}\.\d{3}\s*t[ỷỉ]\s*(?:đồng|đ)(?!\p{L})/giu;

/** Finds implausible years and amounts in a text, without duplicates. */
export function findDoubtfulFigures(text: string): readonly DoubtfulFigure[] {
  const normalized = text.normalize("NFC");
  const found = [
    ...[...normalized.matchAll(longYearPattern)].map(([written]) => ({
      written,
      kind: "year" as const,
    })),
    ...[...normalized.matchAll(amountPattern)]
      .filter(([, digits = ""]) => isSmall(digits))
      .filter(({ index }) => !pricePattern.test(normalized.slice(Math.max(0, index - 60), index)))
      .map(([written]) => ({ written, kind: "small-sum" as const })),
    ...[...normalized.matchAll(hugeAmountPattern)].map(([written]) => ({
      written,
      kind: "huge-sum" as const,
    })),
  ];
  const distinct = new Map(found.map(({ written, kind }) => [written, { written, problem: { kind } }]));
  return [...distinct.values()];
}
