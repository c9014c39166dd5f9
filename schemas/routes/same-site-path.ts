const placeholderOrigin = "http://same.invalid";
const maxPathLength = 2000;

/**
 * Prevents open redirects: returns untrusted input if it is a path on this site, otherwise `/`. Rejects anything that a
 * browser could read as another site: `//evil`, `/\evil`, `/.//evil` or an embedded tab.
 */
export function sameSitePath(candidate: string | null | undefined): string {
  if (!candidate?.startsWith("/") || candidate.length > maxPathLength) return "/";
  if (/[\\\p{Cc}]/u.test(candidate) || !URL.canParse(candidate, placeholderOrigin)) return "/";
  const { origin, pathname, search } = new URL(candidate, placeholderOrigin);
  return origin !== placeholderOrigin || pathname.startsWith("//") ? "/" : pathname + search;
}
