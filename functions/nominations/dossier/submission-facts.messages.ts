import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { voidedGrantMessages } from "#functions/platform/messages/voided-grant.messages.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { awardStanding, type StandingFields } from "#schemas/rules/award-standing.rules.ts";
import type { GrantorAnswer, SubmissionReference } from "#schemas/submissions/submission-reference.ts";
import { formatShortDate } from "#schemas/values/dates.ts";

/** What other pages say about a province's submission. */
export const submissionFactMessages = defineMessages({
  vi: {
    open: "Lập và gửi tờ trình",
    of: (issuer: string) => `Tờ trình của ${issuer}`,
    name: (number: string, date: string) => `Tờ trình số ${number} ngày ${date}`,
    decisionOf: (issuer: string) => `Quyết định của ${issuer}`,
    decisionName: (number: string, date: string) => `Quyết định số ${number} ngày ${date}`,
    proposedTo: (addressee: string) => `Đã trình ${addressee}`,
    granted: (award: string) => `Được tặng ${award}`,
    notGranted: "Không được khen thưởng trong đợt này",
    grantedNext:
      "Xin chúc mừng! Khen thưởng đã được ghi vào lịch sử của đơn vị, và được tính khi xét điều kiện sau khi người thứ hai xác nhận.",
    voided: voidedGrantMessages.vi.label,
    voidedNext: "Việc ghi nhận khen thưởng theo văn bản này đã bị từ chối hoặc rút lại, nên không được tính.",
    voidedWhy: "Xem lý do",
    notGrantedNext: "Đợt sau, đơn vị có thể đề nghị lại bằng hồ sơ mới.",
    answer: (number: string, date: string, issuer: string) => `Văn bản số ${number} ngày ${date} của ${issuer}`,
    minutes: "Biên bản họp Hội đồng của Liên minh",
    scan: "Bản quét, do Liên minh gửi. Hệ thống không kiểm tra được chữ ký tay và con dấu; xin mở tệp để xem.",
    verified:
      "Bản ký số. Hệ thống đã kiểm tra: chữ ký số còn nguyên vẹn, ký trên tệp đã soạn, chứng thư số còn thời hạn ít nhất một ngày trong khoảng từ khi soạn đến khi gửi. Hình chữ ký có thể che hoặc thay chữ trên trang mà hệ thống không nhận ra; xin mở tệp để đối chiếu.",
    certificate: (name: string, until: string) => `Chứng thư số ghi tên “${name}”, có thời hạn đến ${until}.`,
    issuedBy: (issuer: string) => `Nơi cấp ghi trên chứng thư: “${issuer}”.`,
    selfSigned: "Chứng thư này do người ký tự tạo, không do tổ chức chứng thực nào cấp.",
    unknownTrust:
      "Hệ thống chưa kiểm tra: nơi cấp có được công nhận không, chứng thư có bị thu hồi không, người ký có thẩm quyền không.",
    throughLink: "Việc gửi được ghi nhận qua liên kết.",
  },
  en: {
    open: "Prepare and send the submission",
    of: (issuer) => `Submission of ${issuer}`,
    name: (number, date) => `Submission ${number} of ${date}`,
    decisionOf: (issuer) => `Decision of ${issuer}`,
    decisionName: (number, date) => `Decision ${number} of ${date}`,
    proposedTo: (addressee) => `Submitted to ${addressee}`,
    granted: (award) => `Granted: ${award}`,
    notGranted: "Not granted this time",
    grantedNext:
      "Congratulations! The award is in the unit’s history, and counts for eligibility once a second person has confirmed it.",
    voided: voidedGrantMessages.en.label,
    voidedNext: "The record of an award by this document was refused or withdrawn, so it does not count.",
    voidedWhy: "See the reason",
    notGrantedNext: "The unit may nominate again next season, with a new dossier.",
    answer: (number, date, issuer) => `Document ${number} of ${date}, by ${issuer}`,
    minutes: "Minutes of the alliance’s council",
    scan: "A scan sent by the alliance. A handwritten signature and a seal cannot be checked automatically; open the file to see them.",
    verified:
      "Signed digitally. Checked: the signatures are intact and were added to the drawn file, and the certificate was valid on some day between the drawing and the sending. A signature’s picture can cover or replace text unnoticed; open the file to compare it.",
    certificate: (name, until) => `The certificate names “${name}” and is valid until ${until}.`,
    issuedBy: (issuer) => `It names “${issuer}” as its issuer.`,
    selfSigned: "The signer made this certificate; no certification authority issued it.",
    unknownTrust:
      "Not checked: whether the issuer is recognised, whether the certificate was revoked, and whether the signer has the authority.",
    throughLink: "The sending was recorded through an emailed link.",
  },
});

/** Names a submission or a province's decision by its printed number and its date. */
export const formatSubmissionName = (
  { kind, number, date }: Pick<SubmissionReference, "date" | "kind" | "number">,
  language: Language,
): string =>
  submissionFactMessages[language][kind === "decision" ? "decisionName" : "name"](number, formatShortDate(date));

export const formatAnswerCitation = ({ number, date, issuer }: GrantorAnswer, language: Language) =>
  submissionFactMessages[language].answer(number, formatShortDate(date), issuer);

/** Says to whom a nomination was proposed, or what they answered. Undefined for a national award. */
export function formatProposalOutcome(
  nomination: StandingFields & Pick<ListedNomination, "provinceSubmission">,
  language: Language,
): string | undefined {
  const messages = submissionFactMessages[language];
  const { grantorAnswer, provinceSubmission: { addressee } = {} } = nomination;
  if (!grantorAnswer) return addressee === undefined ? undefined : messages.proposedTo(addressee);
  const { state, award } = awardStanding(nomination);
  if (state === "voided") return messages.voided;
  return state === "held" ? messages.granted(getAward(award).name[language]) : messages.notGranted;
}
