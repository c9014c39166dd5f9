/**
 * Checks that a link names a file on the reader's own computer: a relative path, or one on a drive. A path on another
 * host is not, because Windows sends that host the user's credentials.
 */
export function isLocalPath(target: string): boolean {
  const path = target
    .replaceAll(/%5c|%2f|\\/giu, "/")
    .replaceAll(/\p{Cc}/gu, "")
    .trim()
    .replace(/^file:(?:\/\/\/(?!\/)|(?!\/\/))/iu, "");
  return !/^\/\/|^\/\?|^[a-z][a-z0-9+.-]+:/iu.test(path);
}

/** Checks that a local file would be run, not displayed, when its link is followed. */
export const isProgram = (target: string): boolean =>
  /\.(?:exe|com|bat|cmd|scr|msi|ps1|vb[se]|jse?|wsf|hta|lnk|jar)(?![\w.])/iu.test(target);
