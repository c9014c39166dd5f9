import { InvalidFile } from "../../inspection/invalid-file.ts";
import type { CheckBudget } from "./check-budget.ts";
import type { Revision } from "./pdf-revision.ts";
import { listOneOrMany, type Resolved, type ResolvedDictionary } from "./resolved-objects.ts";
import type { StreamData } from "./stream-data.ts";

/** In points, from the page's lower left corner. */
export type Rectangle = { readonly x: number; readonly y: number; readonly width: number; readonly height: number };

export type Page = {
  readonly mediaBox: Rectangle;
  readonly cropBox: Rectangle;
  readonly rotation: number;
  readonly resources: ResolvedDictionary | undefined;
  readonly contents: readonly StreamData[];
  readonly annotations: readonly ResolvedDictionary[];
};

/** What a viewer shows of a revision. */
export type ShownDocument = {
  readonly pages: readonly Page[];
  /** Says which layers are visible. */
  readonly layers: Resolved | undefined;
  readonly budget: CheckBudget;
};

/** Pages can share their lists of contents and annotations, so the file's size does not limit their sum. */
const maxListedParts = 20_000;

export function readShownDocument({ file: { budget }, root, resolve }: Revision): ShownDocument {
  const catalog = resolve(root);
  if (catalog?.kind !== "dictionary") throw new InvalidFile("damaged", "catalog");

  const pages: Page[] = [];
  let parts = 0;
  for (const leaf of iterateLeaves(catalog.get("Pages"), new Set())) {
    const page = readPage(leaf);
    pages.push(page);
    parts += page.contents.length + page.annotations.length;
    if (pages.length > budget.kept.limits.pages || parts > maxListedParts) throw new InvalidFile("too-many-pages");
  }
  return { pages, layers: catalog.get("OCProperties"), budget };
}

function* iterateLeaves(node: Resolved | undefined, visited: Set<Resolved>): Generator<ResolvedDictionary> {
  if (node?.kind !== "dictionary") return;
  const kids = node.getArray("Kids");
  if (!kids) {
    yield node;
    return;
  }

  // Viewers disagree on whether a page with children is a page.
  if (visited.has(node) || node.getName("Type") === "Page") throw new InvalidFile("damaged", "page-tree");

  visited.add(node);
  for (const kid of kids.items()) yield* iterateLeaves(kid, visited);
}

function readPage(leaf: ResolvedDictionary): Page {
  const mediaBox = lookUpInherited(leaf, "MediaBox");
  const rotation = lookUpInherited(leaf, "Rotate");
  const resources = lookUpInherited(leaf, "Resources");
  return {
    mediaBox: toRectangle(mediaBox),
    cropBox: toRectangle(lookUpInherited(leaf, "CropBox") ?? mediaBox),
    rotation: rotation?.kind === "number" ? rotation.value : 0,
    resources: resources?.kind === "dictionary" ? resources : undefined,
    contents: listOneOrMany(leaf.get("Contents")).map(toStreamData),
    annotations: (leaf.getArray("Annots")?.items() ?? []).filter((one) => one?.kind === "dictionary"),
  };
}

/** The budget ends a circle of parents. */
function lookUpInherited(leaf: ResolvedDictionary, key: string): Resolved | undefined {
  for (let node: ResolvedDictionary | undefined = leaf; node; node = node.getDictionary("Parent")) {
    const value = node.get(key);
    if (value) return value;
  }
  return undefined;
}

export function toRectangle(value: Resolved | undefined): Rectangle {
  if (value?.kind !== "array") throw new InvalidFile("damaged", "rectangle");
  const [x = 0, y = 0, right = 0, top = 0] = value.numbers();
  return { x, y, width: right - x, height: top - y };
}

export const areaOf = ({ width, height }: Rectangle): number => Math.abs(width * height);

function toStreamData(content: Resolved | undefined): StreamData {
  if (content?.kind !== "stream") throw new InvalidFile("damaged", "contents");
  return content.data;
}
