import type { Awardee } from "#schemas/decision.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";

const numberedPlaces = "số|tổ|khu|km|lô|ngõ|quốc lộ|tỉnh lộ";
const namedPlaces =
  "thôn|ấp|bản|buôn|làng|xóm|khóm|khu phố|tổ dân phố|đường|phố|xã|phường|thị trấn|thị xã|đặc khu|huyện|quận|tỉnh|thành phố";
/** "Xã hội", "làng nghề", "buôn bán" and "đường bộ" are trades. */
const tradeEndings = "hội|nghề|bán|bộ|thủy|sắt";

/** A unit's name may hold commas, so only a comma before a number or a kind of place begins its address. */
const addressStart = new RegExp(
  `,(?= *(?:(?:(?:${numberedPlaces}) ?)?\\d|(?:${namedPlaces}) (?!(?:${tradeEndings})(?!\\p{L}))|tp[. ]))`,
  "iu",
);

/** The line of a person or a team prints the unit and its address as one text, which a correction replaces whole. */
export function splitPlace(
  { nominee, organisationName, renamed, omitsWorkplace }: Awardee,
  { name, place = "" }: PrintedAwardee,
): { unit: string; address: string } {
  if (nominee.kind === "collective" && renamed?.workplace === undefined) return { unit: name, address: place };
  const workplace = renamed?.workplace ?? organisationName;
  const startsWithUnit = `${place},`.startsWith(`${workplace},`);
  if (omitsWorkplace && !startsWithUnit) return { unit: workplace, address: place };
  const unit = startsWithUnit ? workplace : (place.split(addressStart)[0] ?? "");
  return { unit, address: place.slice(unit.length + 1).trim() };
}
