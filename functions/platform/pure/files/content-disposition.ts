import { normaliseForSearch } from "#schemas/values/normalise-text.ts";

/**
 * Builds a `Content-Disposition` header (RFC 6266): the name in any script, after an ASCII one for the download
 * managers of older phones, which read only `filename`.
 */
export function contentDisposition(kind: "attachment" | "inline", name: string): string {
  const ascii = name.normalize("NFC").replace(/[^\w .()-]/gu, (letter) => {
    const plain = normaliseForSearch(letter);
    if (!/^[a-z]+$/u.test(plain)) return "_";
    return letter === letter.toLowerCase() ? plain : plain.toUpperCase();
  });
  // RFC 8187 also reserves these four, which `encodeURIComponent` leaves.
  const encoded = encodeURIComponent(name.toWellFormed()).replace(
    /['()*]/gu,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `${kind}; filename="${ascii}"; filename*=UTF-8''${encoded}`;
}
