import { normaliseMerit } from "#functions/nominations/achievement-report/merit.rules.ts";
import { getPrintedNumberAndDate, getSubmissionCode } from "#functions/nominations/dispatch/submission-number.rules.ts";
import { stateLegalBases } from "#functions/nominations/letters/bases.rules.ts";
import {
  inscribeYear,
  addressHolder,
  certificateHeadline,
  certificateMessages,
} from "#functions/nominations/letters/certificate.rules.ts";
import { formatAwardeeCount, formatAwardeeKinds, formatMerits } from "#functions/nominations/letters/grant.rules.ts";
import { formatPrizeArticles } from "#functions/nominations/prize/prize-article.rules.ts";
import { paperCapacities } from "#schemas/catalogue/documents/signing-capacities.ts";
import type { CertificateHolder, PrintedCertificates } from "#schemas/documents/certificate-document.ts";
import type { Article, DecisionDocument } from "#schemas/documents/document.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { DecisionNumber, Salutation } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { formatDocumentNumber } from "#schemas/rules/paper-wording.rules.ts";
import { findFormerName } from "#schemas/rules/registry/nominee-name.rules.ts";
import { wordMerit } from "#schemas/rules/wording/merit-wording.rules.ts";
import { wordProvincialLine } from "#schemas/rules/wording/provincial-line.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { lowerFirst, upperFirst } from "#schemas/values/letter-case.ts";
import { buildLetterhead, buildRow, formatIssuerName, type SubmissionFacts } from "./submission-document.rules.ts";

/** Longer lists of awardees go into an appendix. */
const maxInlineAwardees = 6;

/** The alliance keeps its own roll of honour, so its clerk writes the number by hand. */
const blankRollNumber = "……………";

/**
 * Builds a province's decision that grants its letters of commendation (`giấy khen`), and their certificates. Both
 * leave room to sign and seal by hand.
 */
export function buildCommendationDocuments(facts: SubmissionFacts): {
  readonly decision: DecisionDocument;
  readonly certificates: PrintedCertificates;
} {
  const { alliance, season, nominations, number, issuerCode, date, register, statute } = facts;
  const sharedMerit = facts.sharedMerit && wordMerit(facts.sharedMerit);
  const issuer = formatIssuerName(alliance.name);
  const decidedBy = `${paperCapacities[facts.signer.signsAs].body} ${issuer}`;
  const shared = {
    ...buildLetterhead(facts),
    mode: "configured",
    authority: decidedBy.toLocaleUpperCase("vi"),
    ...getPrintedNumberAndDate(facts),
    code: getSubmissionCode({ kind: "decision", issuerCode }),
  } as const;

  const standardMerits = formatMerits({ award: "COMMENDATION", year: season.year }, season.kind);
  // An abbreviation such as `HTX` keeps its capital inside a sentence.
  const merits = sharedMerit?.replace(/^.(?!\p{Lu})/u, lowerFirst) ?? standardMerits;
  const hasOwnMerits = nominations.some(({ merit }) => merit !== undefined);

  const lines = nominations.map((listed) => ({
    ...listed,
    ...buildRow({ ...listed, merit: listed.merit ?? sharedMerit }, facts),
    hasOwnMerit: listed.merit !== undefined,
  }));
  const isAnnexed = lines.length > maxInlineAwardees;
  const hasSharedMerit = sharedMerit !== undefined || !hasOwnMerits;
  // The article states a shared merit once, but the appendix's column has no gaps.
  const hasMeritInEachRow = hasOwnMerits && (isAnnexed || !hasSharedMerit);
  const rows = lines.map(({ name, unit, merit, hasOwnMerit }) => ({
    name,
    ...(unit !== "" && { place: isAnnexed ? upperFirst(unit) : unit }),
    ...((hasOwnMerit || hasMeritInEachRow) && { merit }),
  }));

  const grant = `Tặng Giấy khen của ${decidedBy} cho ${formatAwardeeCount(nominations)}${hasSharedMerit ? ` ${merits}` : ""}`;
  const firstArticle: Article = isAnnexed
    ? { paragraphs: [`${grant} (có danh sách kèm theo).`] }
    : { paragraphs: [`${grant}${rows.length > 1 ? ", gồm:" : ":"}`], awardees: rows };

  const kinds = formatAwardeeKinds(nominations);
  const prizeArticles = buildPrizeArticles(facts);
  const headline = certificateHeadline("COMMENDATION");
  return {
    decision: {
      ...shared,
      subject: `Về việc tặng Giấy khen${season.kind === "annual" ? ` năm ${season.year}` : ""}`,
      bases: [
        ...stateLegalBases(date, register),
        `Căn cứ Điều lệ ${issuer}`,
        ...(statute === undefined ? [] : [`Căn cứ ${statute}`]),
        `Theo đề nghị của Hội đồng Thi đua - Khen thưởng ${issuer}`,
      ],
      articles: [
        firstArticle,
        ...prizeArticles,
        {
          paragraphs: [
            `Quyết định này có hiệu lực kể từ ngày ký. Văn phòng ${issuer} và ${rows.length > 1 ? "các " : ""}${kinds} có tên tại Điều 1 chịu trách nhiệm thi hành Quyết định này.`,
          ],
        },
      ],
      recipients: [`Như Điều ${2 + prizeArticles.length}`, "Lưu: VT, hồ sơ"],
      ...(isAnnexed && {
        appendix: {
          title: `Danh sách ${kinds} được tặng Giấy khen`,
          decidedBy,
          columns: { name: "Tên tập thể, cá nhân", place: "Chức vụ, đơn vị, địa phương" },
          rows,
        },
      }),
    },
    certificates: {
      ...shared,
      ...headline,
      ...inscribeYear("COMMENDATION", season),
      merit: normaliseMerit(merits),
      words: { ...certificateMessages, title: formatCertificatesTitle(headline.award, number, shared.code) },
      holders: lines.map(({ nominee, bareName, unit, merit }) => ({
        name: addressHolder(bareName, nominee),
        ...(unit !== "" && { about: upperFirst(unit) }),
        merit,
        rollNumber: blankRollNumber,
      })),
    },
  };
}

