import { signingCapacities } from "../../../schemas/catalogue/documents/signing-capacities.ts";
import type { SubmissionDocument } from "../../../schemas/documents/submission-document.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Organisation, Season } from "../../../schemas/registry/registry.ts";
import type { ProvinceSubmission } from "../../../schemas/submissions/province-submission.ts";
import type { SubmissionCitation } from "../../../schemas/submissions/submission-reference.ts";
import { formatOfficialDate } from "../../../schemas/values/dates.ts";
import { formatSubmissionCitation, standardLegalBases } from "../letters/bases.rules.ts";
import {
  formatAwardeeCount,
  formatAwardeeKinds,
  formatGrantPhrase,
  formatMerits,
} from "../letters/grant.rules.ts";
import { letterMessages } from "../letters/letter.messages.ts";
import { normaliseMerit } from "../report-content/merit.rules.ts";
import { formatSubmissionNumber, submissionCode } from "../dossier/province-submission.rules.ts";
import type { LegalRegister } from "../../../schemas/law/legal-register.ts";
import { compareNominees } from "../../../schemas/values/name-order.ts";

type Listed = Pick<Nomination, "award" | "merit" | "nominee">;

export type SubmissionFacts = Pick<ProvinceSubmission, "date" | "number" | "signer"> & {
  readonly alliance: Pick<Organisation, "name" | "province">;
  readonly season: Pick<Season, "kind" | "year">;
  readonly nominations: readonly Listed[];
  /** The nominees' units. */
  readonly organisations: readonly Pick<Organisation, "id" | "name" | "place">[];
  /** The alliance's earlier submissions of the season, which this one supplements. */
  readonly earlier: readonly SubmissionCitation[];
  /** Defaults to the catalogue. */
  readonly register?: LegalRegister;
};

/** Spells out `HTX`, because an official document names its issuer in full. */
export const formatIssuerName = (name: string): string => name.replace(/\bHTX\b/u, "Hợp tác xã");

const national = letterMessages.submission.national;

/** Builds a province's submission in form 1.4 of Nghị định 30/2020/NĐ-CP, with its list annexed. */
export const buildSubmissionDocument = (facts: SubmissionFacts): SubmissionDocument => {
  const { alliance, season, nominations, number, date, signer, earlier } = facts;
  const issuer = formatIssuerName(alliance.name);
  const groups = [...Map.groupBy(nominations, ({ award }) => award)].map(([award, listed]) => ({
    grant: formatGrantPhrase({ award, year: season.year, day: date }, season.kind),
    listed,
  }));
  const [first, second] = groups;
  const matter = first && !second ? first.grant : `khen thưởng năm ${season.year}`;
  const asks = earlier.length > 0 ? "đề nghị bổ sung" : "đề nghị";
  const requests = groups.map(({ grant, listed }) => `${grant} cho ${formatAwardeeCount(listed)}`);
  const opening = `${issuer} đã thẩm định hồ sơ và kính trình ${national} xem xét`;
  const { line, title } = signingCapacities[signer.signsAs];
  return {
    issuer: issuer.toLocaleUpperCase("vi").split(/ (?=TỈNH |THÀNH PHỐ )/u),
    number,
    code: submissionCode,
    place: alliance.province.replace(/^TP\.\s*/u, "Thành phố "),
    date,
    subject: `Về việc ${asks} ${matter}`,
    address: letterMessages.address(national),
    bases: standardLegalBases(date, facts.register),
    paragraphs: [
      ...(earlier.length > 0
        ? [
            `Tờ trình này bổ sung ${earlier.map(formatSubmissionCitation).join(", ")} của ${issuer}.`,
          ]
        : []),
      ...(second
        ? [
            `${opening} khen thưởng cho ${formatAwardeeCount(nominations)} (có danh sách kèm theo), cụ thể như sau:`,
            ...requests.map((request, index) => `${index + 1}. ${upperFirst(request)}.`),
          ]
        : [`${opening} ${requests.join()} (có danh sách kèm theo).`]),
      `Hồ sơ kèm theo gồm báo cáo thành tích và các tài liệu có liên quan của từng ${formatAwardeeKinds(nominations)}. ${issuer} chịu trách nhiệm về kết quả thẩm định.`,
      `Kính trình ${national} xem xét, quyết định.`,
    ],
    recipients: [letterMessages.asAddressed, letterMessages.file],
    signature: { ...(line !== undefined && { instead: line }), title, name: signer.name },
    appendix: {
      title: `Danh sách ${formatAwardeeKinds(nominations)} ${asks} khen thưởng`,
      reference: `Kèm theo Tờ trình số ${formatSubmissionNumber(number)} ${formatOfficialDate(date)} của ${issuer}`,
      sections: groups.map(({ grant, listed }, index) => ({
        heading: `${second ? `${index + 1}. ` : ""}Đề nghị ${grant}`,
        rows: listed
          .toSorted((a, b) => compareNominees(a.nominee, b.nominee))
          .map((nomination) => buildRow(nomination, facts)),
      })),
    },
  };
};

const upperFirst = (text: string): string => text.charAt(0).toLocaleUpperCase("vi") + text.slice(1);

/** A nominee without a merit line gets the award's standard citation, as in the decision. */
const buildRow = (
  { nominee, award, merit }: Listed,
  { organisations, alliance, season }: SubmissionFacts,
) => {
  const unit = organisations.find(({ id }) => id === nominee.organisationId);
  const parts = [
    nominee.position,
    unit?.name === nominee.name ? undefined : unit?.name,
    unit?.place ?? alliance.province,
  ];
  return {
    name: nominee.name,
    unit: upperFirst(parts.filter(Boolean).join(", ")),
    merit: merit ?? normaliseMerit(formatMerits({ award, year: season.year }, season.kind)),
  };
};
