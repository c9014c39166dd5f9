import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const locatedMessages = defineMessages({
  vi: {
    columns: { dossier: "Hồ sơ", place: "Đang ở", due: "Hạn" },
    title: "Hồ sơ của đơn vị",
    none: "Đơn vị không có hồ sơ nào.",
    older: "Xem các hồ sơ cũ hơn",
    draft: "Chưa nộp",
    pressed: "Đã bấm nộp, đang chờ kiểm tra tệp",
    pressedAt: (time: string) =>
      `Hạn nộp được xét theo giờ bấm: ${time}. Tệp kiểm tra xong mà đạt thì hệ thống tự nộp.`,
    returned: "Chờ bổ sung",
    edited: (day: string) => `Sửa lần cuối ${day}`,
    since: (day: string) => `từ ${day}`,
    nobody: "Chưa có ai phụ trách",
    submitBy: "hạn nộp hồ sơ",
    votingUntil: (time: string) => `Bỏ phiếu đến ${time}`,
    year: (year: number) => `Năm ${year}`,
    decision: (number: string) => `Quyết định ${number}`,
  },
  en: {
    columns: { dossier: "Dossier", place: "Where it is", due: "Due" },
    title: "The unit’s dossiers",
    none: "The unit has no dossiers.",
    older: "See older dossiers",
    draft: "Not submitted yet",
    pressed: "Submit was pressed; its files are being checked",
    pressedAt: (time) => `The time of the press counts: ${time}. If its files pass, it is submitted automatically.`,
    returned: "Returned",
    edited: (day) => `Last edited ${day}`,
    since: (day) => `since ${day}`,
    nobody: "Nobody holds the role",
    submitBy: "deadline for submitting",
    votingUntil: (time) => `Voting until ${time}`,
    year: (year) => `For ${year}`,
    decision: (number) => `Decision ${number}`,
  },
});
