const listMarkers = [
  // Word pastes its own bullets as private characters.
  /[-+*•·●▪◦–—\uF0A7\uF0B7]/u,
  // A digit after the mark makes a count, a time or a date: `2.000`, `8:30`, `20/11`, `8 - 9 giờ`.
  /\(?\d{1,2}[.)/:](?!\d)/u,
  /\d{1,2} ?[-–](?! ?\d)/u,
  /\d(?:\.\d)+(?:\.(?!\d)|(?= \p{Lu}))/u,
  // Without the space, `V/v` would count too.
  /(?:[IVX]{1,4}[.)/]|[a-zđ]\))(?= )/u,
];
const leadingMarkers = new RegExp(`^(?:(?:${listMarkers.map(({ source }) => source).join("|")}) *)+`, "u");

/** Papers, pages and emails number the items themselves. Idempotent, because a previewed form is read twice. */
export const removeListMarker = (item: string): string => item.replace(leadingMarkers, "");

/** One line for each item, on a page or in an email. Lists from before data format 23 kept the typed numbers. */
export const formatAgenda = (agenda: readonly string[] = []): string =>
  agenda.map((item, index) => `${index + 1}. ${removeListMarker(item)}`).join("\n");
