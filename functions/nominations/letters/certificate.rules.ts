import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { CertificatesDocument } from "#schemas/documents/certificate-document.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { stripTitles } from "#schemas/values/normalise-text.ts";
import { inferSalutation, isWomanNamedOng } from "#schemas/values/person-name.ts";

/**
 * Puts "Ông" or "Bà" before a person's name. If the nominator chose neither, the middle names "Văn" and "Thị" decide;
 * any other name gets both, as on a preprinted certificate.
 */
export function addressHolder(name: string, nominee: Pick<Nominee, "kind" | "salutation"> | undefined): string {
  const isAddressed = seemsAddressed(name) && !isWomanNamedOng(name, nominee?.salutation);
  if (nominee?.kind !== "individual" || isAddressed) return name;
  return `${nominee.salutation ?? inferSalutation(name) ?? "Ông (Bà)"} ${name}`;
}

export const seemsAddressed = (name: string): boolean => /^(?:ông|bà)[ :/]/iu.test(name) && stripTitles(name) !== name;

/** Whether a certificate's name is this one, with or without what `addressHolder` puts before it. */
export const isPrintedName = (printed: string, name: string): boolean =>
  ["", "Ông ", "Bà ", "Ông (Bà) "].some((prefix) => printed === prefix + name);

/**
 * Returns the headline wording of an award's certificate, following the templates of Nghị định 98/2023/NĐ-CP (before
 * 2024: Nghị định 85/2014/NĐ-CP).
 */
export function certificateHeadline(
  award: AwardCode,
  name: string = getAward(award).name.vi,
): Pick<CertificatesDocument, "act" | "award" | "inscription"> {
  const { conferred } = getAward(award);
  if (conferred === "title") {
    return { act: "TẶNG DANH HIỆU", award: name.toLocaleUpperCase("vi") };
  }
  const { as, inscription } = conferred;
  return {
    act: "TẶNG",
    award: as.toLocaleUpperCase("vi"),
    ...(inscription !== undefined && { inscription }),
  };
}

/** An annual award's certificate names its year, because it is signed in the next and the merit line may omit it. */
export const inscribeYear = (
  award: AwardCode,
  { kind, year }: Pick<Season, "kind" | "year">,
): Pick<CertificatesDocument, "inscription"> =>
  kind === "annual" && !getAward(award).once ? { inscription: `năm ${year}` } : {};

/** Fixed text of a certificate. Always Vietnamese, regardless of the page language. */
export const certificateMessages = {
  title: (award: string, number: string) => `${award} theo Quyết định số ${number}`,
  decision: "Quyết định số",
  roll: "Số vào sổ vàng:",
  sample: "BẢN MẪU: con dấu và chữ ký trên bản in này là mẫu, không có giá trị pháp lý.",
} as const;
