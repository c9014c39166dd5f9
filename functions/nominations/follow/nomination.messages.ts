import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { shortDate } from "../../../schemas/values/dates.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page of one nomination: where it is, who has it, what comes next. */
export const nominationWords = catalogue({
  vi: {
    prepare: "Chuẩn bị hồ sơ",
    draftTitle: "Hồ sơ đang ở chỗ ông/bà, chưa gửi cho ai",
    draftLead: (closes: string) =>
      `Làm xong các mục dưới đây rồi nộp, hạn chót ${closes}. Mọi thứ đã điền và đã gửi đều được lưu.`,
    returnedTitle: "Hồ sơ được trả lại để bổ sung",
    returnedLead: (stage: string) =>
      `Chỉ cần sửa những mục ghi “Cần sửa” rồi nộp lại. Hồ sơ sẽ về thẳng bước: ${stage}.`,
    movingTo: (place: string) => `Hồ sơ đã nộp và đang được chuyển tới ${place}.`,
    next: (stage: string) => `Bước tiếp theo: ${stage}.`,
    nextIsLast: "Đây là bước cuối cùng.",
    noCluster: (year: number) => `Liên minh của tỉnh chưa thuộc cụm thi đua nào của năm ${year}`,
    noClusterNext:
      "Hồ sơ được giữ nguyên. Khi Ban Tổ chức cán bộ xếp xong cụm, hồ sơ tự chuyển tới cụm trưởng trong vòng vài giờ.",
    seeClusters: "Lập cụm, hoặc thêm Liên minh vào một cụm",
    ownerRests: "Ông/bà không cần làm gì. Khi có kết quả hoặc cần bổ sung, hệ thống gửi thư báo.",
    ended: {
      decided: "Đã có quyết định khen thưởng",
      rejected: "Đề nghị không được chấp thuận",
      "not-chosen": "Đề nghị chưa được chọn trong đợt này",
      withdrawn: "Đề nghị đã được rút",
      lapsed: "Đề nghị đã hết hạn",
    },
    endedNext: {
      decided: "Xin chúc mừng! Quyết định có mã để ai cũng kiểm tra được.",
      rejected: "Hồ sơ vẫn được lưu ở đây.",
      "not-chosen": "Hồ sơ vẫn được lưu; đợt sau có thể đề nghị lại.",
      withdrawn: "Không ai phải xử lý gì thêm. Hồ sơ vẫn được lưu ở đây.",
      lapsed: "Đã quá hạn nhiều lần mà chưa có trả lời. Có thể tạo đề nghị mới.",
    },
    reason: "Lý do",
    seeDecision: (number: string) => `Xem quyết định số ${number}`,
    returnNotice: "Xem Thông báo trả hồ sơ (PDF)",
    certificate: "Tải bản in để trao tặng (PDF, khổ A4 ngang)",
    toDo: "Việc cần làm",
    complete: "Hồ sơ đã đủ, có thể nộp",
    completeNext: "Bước sau cho ông/bà xem lại tất cả trước khi gửi đi.",
    gaps: (count: number) => `Còn thiếu ${count} mục`,
    continue: "Làm tiếp",
    submit: "Xem lại và nộp hồ sơ",
    answer: "Xem lại và nộp lại hồ sơ",
    notYet: "Chưa đủ để nộp",
    mendFirst: "Sửa xong rồi nộp lại",
    withdraw: "Rút đề nghị này",
    discard: "Bỏ hồ sơ này",
    track: "Hồ sơ đang ở đâu",
    about: "Về đề nghị này",
    files: "Giấy tờ trong hồ sơ",
    noFiles: "Chưa có giấy tờ nào.",
    versions: "Các lần đã nộp",
    versionTitle: (number: number, day: string) => `Lần ${number}, ${day}`,
    history: "Diễn biến",
    earlier: (count: number) => `Xem ${count} việc trước đó`,
    writing: {
      title: "Hợp tác xã xác nhận",
      forWriter:
        "Ông/bà lập giúp hồ sơ này. Hợp tác xã xác nhận từng mục qua thư; đủ bốn mục thì nộp được. Mục nào sửa sau đó phải xác nhận lại. Ông/bà không được thẩm định hồ sơ này.",
      forOfficer:
        "Liên minh lập giúp hồ sơ này. Hồ sơ chỉ được nộp khi đơn vị xác nhận đủ bốn mục.",
      states: { open: "Chờ xác nhận", confirmed: "Đã xác nhận", wrong: "Chưa đúng" },
      ask: "Gửi hợp tác xã xác nhận",
      confirm: "Đọc và xác nhận",
    },
    desk: "Ban Tổ chức cán bộ",
    remind: "Nhắc người đang giữ hồ sơ",
    reassign: "Giao nơi khác",
    reviewByMail:
      "Để cho ý kiến về hồ sơ này, hãy mở đường dẫn trong thư hệ thống đã gửi cho ông/bà.",
    said: {
      submitted: {
        title: "Đã nộp hồ sơ",
        next: "Thư xác nhận đang được gửi tới hộp thư của ông/bà.",
      },
      withdrawn: { title: "Đã rút đề nghị", next: "Mọi đường dẫn đã gửi đi không còn hiệu lực." },
      saved: { title: "Đã lưu", next: "Có thể đóng trang này và làm tiếp lúc khác." },
      sealed: {
        title: "Hồ sơ này hiện không sửa được",
        next: "Hồ sơ đã nộp thì giữ nguyên để mọi người cùng xem một bản. Nếu cần sửa, hãy rút đề nghị hoặc chờ được trả lại.",
      },
      asked: {
        title: "Đã gửi hợp tác xã",
        next: "Cán bộ của hợp tác xã nhận thư có đường dẫn để xác nhận. Ông/bà được báo khi có trả lời.",
      },
      nobody: {
        title: "Chưa gửi được cho ai",
        next: "Hợp tác xã chưa có cán bộ lập hồ sơ nào khác ông/bà. Hãy ghi thêm người ở trang “Hợp tác xã trong tỉnh”, rồi gửi lại.",
      },
      headAsked: {
        title: "Đã gửi thư cho người đứng đầu",
        next: "Khi người ấy xác nhận, báo cáo và tờ trình tự vào hồ sơ. Ông/bà làm tiếp các mục khác được.",
      },
      confirmed: {
        title: "Báo cáo và tờ trình đã vào hồ sơ",
        next: "Nếu sau này sửa nội dung, hai giấy tờ phải được xác nhận lại.",
      },
      reminded: { title: "Đã gửi thư nhắc", next: "Thư mới thay cho thư trước." },
      changed: {
        title: "Lần bấm vừa rồi không làm gì",
        next: "Hồ sơ đã thay đổi từ khi trang này mở ra; dưới đây là tình trạng hiện nay.",
      },
    },
  },
  en: {
    prepare: "Preparing the dossier",
    draftTitle: "The dossier is with you and was not sent to anybody",
    draftLead: (closes: string) =>
      `Finish what is below and submit it by ${closes}. What you typed and sent is kept.`,
    returnedTitle: "The dossier came back to be completed",
    returnedLead: (stage: string) =>
      `Correct only what is marked “To correct” and submit again. It goes straight back to: ${stage}.`,
    movingTo: (place: string) => `The dossier was submitted and is on its way to ${place}.`,
    next: (stage: string) => `Next: ${stage}.`,
    nextIsLast: "This is the last stage.",
    noCluster: (year: number) =>
      `The alliance of the province is in no emulation cluster of ${year}`,
    noClusterNext:
      "The nomination is kept as it is. Once the appraisal desk has set up the cluster, it goes to the cluster’s leader by itself within a few hours.",
    seeClusters: "Set up a cluster, or add the alliance to one",
    ownerRests: "You need do nothing. A mail will tell you the result or what is missing.",
    ended: {
      decided: "A decision has been issued",
      rejected: "The nomination was not approved",
      "not-chosen": "The nomination was not chosen this time",
      withdrawn: "The nomination was withdrawn",
      lapsed: "The nomination has lapsed",
    },
    endedNext: {
      decided: "Congratulations! Anybody can check the decision.",
      rejected: "The dossier is kept here.",
      "not-chosen": "The dossier is kept; you may nominate again next season.",
      withdrawn: "Nobody has to do anything. The dossier is kept here.",
      lapsed: "Several due dates passed without an answer. You may start a new nomination.",
    },
    reason: "Reason",
    seeDecision: (number: string) => `See decision ${number}`,
    returnNotice: "See the notice of return (PDF)",
    certificate: "Download the certificate to print (PDF, A4 landscape)",
    toDo: "What to do",
    complete: "The dossier is complete and can be submitted",
    completeNext: "The next page shows everything once more before it goes out.",
    gaps: (count: number) => `${count} ${count === 1 ? "part is" : "parts are"} missing`,
    continue: "Go on",
    submit: "Check and submit",
    answer: "Check and submit again",
    notYet: "Not complete yet",
    mendFirst: "Correct it first, then submit",
    withdraw: "Withdraw this nomination",
    discard: "Discard this dossier",
    track: "Where the dossier is",
    about: "About this nomination",
    files: "Papers in the dossier",
    noFiles: "No papers yet.",
    versions: "Submitted versions",
    versionTitle: (number: number, day: string) => `No. ${number}, ${day}`,
    history: "What happened",
    earlier: (count: number) => `Show ${count} earlier ones`,
    writing: {
      title: "Confirmed by the cooperative",
      forWriter:
        "You write this for a cooperative, which confirms each part by mail; once it has confirmed all four, it can be submitted. What is changed later needs confirming again. You may not review it.",
      forOfficer:
        "The alliance wrote this for you. It can be submitted only when you have confirmed all four parts.",
      states: { open: "To be confirmed", confirmed: "Confirmed", wrong: "Not right" },
      ask: "Ask the cooperative to confirm",
      confirm: "Read and confirm",
    },
    desk: "Appraisal desk",
    remind: "Remind the holder",
    reassign: "Give it to somebody else",
    reviewByMail: "To answer about this dossier, open the link in the mail sent to you.",
    said: {
      submitted: { title: "The dossier was submitted", next: "A mail confirms it." },
      withdrawn: {
        title: "The nomination was withdrawn",
        next: "The links that were mailed no longer work.",
      },
      saved: { title: "Saved", next: "You may close this page and go on another time." },
      sealed: {
        title: "This dossier cannot be changed now",
        next: "What was submitted stays, so that everybody sees the same. To change it, withdraw the nomination or wait until it comes back.",
      },
      asked: {
        title: "The cooperative was asked",
        next: "Its officers got a mail with a link. You will be told what they answer.",
      },
      nobody: {
        title: "Nobody could be asked",
        next: "The cooperative has no officer but you. Record one on the page of the cooperative, then ask again.",
      },
      headAsked: {
        title: "A mail has gone to the head of the unit",
        next: "Once it is answered, report and letter are in the dossier. Meanwhile you can go on with the rest.",
      },
      confirmed: {
        title: "Report and letter are in the dossier",
        next: "If the text is changed later, they have to be confirmed again.",
      },
      reminded: { title: "A reminder was sent", next: "The new mail takes the place of the last." },
      changed: {
        title: "Nothing was done just now",
        next: "The nomination has changed since this page was opened; below is how it stands.",
      },
    },
  },
});

