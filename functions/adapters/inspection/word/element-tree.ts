import { InvalidFile } from "../invalid-file.ts";
import type { XmlTag } from "../xml-tags.ts";
import { ignoredElements, omittedElements, propertyElements, removals, wrappers } from "./elements.ts";

/** An XML element without namespace prefixes. `text` is what stands before its first child. */
export type WordElement = Pick<XmlTag, "name" | "markup" | "attribute"> & {
  readonly text: string;
  readonly children: WordElement[];
};

/** The readers are recursive. A table inside a text box inside a table is about 30 levels deep. */
const maxDepth = 150;

/** Builds the tree of a part, up to `maxElements`. */
export function parseElementTree(tags: Iterable<XmlTag>, maxElements: number) {
  const roots: WordElement[] = [];
  const ancestors: WordElement[] = [];
  let count = 0;

  for (const { name, kind, markup, attribute, text } of dropIgnored(tags)) {
    if (kind === "close") {
      ancestors.pop();
      if (name === "r") count -= joinLastRuns(ancestors.at(-1)?.children ?? []);
      continue;
    }
    if (count === maxElements) return { root: roots[0], count, isTruncated: true };
    if (ancestors.length > maxDepth) throw new InvalidFile("damaged", "xml");

    const element = { name, markup, attribute, text: kind === "open" ? text : "", children: [] };
    (ancestors.at(-1)?.children ?? roots).push(element);
    if (kind === "open") ancestors.push(element);
    count += 1;
  }

  if (ancestors.length > 0 || roots.length > 1) throw new InvalidFile("damaged", "xml");
  return { root: roots[0], count, isTruncated: false };
}

/**
 * Joins the last two runs if they differ only in their text, because Word may begin a run at every word or accent.
 * Returns the number of property elements that this saves. The run itself still counts, which limits the time.
 */
function joinLastRuns(siblings: WordElement[]): number {
  const [first, second] = siblings.slice(-2).map(toPlainRun);
  if (!first || !second || !isSameMarkup(first.properties, second.properties)) return 0;

  const content = { ...first.content, text: first.content.text + second.content.text };
  siblings.splice(-2, 2, { ...first.run, children: [...first.properties, content] });
  return countElements(second.properties);
}

/** Returns undefined for anything but a run that holds one text. */
function toPlainRun(run: WordElement) {
  const content = run.children.at(-1);
  if (run.name !== "r" || content?.name !== "t") return undefined;
  const properties = run.children.slice(0, -1);
  return properties.every(({ name }) => name === "rPr") ? { run, properties, content } : undefined;
}

const isSameMarkup = (elements: readonly WordElement[], others: readonly WordElement[]): boolean =>
  elements.length === others.length &&
  elements.every(({ markup, children }, index) => {
    const other = others[index];
    return other?.markup === markup && isSameMarkup(children, other.children);
  });

const countElements = (elements: readonly WordElement[]): number =>
  elements.reduce((count, { children }) => count + 1 + countElements(children), 0);

function* dropIgnored(tags: Iterable<XmlTag>): Generator<XmlTag> {
  let depth = 0;
  for (const tag of tags) {
    if (ignoredElements.has(tag.name)) depth += { open: 1, close: -1, empty: 0 }[tag.kind];
    else if (depth === 0) yield tag;
  }
}

/** Follows a path of names down from an element. */
export function findChild(parent: WordElement | undefined, ...path: readonly string[]): WordElement | undefined {
  let element = parent;
  for (const name of path) element = element?.children.find((child) => child.name === name);
  return element;
}

export const listChildren = (parent: WordElement | undefined, name: string): WordElement[] =>
  parent?.children.filter((child) => child.name === name) ?? [];

/** Maps the children of one name by an attribute. */
export const indexChildren = (
  parent: WordElement | undefined,
  name: string,
  key: string,
): ReadonlyMap<string | undefined, WordElement> =>
  new Map(listChildren(parent, name).map((child) => [child.attribute(key) ?? "", child]));

/** Lists the outermost descendants that have one of the names. */
export const listDescendants = (parent: WordElement, ...names: readonly string[]): WordElement[] =>
  parent.children.flatMap((child) => (names.includes(child.name) ? child : listDescendants(child, ...names)));

export const hasDescendant = (parent: WordElement, ...names: readonly string[]): boolean =>
  parent.children.some((child) => names.includes(child.name) || hasDescendant(child, ...names));

export const readValue = (parent: WordElement | undefined, ...path: readonly string[]): string | undefined =>
  findChild(parent, ...path)?.attribute("val");

/** Reads a whole number from 0 up. */
export function readNumber(parent: WordElement | undefined, ...path: readonly string[]): number | undefined {
  const value = readValue(parent, ...path) ?? "";
  return /^\d{1,9}$/u.test(value) ? Number(value) : undefined;
}

/** A property without a value is on. */
export const isOn = (property: WordElement | undefined): boolean =>
  property !== undefined && !["0", "false", "off", "none", "nil"].includes(property.attribute("val") ?? "");

export const isTrue = (attribute: string | undefined): boolean => ["1", "true", "on"].includes(attribute ?? "");

export const isEmpty = ({ children, text }: WordElement): boolean => children.length === 0 && text.trim() === "";

/** Whether an element that no reader knows needs a mark. */
export const isOmitted = (element: WordElement): boolean => omittedElements.has(element.name) || !isEmpty(element);

/** Whether the properties of a row, cell or paragraph mark say that a tracked change removes it. */
export const isRemoved = (properties: WordElement | undefined): boolean =>
  properties?.children.some(({ name }) => removals.has(name)) ?? false;

/** Lists what an element displays: its children without properties and removals, and with wrappers opened. */
export function listContent(parent: WordElement | undefined): WordElement[] {
  return (parent?.children ?? []).flatMap((child) => {
    if (propertyElements.has(child.name) || removals.has(child.name)) return [];
    if (child.name === "AlternateContent") return listContent(chooseAlternative(child));
    return wrappers.has(child.name) && !isBareCheckbox(child) ? listContent(child) : child;
  });
}

/** The alternatives say the same. Apart from drawings, the fallback is the one in the standard's own elements. */
function chooseAlternative(alternatives: WordElement): WordElement | undefined {
  const choice = findChild(alternatives, "Choice");
  const fallback = findChild(alternatives, "Fallback");
  return !fallback || isEmpty(fallback) || findChild(choice, "drawing") ? choice : fallback;
}

/** Word stores the box of a content control as its text, but other programs may store only the state. */
const isBareCheckbox = (element: WordElement): boolean =>
  findChild(element, "sdtPr", "checkbox") !== undefined &&
  !hasDescendant(element, "sym", "tc") &&
  listDescendants(element, "t").every(isEmpty);
