/** The metadata written to a PDF's signature dictionary. */
export type SignatureMetadata = {
  /** The signing time in ISO 8601. The PDF stores whole seconds. */
  readonly at: string;
  readonly reason: string;
  readonly name: string;
};

/** Formats a timestamp as a PDF date in Vietnam's time zone. */
export function formatPdfDate(at: string): string {
  const local = new Date(Date.parse(at) + vietnamOffsetMs).toISOString();
  return `D:${local.slice(0, 19).replace(/\D/gu, "")}+07'00'`;
}

/** Parses a PDF date in Vietnam's time zone to ISO 8601. Returns undefined for any other format. */
export function parsePdfDate(text: string): string | undefined {
  const parts = /^D:(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)\+07'00'$/u.exec(text)?.slice(1);
  if (!parts) return undefined;
  const [year, month, day, hour, minute, second] = parts.map(Number);
  const local = Date.UTC(year ?? 0, (month ?? 1) - 1, day, hour, minute, second);
  return new Date(local - vietnamOffsetMs).toISOString();
}

const vietnamOffsetMs = 7 * 3_600_000;
