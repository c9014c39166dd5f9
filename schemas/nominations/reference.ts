/** Formats the short reference that people read out: the year and a running number, as `26-0412`. */
export function formatReference(year: string, number: number): string {
  return `${year.slice(-2)}-${String(number).padStart(4, "0")}`;
}

/** Reads a reference as it is typed from a call: `26-0412`, `26 412`, `26/0412` or `260412`. */
export function parseReference(text: string): string | undefined {
  const [, year, separated, joined] =
    /^(\d\d)(?:[\s./\p{Pd}]+(\d{1,9})|(\d{4,9}))$/u.exec(text.trim()) ?? [];
  return year === undefined ? undefined : formatReference(year, Number(separated ?? joined));
}
