const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

/**
 * Escapes text for the content or a quoted attribute of HTML or XML. It also escapes control characters apart from the
 * tab and the line feed, because a parser would read a literal carriage return as a line feed.
 */
export const escapeMarkup = (text: string): string =>
  text.replaceAll(
    /[&<>"'\u0000-\u0008\u000b-\u001f\u007f]/gu,
    (character) => entities[character] ?? `&#x${character.charCodeAt(0).toString(16)};`,
  );
