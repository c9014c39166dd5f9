import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const minutesToSignMessages = defineMessages({
  vi: {
    link: "Tải biên bản để in và ký (.docx)",
    blank: "Biên bản có sẵn thành viên và đối tượng. Thứ hạng và số phiếu để trống cho đến khi ông/bà lưu kết quả.",
    filled: "Biên bản có kết quả đã lưu. Nếu sửa kết quả, xin tải lại trước khi ký.",
  },
  en: {
    link: "Download the minutes to print and sign (.docx)",
    blank: "The minutes list the members and nominees. Ranks and votes stay blank until you save the result.",
    filled: "The minutes state the saved result. If you change it, download them again before they are signed.",
  },
});

const dots = "………";

/** What the minutes of a meeting say besides the text of a vote's. Always Vietnamese. */
export const meetingMinutesText = {
  fileName: "bien-ban-hop-binh-xet.docx",
  kind: "BIÊN BẢN",
  subject: (awards: string, year: number) => `Họp bình xét, suy tôn đề nghị tặng ${awards} năm ${year}`,
  season: (name: string) => `Đợt xét: ${name}.`,
  time: (day = "ngày …… tháng …… năm ……") => `Thời gian: …… giờ …… phút, ${day}.`,
  sections: {
    members: "I. Thành phần",
    content: "II. Nội dung",
    result: "III. Kết quả bình xét",
    conclusion: "IV. Kết luận",
  },
  attendance: (members: string, present = dots, absent = dots) =>
    `Tổng số thành viên: ${members}; có mặt: ${present}; vắng mặt: ${absent}.`,
  quorum: (quorum: string) => `Cuộc họp cần ít nhất ${quorum} thành viên có mặt.`,
  memberColumns: ["STT", "Đơn vị thành viên", "Người đại diện", "Dự họp"],
  present: "Có mặt",
  absent: "Vắng mặt",
  content: (count: string) =>
    `Hội nghị xem xét thành tích và kết quả chấm điểm của ${count} đối tượng trong bảng dưới đây, thảo luận và bình xét, suy tôn.`,
  merits: (places: string) => `Số Bằng khen còn được đề nghị: ${places}.`,
  share: (share: string) => `Đối tượng được đề nghị cần số phiếu đồng ý ${share}.`,
  method: "Hình thức biểu quyết: ……………………………………………",
  remarks: "Ý kiến thảo luận: ……………………………………………",
  columns: {
    serial: "STT",
    name: "Đối tượng",
    ownScore: "Điểm tự chấm",
    checkedScore: "Điểm chấm chéo",
    appraisedScore: "Điểm thẩm định",
    agree: "Phiếu đồng ý",
    rank: "Xếp thứ",
    proposal: "Đề nghị",
  },
  scoresWithheld: "Điểm để trống, vì đơn vị lập biên bản còn nộp hoặc sửa được hồ sơ trong đợt này.",
  winner: (rank: number, name: string) => `- ${name}, xếp thứ ${rank}.`,
  blankCount: `${dots} tập thể`,
  blankWinner: "- ……………………………………………, xếp thứ …… .",
  count: (count: string) => `${count} tập thể`,
  withdrawnSince: (names: string) => `Đã rút hồ sơ sau cuộc họp: ${names}.`,
  closing: "Cuộc họp kết thúc lúc …… giờ …… phút cùng ngày. Biên bản đã được đọc lại và thông qua tại cuộc họp./.",
} as const;
