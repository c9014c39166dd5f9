/** Encodes text for an email header as RFC 2047 encoded words of at most 75 characters. */
export function encodeMailHeader(text: string): string {
  const chunks = [""];
  for (const character of text.replaceAll(/\s+/gu, " ")) {
    const extended = `${chunks.at(-1) ?? ""}${character}`;
    if (Buffer.byteLength(extended) > 45) chunks.push(character);
    else chunks[chunks.length - 1] = extended;
  }
  return chunks.map((chunk) => `=?utf-8?B?${Buffer.from(chunk).toString("base64")}?=`).join(" ");
}

/** Formats a name and email address for a header: `Name <address>`. */
export const formatMailAddress = (name: string, address: string): string =>
  name === "" ? address : `${encodeMailHeader(name)} <${address}>`;
