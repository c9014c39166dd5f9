const flaws = /\b(undefined|NaN|Invalid Date)\b|\[object \w+\]|\{link\}/;

/** Returns the words around a value that should never reach a page or an email. */
export function findFlaw(text: string): string | undefined {
  const index = flaws.exec(text)?.index;
  return index === undefined ? undefined : text.slice(Math.max(0, index - 60), index + 40);
}
