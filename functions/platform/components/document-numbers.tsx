import type { Child } from "hono/jsx";

/** Such as 178/QĐ-LMHTXVN or 91/2017/NĐ-CP, with the punctuation that must stay on its line. */
const documentNumber = /(\(?\b\d+(?:\/\d{4})?\/\p{Lu}+(?:-\p{L}+)+[,.;:)]*)/u;

/**
 * Keeps a line from breaking at the hyphen of a document's number. A non-breaking hyphen would do that too, but a copied
 * number would then match nothing.
 */
export function keepNumbersWhole(content: Child): Child {
  if (typeof content !== "string") return content;
  return content
    .split(documentNumber)
    .map((part, index) => (index % 2 === 0 ? part : <span class="unbroken">{part}</span>));
}
