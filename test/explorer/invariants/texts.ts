const flaws = /\b(undefined|NaN|Invalid Date)\b|\[object \w+\]|\{link\}/;

/** A random token may spell "NaN" between two hyphens. */
const tokens = /[\w-]{32,}/g;

/** Returns the words around a value that should never reach a page or an email. */
export function findFlaw(source: string): string | undefined {
  const text = source.replaceAll(tokens, "…");
  const index = flaws.exec(text)?.index;
  return index === undefined ? undefined : text.slice(Math.max(0, index - 60), index + 40);
}
