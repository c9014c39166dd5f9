/** Parses the decoded text of a JSON file. Throws `SyntaxError` if letters were lost in decoding. */
export function parseJsonFile(text: string): unknown {
  const invalidAt = text.search(/[\0\uFFFD]/u);
  if (invalidAt < 0) return JSON.parse(text);
  const line = text.slice(0, invalidAt).split("\n").length;
  throw new SyntaxError(`Line ${line} is not UTF-8; save the file as UTF-8`);
}
