const kinds = {
  "d-": "decision",
  "e-": "earlier-award",
  "l-": "people-list",
  "m-": "meeting",
  "n-": "nomination",
  "s-": "session",
  "t-": "submission",
} as const;

type IdKind = (typeof kinds)[keyof typeof kinds];

const kindsByPrefix = new Map<string, IdKind>(Object.entries(kinds));

/** Forms, upload keys and some stored fields hold only an id, whose prefix says what kind of record it names. */
export function parseIdKind(id: string | undefined): IdKind | undefined {
  return kindsByPrefix.get(id?.slice(0, "n-".length) ?? "");
}

/** The S3 keys of a submission's files begin with its id. */
export const submissionKeyPrefix = "dossiers/t-";
