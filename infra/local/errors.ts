const adviceByCode: Readonly<Record<string, string>> = {
  ENOSPC: "the disk is full: free some space and start again; the stored data is intact",
  EDQUOT: "the disk quota is used up: free some space and start again; the stored data is intact",
  EROFS: "the data folder is on a disk that cannot be written: set DATA_DIR",
  EACCES: "the data folder cannot be written: change its permissions, or set DATA_DIR",
  EPERM: "the data folder cannot be written: change its permissions, or set DATA_DIR",
  ENOTDIR: "DATA_DIR is not a folder: set it to one",
  EEXIST: "DATA_DIR is not a folder: set it to one",
};

/** Formats an error as one line for the terminal, adding advice for known file system errors. */
export function describeError(error: unknown): string {
  if (error instanceof StartFailure) return error.message;
  const reason = [error, causeOf(error)].map((candidate) => adviceByCode[errorCodeOf(candidate) ?? ""]).find(Boolean);
  const message = error instanceof Error ? error.message : String(error);
  return reason === undefined ? message : `${reason} (${message})`;
}

/** Whether an error is caused by the environment (disk, port or setting) rather than by a bug. */
export const isEnvironmentError = (error: unknown): boolean =>
  error instanceof StartFailure || [error, causeOf(error)].some((candidate) => errorCodeOf(candidate) !== undefined);

export const isDiskFullError = (error: unknown): boolean => ["ENOSPC", "EDQUOT"].includes(errorCodeOf(error) ?? "");

const causeOf = (error: unknown) => (error instanceof Error ? error.cause : undefined);

/** The host cannot start or continue. The message is written for the operator. */
export class StartFailure extends Error {
  override readonly name = "StartFailure";
}

/** Returns an error's system code, such as `ENOSPC`. */
export const errorCodeOf = (error: unknown): string | undefined =>
  error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : undefined;

export function logFatalError(error: unknown): void {
  console.error("the embedded host hit a fatal error", error);
}
