/** How every part of an office file begins. */
export const xmlHead = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';

/** The names by which one part refers to another. */
export const relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
const packages = "http://schemas.openxmlformats.org/package/2006";

/** Says what the parts of a file are. */
export const typesOf = (parts: readonly (readonly [name: string, type: string])[]): string => {
  const overrides = parts.map(
    ([name, type]) => `<Override PartName="/${name}" ContentType="${type}+xml"/>`,
  );
  const rels = "application/vnd.openxmlformats-package.relationships+xml";
  return `${xmlHead}<Types xmlns="${packages}/content-types"><Default Extension="rels" ContentType="${rels}"/><Default Extension="xml" ContentType="application/xml"/>${overrides.join("")}</Types>`;
};

/** Other parts that one needs: `rId1`, `rId2` and so on. */
export const relationships = (
  targets: readonly (readonly [type: string, target: string])[],
): string => {
  const all = targets.map(
    ([type, target], at) =>
      `<Relationship Id="rId${at + 1}" Type="${relations}/${type}" Target="${target}"/>`,
  );
  return `${xmlHead}<Relationships xmlns="${packages}/relationships">${all.join("")}</Relationships>`;
};

/** A text without what no office file may hold. */
export const withoutControls = (text: string): string =>
  text.replace(/[^\P{Cc}\t\n\r]|[\uFFFE\uFFFF]/gu, "").toWellFormed();

/** A text as XML has it. */
export const escaped = (text: string): string =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;")
    // As it stands, a reader would take it for a line's end.
    .replaceAll("\r", "&#13;");
