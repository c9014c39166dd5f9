import { PDFHexString, PDFRef, type PDFContext, type PDFObject } from "pdf-lib";
import type { StructureTag } from "./tag.ts";

/** A marked-content sequence or an annotation on a page. */
type ContentRef = { readonly page: PDFRef } & ({ readonly mark: number } | { readonly annotation: PDFRef });

type Element = {
  readonly tag: StructureTag;
  readonly ref: PDFRef;
  readonly parent: PDFRef;
  readonly kids: (PDFRef | ContentRef)[];
};

/**
 * Creates a builder for a tagged PDF's structure tree. Elements are ordered by first use, which is the reading order.
 */
export function createStructureTree(context: PDFContext) {
  const root = context.nextRef();
  const documentElement: Element = {
    tag: { role: "Document" },
    ref: context.nextRef(),
    parent: root,
    kids: [],
  };
  const elementsByTag = new Map<StructureTag, Element>();
  const parents: (PDFRef | PDFRef[])[] = [];

  const getOrCreateElement = (tag: StructureTag): Element => {
    const existing = elementsByTag.get(tag);
    if (existing) return existing;
    const parent = tag.parent ? getOrCreateElement(tag.parent) : documentElement;
    const element: Element = { tag, ref: context.nextRef(), parent: parent.ref, kids: [] };
    parent.kids.push(element.ref);
    elementsByTag.set(tag, element);
    return element;
  };

  return {
    /** Registers a page's marked content in order, and returns the page's `StructParents` key. */
    addMarks: (page: PDFRef, marks: readonly StructureTag[]): number => {
      const elements = marks.map((tag, mark) => {
        const element = getOrCreateElement(tag);
        element.kids.push({ page, mark });
        return element.ref;
      });
      return parents.push(elements) - 1;
    },

    /** Registers an annotation and returns its `StructParent` key. */
    addAnnotation: (page: PDFRef, annotation: PDFRef, tag: StructureTag): number => {
      const element = getOrCreateElement(tag);
      element.kids.push({ page, annotation });
      return parents.push(element.ref) - 1;
    },

    /** Writes the tree and returns its root, for the catalog's `StructTreeRoot`. */
    finish: (): PDFRef => {
      for (const element of [documentElement, ...elementsByTag.values()]) {
        context.assign(element.ref, buildElementDictionary(context, element));
      }
      const numbers = parents.flatMap((entry, index) => [index, entry]);
      const top = context.obj({
        Type: "StructTreeRoot",
        K: documentElement.ref,
        ParentTree: context.register(context.obj({ Nums: numbers })),
        ParentTreeNextKey: parents.length,
      });
      context.assign(root, top);
      return root;
    },
  };
}

function buildElementDictionary(context: PDFContext, { tag, parent, kids }: Element): PDFObject {
  const page = kids.find(isContentRef)?.page;
  const written = kids.map((kid) => (isContentRef(kid) ? encodeContentRef(kid, page) : kid));
  const attributes = buildAttributes(tag);
  return context.obj({
    S: tag.role,
    P: parent,
    ...(page && { Pg: page }),
    ...(tag.alt !== undefined && { Alt: PDFHexString.fromText(tag.alt) }),
    ...(attributes && { A: attributes }),
    K: written.length === 1 && written[0] !== undefined ? written[0] : written,
  });
}

const isContentRef = (kid: PDFRef | ContentRef): kid is ContentRef => !(kid instanceof PDFRef);

/** Marked content on the element's own page is referenced by its MCID alone. */
function encodeContentRef(part: ContentRef, page: PDFRef | undefined) {
  if ("annotation" in part) return { Type: "OBJR", Obj: part.annotation, Pg: part.page };
  if (part.page === page) return part.mark;
  return { Type: "MCR", Pg: part.page, MCID: part.mark };
}

function buildAttributes({ role, box }: StructureTag) {
  if (role === "TH") return { O: "Table", Scope: "Column" };
  if (box) return { O: "Layout", BBox: [...box] };
  return undefined;
}