function buildPrizeArticles(facts: SubmissionFacts): Article[] {
  const prizeDong = { collective: facts.collectivePrizeDong, individual: facts.individualPrizeDong };
  const unpaidKinds = (["collective", "individual"] as const).filter((kind) => prizeDong[kind] === undefined);
  const fund = `Quỹ Thi đua, khen thưởng của ${formatIssuerName(facts.alliance.name)}`;
  return formatPrizeArticles(facts.nominations, { prizeDong, unpaidKinds }, fund).map((text) => ({
    paragraphs: [text],
  }));
}

/** Gives certificates their decision's number, code and date. */
export function numberCertificates(
  blank: PrintedCertificates,
  paper: Pick<ProvinceSubmission, "date" | "issuerCode" | "number">,
): PrintedCertificates {
  const code = getSubmissionCode({ kind: "decision", issuerCode: paper.issuerCode });
  return {
    ...blank,
    ...getPrintedNumberAndDate(paper),
    code,
    words: { ...blank.words, title: formatCertificatesTitle(blank.award, paper.number, code) },
  };
}

function formatCertificatesTitle(award: string, number: DecisionNumber | undefined, code: string): string {
  return certificateMessages.title(award, `${number === undefined ? "…" : formatDocumentNumber(number)}/${code}`);
}

type Employer = { readonly unit: Organisation; readonly alliance: Organisation };

/** Words the line below a person's name for her corrected post. Her unit keeps the name that the decision prints. */
export function wordCorrectedPost(
  { name, about = "" }: CertificateHolder,
  { position, namesake }: Pick<Nominee, "namesake" | "position">,
  { unit, alliance }: Employer,
): string {
  const formerName = findFormerName(about, unit)?.name;
  const asDrawn = formerName === undefined ? unit : { ...unit, name: formerName, calledBefore: [unit.name] };
  const nominee = { kind: "individual", name, position, namesake, organisationId: unit.id } as const;
  return upperFirst(wordProvincialLine(nominee, asDrawn, alliance).about);
}

type HolderNames = {
  readonly listed: string;
  readonly inDecision: string | undefined;
  readonly corrected: string;
  /** Set if a correction chose it. */
  readonly salutation: Salutation | undefined;
};

/**
 * Keeps a typed `Ông` or `Bà`, unless a correction chose one. One that was inferred from the mistyped name is inferred
 * again.
 */
export function renameHolder(
  holder: CertificateHolder,
  { listed, inDecision, corrected, salutation }: HolderNames,
): CertificateHolder {
  const person = { kind: "individual" } as const;
  if (salutation) return { ...holder, name: addressHolder(corrected, { ...person, salutation }) };

  const wasInferred = holder.name !== inDecision && holder.name === addressHolder(listed, person);
  return {
    ...holder,
    name: wasInferred ? addressHolder(corrected, person) : holder.name.replace(listed, () => corrected),
  };
}
