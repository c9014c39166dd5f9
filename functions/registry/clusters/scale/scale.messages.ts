import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { scoreRules } from "#schemas/catalogue/votes/score-rules.ts";

const { totalPoints, maxCriteria } = scoreRules;

/** Text of the scale spreadsheet, in Vietnamese like every generated document. */
export const scaleSheetText = {
  fileName: (year: number) => `thang-diem-${year}.xlsx`,
  list: "Thang điểm",
  guide: "Hướng dẫn",
  heads: {
    name: "Tiêu chí",
    unit: "Đơn vị tính",
    target: "Chỉ tiêu",
    source: "Nguồn số liệu",
    most: "Điểm tối đa",
  },
  notes: [
    "Ghi vào trang “Thang điểm”. Mỗi hàng là một tiêu chí. Hệ thống không lấy dữ liệu ở trang này.",
    `Điểm tối đa là số nguyên; cộng lại phải đúng ${totalPoints}.`,
    "Chỉ tiêu: để trống cũng được.",
    "Ví dụ:",
  ],
  example: {
    name: "Thành lập mới hợp tác xã",
    unit: "Hợp tác xã",
    target: "12",
    source: "Giấy chứng nhận đăng ký hợp tác xã trong năm",
    most: 20,
  },
};

/** Messages for the page on which a cluster sets its scoring scale. */
export const scaleMessages = defineMessages({
  vi: {
    title: (year: number) => `Thang điểm năm ${year}`,
    lead: "Đơn vị tự chấm, một liên minh khác trong cụm kiểm tra chéo, rồi người thẩm định cho điểm: cả ba theo thang này.",
    none: "Năm nay cụm chưa có thang điểm. Khi chưa có, các đơn vị nộp bảng chấm điểm riêng như trước.",
    bloc: {
      lead: "Đơn vị tự chấm, một đơn vị khác trong khối kiểm tra chéo, rồi Liên minh HTX tỉnh cho điểm: cả ba theo thang này.",
      none: "Năm nay khối chưa có thang điểm. Khi chưa có, các đơn vị nộp bảng chấm điểm riêng.",
      saved: {
        title: "Đã lưu thang điểm",
        next: "Từ nay các đơn vị trong khối chấm theo thang này.",
      },
    },
    total: "Cộng",
    columns: {
      name: "Tiêu chí",
      unit: "Đơn vị tính",
      target: "Chỉ tiêu",
      source: "Nguồn số liệu",
      most: "Điểm tối đa",
    },
    saved: { title: "Đã lưu thang điểm", next: "Từ nay các đơn vị trong cụm chấm theo thang này." },
    replaced: {
      title: "Thang điểm vừa được lưu ở nơi khác",
      next: "Bản của ông/bà chưa được lưu. Xin so sánh hai bản dưới đây; nếu vẫn muốn dùng bản của mình, hãy gửi lại tệp.",
      yours: "Bản của ông/bà, chưa lưu",
    },
    used: {
      title: "Thang điểm này giữ nguyên đến hết năm",
      next: "Đã có đơn vị tự chấm theo thang này. Nếu sửa, điểm của các đơn vị không còn so sánh được với nhau. Muốn thay đổi, hãy lập thang điểm mới cho năm sau.",
    },
    last: (year: number) => `Thang điểm năm ${year}`,
    reuse: (year: number) => `Dùng lại thang điểm năm ${year}`,
    change: "Lập hoặc sửa bằng bảng tính",
    changeLead: `Tải bảng về, ghi mỗi tiêu chí một hàng, rồi gửi lại. Điểm tối đa cộng lại phải đúng ${totalPoints}.`,
    get: "Tải bảng thang điểm",
    send: "Lưu thang điểm",
    unread: {
      "too-large": `Bảng quá dài: tối đa 4 MB và ${maxCriteria} tiêu chí`,
      "too-many": `Tối đa ${maxCriteria} tiêu chí. Gộp bớt các tiêu chí nhỏ`,
      empty: "Dưới hàng tiêu đề không có tiêu chí nào",
    },
    sum: (sum: number) =>
      `Điểm tối đa của các tiêu chí cộng lại là ${sum}; cần đúng ${totalPoints}. Sửa cột “Điểm tối đa” rồi gửi lại`,
    wrong: {
      name: "Ghi tên tiêu chí. Ví dụ: Thành lập mới hợp tác xã",
      unprintable: "Báo cáo không in được một ký tự trong tên này, như hình biểu tượng; bỏ ký tự đó",
      twice: "Một tiêu chí ở trên đã có tên này; đổi tên hoặc xóa một hàng",
      unit: "Ghi đơn vị tính, để ai cũng đếm được như nhau. Ví dụ: hợp tác xã, triệu đồng, %",
      source: "Ghi lấy số liệu ở đâu, để người khác kiểm tra được. Ví dụ: báo cáo tài chính năm, sổ thành viên",
      most: `Ghi số nguyên từ 1 đến ${totalPoints}. Ví dụ: 20`,
      long: "Viết ngắn lại, tối đa 300 ký tự",
    },
  },
  en: {
    title: (year) => `Scale of ${year}`,
    lead: "Units score themselves, another alliance in the cluster checks the scores, and the reviewer awards the points. All three use this scale.",
    none: "The cluster has no scale for this year. Until it has one, units submit their own score sheets.",
    bloc: {
      lead: "Units score themselves, another unit of the bloc checks the scores, and the provincial alliance awards the points. All three use this scale.",
      none: "The bloc has no scale for this year. Until it has one, units submit their own score sheets.",
      saved: { title: "The scale was saved", next: "The bloc uses it for scoring from now on." },
    },
    total: "Total",
    columns: {
      name: "Criterion",
      unit: "Counted in",
      target: "Target",
      source: "Source of the figure",
      most: "Maximum points",
    },
    saved: { title: "The scale was saved", next: "The cluster uses it for scoring from now on." },
    replaced: {
      title: "The scale was just saved elsewhere",
      next: "Your version was not saved. Compare the two below. To use yours anyway, send the file again.",
      yours: "Your version, not saved",
    },
    used: {
      title: "This scale is locked for the rest of the year",
      next: "A unit has already scored itself with it, and a change would make the units’ points incomparable. To change something, create a new scale for next year.",
    },
    last: (year) => `Scale of ${year}`,
    reuse: (year) => `Reuse the ${year} scale`,
    change: "Create or correct it with a spreadsheet",
    changeLead: `Download the sheet, enter one criterion per row, and upload it. The maximum points must add up to exactly ${totalPoints}.`,
    get: "Download the scale",
    send: "Save the scale",
    unread: {
      "too-large": `The sheet is too long: at most 4 MB and ${maxCriteria} criteria`,
      "too-many": `At most ${maxCriteria} criteria are allowed. Combine the small ones`,
      empty: "There is no criterion below the headings",
    },
    sum: (sum) =>
      `The maximum points of all criteria add up to ${sum}, but must be exactly ${totalPoints}. Correct the column “Điểm tối đa” and upload the sheet again`,
    wrong: {
      name: "Name the criterion. For example: new cooperatives founded",
      unprintable: "Reports cannot print a character in this name, such as an emoji; remove it",
      twice: "A criterion above has this name; rename it or remove a row",
      unit: "Enter the unit of measure, so that everyone counts the same way. For example: cooperatives, million đồng, %",
      source:
        "Say where the figure comes from, so that others can check it. For example: the year’s accounts, the list of members",
      most: `A whole number from 1 to ${totalPoints}. For example: 20`,
      long: "At most 300 characters, please shorten",
    },
  },
});
