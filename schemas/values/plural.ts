/** Chooses the English word that agrees with a count. Vietnamese has no plural. */
export const agreeWith = (count: number, one: string, many: string): string => (count === 1 ? one : many);

/** Writes a count with the English words that follow it: `1 dossier`, `2 dossiers`, or `1 task is`, `2 tasks are`. */
export const withCount = (count: number, one: string, many = `${one}s`): string =>
  `${count} ${agreeWith(count, one, many)}`;
