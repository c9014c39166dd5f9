import type { Mail } from "../../../schemas/mail.ts";
import type { Ending } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Block } from "../../platform/mails/letter.ts";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import {
  factsOf,
  mailOf,
  type NominationMailFacts,
  pageButton,
  paragraph,
} from "../nomination.mails.ts";

/** Asks somebody of another alliance of the cluster to check the points that a unit gave itself. */
export const scoresAsked = (
  facts: NominationMailFacts,
  {
    due,
    link,
    again = false,
  }: { readonly due: Instant; readonly link: string; readonly again?: boolean },
): Mail => {
  const { nomination } = facts;
  return mailOf(
    facts,
    "scores-asked",
    `${nomination.dossierVersion}${again ? "-again" : ""}`,
    `${again ? "Nhắc: cần" : "Cần"} kiểm tra chéo điểm, hạn ${shortDate(dayOf(due))}: ${nomination.nominee.name}`,
    [
      ...(again
        ? [
            paragraph(
              "Điểm của đơn vị dưới đây chưa được kiểm tra chéo. Đường dẫn trong thư này thay cho đường dẫn trong thư trước.",
            ),
          ]
        : []),
      paragraph(
        "Đơn vị dưới đây đã tự chấm điểm theo thang của cụm, và liên minh của ông/bà được phân công kiểm tra chéo. Xin mở đường dẫn, xem số liệu và minh chứng, rồi ghi điểm cho từng tiêu chí. Làm trên điện thoại được, không cần tài khoản.",
      ),
      factsOf({ ...facts, nomination: { ...nomination, due } }),
      { kind: "button", label: "Xem và ghi điểm", url: link },
      paragraph(
        "Nếu quá hạn mà chưa có, hồ sơ vẫn đi tiếp; người thẩm định và người bỏ phiếu thấy là chưa được kiểm tra chéo.",
      ),
    ],
  );
};

/** Tells the officer how a nomination ended. */
export const ended = (facts: NominationMailFacts, ending: Ending, reason: string): Mail => {
  const { nomination } = facts;
  const { subject, tell, button } = endings[ending];
  const mail = mailOf(facts, ending, "end", `${subject}: ${nomination.nominee.name}`, [
    paragraph(tell(nomination.decisionNumber ?? "")),
    factsOf(facts),
    ...(reason === ""
      ? []
      : [{ kind: "facts", rows: [{ label: "Lý do", value: reason }] } satisfies Block]),
    pageButton(facts, button),
  ]);
  // Whoever has just withdrawn it is answered at once.
  return ending === "withdrawn" ? mail : { ...mail, mayWait: true };
};

type Ended = {
  readonly subject: string;
  readonly tell: (decisionNumber: string) => string;
  readonly button: string;
};

const endings: Readonly<Record<Ending, Ended>> = {
  decided: {
    subject: "Đã có quyết định khen thưởng",
    tell: (number) =>
      `Quyết định số ${number} đã được ký và ban hành. Xin chúc mừng! Quyết định có thể xem và tải về từ trang của hồ sơ.`,
    button: "Xem hồ sơ và quyết định",
  },
  rejected: {
    subject: "Đề nghị không được chấp thuận",
    tell: () =>
      "Đề nghị khen thưởng không được chấp thuận; lý do ghi ở dưới. Hồ sơ vẫn được lưu để dùng lại cho đợt sau. Ông/bà không cần làm gì thêm.",
    button: "Xem hồ sơ",
  },
  "not-chosen": {
    subject: "Kết quả bình xét",
    tell: () =>
      "Đề nghị chưa được chọn trong đợt này. Hồ sơ vẫn được lưu để dùng lại cho đợt sau. Ông/bà không cần làm gì thêm.",
    button: "Xem kết quả",
  },
  withdrawn: {
    subject: "Đã rút đề nghị",
    tell: () =>
      "Đề nghị đã được rút theo yêu cầu của đơn vị. Hồ sơ vẫn được lưu; không ai phải xử lý gì thêm.",
    button: "Xem hồ sơ",
  },
  lapsed: {
    subject: "Đề nghị đã hết hạn",
    tell: () =>
      "Đề nghị đã được đóng vì quá hạn nhiều lần mà chưa có trả lời. Hồ sơ vẫn được lưu; nếu vẫn muốn đề nghị, ông/bà có thể lập đề nghị mới.",
    button: "Xem hồ sơ",
  },
};
