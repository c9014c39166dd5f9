/**
 * A tagged-PDF structure element, for screen readers. Each object is one element, even if it spans several lines or
 * pages.
 */
export type StructureTag = {
  readonly role:
    | "Document"
    | "H1"
    | "H2"
    | "P"
    | "L"
    | "LI"
    | "LBody"
    | "Table"
    | "TR"
    | "TH"
    | "TD"
    | "Figure"
    | "Form";
  readonly parent?: StructureTag;
  /** Alternative text. */
  readonly alt?: string;
  /** A figure's bounding box in PDF coordinates: left, bottom, right, top. */
  readonly box?: readonly number[];
};

/** Marks PDF content that screen readers skip, such as rules, seals and page numbers. */
export type ArtifactTag = { readonly role: "Artifact"; readonly kind?: "Pagination" };

export const decorationArtifact: ArtifactTag = { role: "Artifact" };

/** The artifact tag for page numbers and other content repeated on each page. */
export const paginationArtifact: ArtifactTag = { role: "Artifact", kind: "Pagination" };