/** How a decision that changed another is told of, beside an award and beside the decision. */
export const amendmentWords = catalogue({
  vi: {
    revokedAward: "Khen thưởng đã bị thu hồi",
    amendedBy: {
      correct: "Đã được đính chính bởi",
      change: "Đã được sửa đổi, bổ sung bởi",
      revoke: "Đã bị thu hồi bởi",
    },
    related: (number: string, date: string) => `Quyết định số ${number} ngày ${date}`,
  },
  en: {
    revokedAward: "The award was revoked",
    amendedBy: { correct: "Corrected by", change: "Changed by", revoke: "Revoked by" },
    related: (number: string, date: string) => `decision ${number} of ${date}`,
  },
});

/** What has become of a nomination that ended, as it stands today. */
export const endedToday = (
  { ending = "lapsed", amended }: Pick<ListedNomination, "amended" | "ending">,
  language: Language,
): string =>
  amended?.act === "revoke"
    ? amendmentWords[language].revokedAward
    : nominationWords[language].ended[ending];

/** By which later decision an award is not what it was; undefined where there is none. */
export const amendedBy = (
  { amended }: Pick<ListedNomination, "amended">,
  language: Language,
): string | undefined => {
  if (!amended) return undefined;
  const { amendedBy: by, related } = amendmentWords[language];
  return `${by[amended.act]} ${related(amended.number, shortDate(amended.date))}`;
};
