import { isPrintedName } from "#functions/nominations/letters/certificate.rules.ts";
import type { SubmissionEntry } from "#schemas/submissions/province-submission.ts";

type PrintedSection = { readonly rows: readonly { readonly name: string }[] };

/**
 * Arranges a proposal's entries as its paper prints them, one section for each award. A paper of data format 9 may word
 * a name differently, so what cannot be recognised fills the remaining places in its stored order.
 */
export function arrangeAsPrinted(
  entries: readonly SubmissionEntry[],
  sections: readonly PrintedSection[],
): SubmissionEntry[][] {
  const byAward = [...Map.groupBy(entries, ({ award }) => award).values()];
  return fillPlaces(sections, byAward, listsExactly).map((ofAward, index) => fillRows(sections[index], ofAward));
}

const fillRows = (section: PrintedSection | undefined, entries: readonly SubmissionEntry[]): SubmissionEntry[] =>
  fillPlaces(section?.rows ?? [], entries, (row, entry) => isPrintedName(row.name, entry.name));

const listsExactly = (section: PrintedSection, entries: readonly SubmissionEntry[]): boolean =>
  section.rows.length === entries.length &&
  fillRows(section, entries).every(({ name }, index) => isPrintedName(section.rows[index]?.name ?? "", name));

/** Gives each place the first unused item that fits it. The other items fill the gaps, and then follow, in order. */
function fillPlaces<Place, Item>(
  places: readonly Place[],
  items: readonly Item[],
  fits: (place: Place, item: Item) => boolean,
): Item[] {
  const unused = [...items];
  const matches = places.map((place) => {
    const index = unused.findIndex((item) => fits(place, item));
    return index < 0 ? undefined : unused.splice(index, 1);
  });
  const placed = matches.flatMap((match) => match ?? unused.splice(0, 1));
  return [...placed, ...unused];
}
