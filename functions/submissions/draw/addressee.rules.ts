import { letterMessages } from "#functions/nominations/letters/letter.messages.ts";
import { type AwardCode, getAward, isPaperAward } from "#schemas/catalogue/awards.ts";
import { type AwardGrantor, awardGrantors } from "#schemas/catalogue/grantors.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { normaliseUnitName } from "#schemas/values/normalise-text.ts";
import { formatLocality } from "#schemas/values/province-name.ts";

/** A province addresses its Committee's chairman even for a State award (Law of 2022, Article 83). */
export function getDefaultAddressee(alliance: Organisation, award?: AwardCode): string {
  if (award && isPaperAward(award)) return letterMessages.submission.national;
  return alliance.id === nationalAllianceId
    ? awardGrantors["prime-minister"].vi
    : `Chủ tịch Ủy ban nhân dân ${formatLocality(alliance)}`;
}

/** How the name of a grantor, or of its head or board, begins. Its office or its council only passes a proposal on. */
const grantorNames: Readonly<Partial<Record<AwardGrantor, RegExp>>> = {
  "peoples-committee": /^(?:chu tich |(?:chu tich )?(?:uy ban nhan dan|ubnd) )(?:tinh|thanh pho|tp)\b/u,
  "national-alliance": /^(?:chu tich |ban chap hanh |thuong truc )?lien minh htx viet nam/u,
  "prime-minister": /^thu tuong/u,
  president: /^chu tich nuoc/u,
};

/** An address may name several bodies, as in `UBND tỉnh (qua Sở Nội vụ)`. */
const splitAddress = (addressee: string): string[] =>
  normaliseUnitName(addressee)
    .split(/[,;(/–-]| (?:va|qua) /u)
    .map((body) => body.trim())
    .filter((body) => body !== "");

const isGrantorOf = (award: AwardCode, body: string): boolean =>
  grantorNames[getAward(award).grantor]?.test(body) ?? false;

/** Whether no addressee grants the award, so that the proposal must be passed on. */
export const isPassedOn = (award: AwardCode, addressee: string): boolean =>
  !splitAddress(addressee).some((body) => isGrantorOf(award, body));

/**
 * Offers the addressee as the issuer of an answer only if it is the grantor of every line, and nobody else. The issuer
 * enters the register, where no correction reaches it.
 */
export function suggestIssuer({ addressee = "", entries }: Pick<ProvinceSubmission, "addressee" | "entries">): string {
  const [body = "", ...others] = splitAddress(addressee);
  return others.length === 0 && entries.every(({ award }) => award && isGrantorOf(award, body)) ? addressee : "";
}
