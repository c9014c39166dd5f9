import { isPrintedName } from "#functions/nominations/letters/certificate.rules.ts";
import type { SubmissionEntry } from "#schemas/submissions/province-submission.ts";

type PrintedSection = { readonly rows: readonly { readonly name: string }[] };

/**
 * Arranges a proposal's entries as its paper prints them, one section for each award. Entries that print alike keep
 * their stored order. So does an award whose names the paper words differently, as one of data format 9 may.
 */
export function arrangeAsPrinted(
  entries: readonly SubmissionEntry[],
  sections: readonly PrintedSection[],
): SubmissionEntry[][] {
  const unplaced = [...Map.groupBy(entries, ({ award }) => award).values()];
  const arranged = [];
  for (const section of sections) {
    const attempts = unplaced.map((ofAward) => arrangeSection(ofAward, section));
    const match = attempts.find((attempt) => attempt !== undefined);
    if (!match) continue;

    unplaced.splice(attempts.indexOf(match), 1);
    arranged.push(match);
  }
  return [...arranged, ...unplaced];
}

function arrangeSection(entries: readonly SubmissionEntry[], { rows }: PrintedSection): SubmissionEntry[] | undefined {
  if (entries.length !== rows.length) return undefined;

  const unplaced = [...entries];
  const arranged = rows.flatMap((row) => {
    const index = unplaced.findIndex(({ name }) => isPrintedName(row.name, name));
    return index < 0 ? [] : unplaced.splice(index, 1);
  });
  return unplaced.length === 0 ? arranged : undefined;
}
