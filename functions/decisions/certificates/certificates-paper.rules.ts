import { awardOf, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { signingBodies } from "../../../schemas/catalogue/signing-forms.ts";
import type { CertificatesPaper } from "../../../schemas/papers/certificate-paper.ts";
import type { Decision } from "../../../schemas/decision.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import { merits } from "../../nominations/letter/grant.rules.ts";
import {
  decisionCode,
  decisionNumber,
  verifyPath,
  yearOf,
} from "../../../schemas/rules/decision-number.rules.ts";
import { currentLines } from "../awardee-lines.rules.ts";
import { signatureBlock } from "../signer.rules.ts";

/** Everything that the certificates of a decision follow from. */
type CertificateFacts = {
  readonly decision: Decision;
  readonly season: Pick<Season, "kind">;
  readonly organisations: readonly Organisation[];
  readonly mode: CertificatesPaper["mode"];
  readonly publicUrl: string;
};

/**
 * A certificate for each awardee of an issued decision, or for the one whose nomination is named;
 * there is none before, none for an award that was taken back, and a mended line is printed mended.
 */
export const certificatesPaper = (
  { decision, season, organisations, mode, publicUrl }: CertificateFacts,
  only?: Id,
): CertificatesPaper | undefined => {
  const { award, number, date, approval, file } = decision;
  if (!file || number === undefined || date === undefined || !approval) return undefined;
  if (decision.amends) return undefined;
  const holders = currentLines(decision, organisations).flatMap((current, index) => {
    const { nominationId, line, revokedBy } = current;
    if (revokedBy !== undefined || (only !== undefined && nominationId !== only)) return [];
    const about = [line.kind, line.place].filter((part) => part !== undefined).join(", ");
    return {
      name: line.name,
      ...(about !== "" && { about }),
      rollNumber: rollNumber(number, index + 1, yearOf(date)),
    };
  });
  if (holders.length === 0) return undefined;
  const { authority } = signingBodies[awardOf(award).signedFor];
  const why = merits(decision, season.kind);
  const form = certificateForm(award);
  return {
    mode,
    issuer: ["LIÊN MINH", "HỢP TÁC XÃ VIỆT NAM"],
    authority,
    ...form,
    merit: why.charAt(0).toLocaleUpperCase("vi") + why.slice(1),
    number,
    code: decisionCode,
    date,
    place: "Hà Nội",
    signature: signatureBlock(award, approval),
    verifyUrl: `${publicUrl}${verifyPath(number, yearOf(date))}`,
    words: {
      ...certificateWords,
      title: certificateWords.title(form.award, decisionNumber(number)),
    },
    holders,
  };
};

/**
 * What a certificate says in large letters, and around them, by the forms of Nghị định 98/2023/NĐ-CP
 * (before 2024: Nghị định 85/2014/NĐ-CP): state, who gives, what, whom, what for, number and roll.
 */
export const certificateForm = (
  award: AwardCode,
): Pick<CertificatesPaper, "act" | "award" | "inscription"> => {
  const { name, conferred } = awardOf(award);
  if (conferred === "title") {
    return { act: "TẶNG DANH HIỆU", award: name.vi.toLocaleUpperCase("vi") };
  }
  const { as, inscription } = conferred;
  return {
    act: "TẶNG",
    award: as.toLocaleUpperCase("vi"),
    ...(inscription !== undefined && { inscription }),
  };
};

/** Fixed words of a certificate; always Vietnamese, whatever the language of the page around it. */
export const certificateWords = {
  title: (award: string, number: string) => `${award} theo Quyết định số ${number}`,
  decision: "Quyết định số",
  roll: "Số vào sổ vàng:",
  sample: "BẢN MẪU: con dấu và chữ ký trên bản in này là mẫu, không có giá trị pháp lý.",
} as const;

/**
 * The entry of an awardee in the roll of honour, `05.02/2023`: the decision's number, the place in its
 * list and the year. It follows from the decision, so no second series can come to differ from it.
 */
const rollNumber = (number: number, position: number, year: number): string =>
  `${two(number)}.${two(position)}/${year}`;

const two = (value: number) => String(value).padStart(2, "0");
