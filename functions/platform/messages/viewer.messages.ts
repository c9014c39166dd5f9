import { withCount } from "#schemas/values/plural.ts";
import { defineMessages } from "./catalogue.ts";

export const viewerMessages = defineMessages({
  vi: {
    showHere: "Hiện ngay dưới đây",
    newPage: "Mở trong trang mới",
    photo: "ảnh",
    heic: {
      warning: "Ảnh này ở dạng HEIC, phần lớn máy tính văn phòng không mở được.",
      sendJpeg:
        "Nên thay bằng ảnh JPEG. Trên iPhone, vào Cài đặt > Camera > Định dạng, chọn “Tương thích nhất” rồi chụp lại. Trên Android, tắt HEIF (ảnh hiệu suất cao) trong cài đặt máy ảnh rồi chụp lại. Ông/bà vẫn có thể giữ tệp này.",
      notShown:
        "Ảnh này ở dạng HEIC nên không hiện được ở đây, và phần lớn máy tính văn phòng không mở được. Hãy mở tệp bằng điện thoại, hoặc xin người gửi bản JPEG.",
    },
    files: (count: number) => `${count} tệp`,
    moreFiles: (count: number) => `Xem tiếp ${count} tệp còn lại`,
    textOnly:
      "Đây là phần chữ và bảng của tệp Word. Hình ảnh, chữ ký, con dấu, đường kẻ ngang, màu chữ và bố cục trang có trong tệp gốc.",
    trackedChanges: "Tệp có những chỗ sửa được theo dõi (Track Changes). Dưới đây là nội dung sau khi sửa.",
    inOriginal: (what: string) => `${what}: xem tệp gốc`,
    omissions: {
      picture: "Hình ảnh",
      chart: "Biểu đồ",
      shape: "Hình vẽ hoặc đường kẻ",
      textBox: "Vị trí của khung chữ",
      alignment: "Các dòng trong ô của bảng dưới đây có thể lệch hàng",
      equation: "Công thức",
      symbol: "Ký hiệu",
      number: "Số thứ tự",
      field: "Nội dung Word tự điền",
      comment: "Nhận xét bên lề",
      other: "Nội dung khác",
    },
    asides: { header: "Đầu trang", footer: "Chân trang", textBox: "Khung chữ", notes: "Chú thích" },
    whiteText: "Chữ màu trắng",
    truncated: "Tệp còn dài. Bấm vào tên tệp để tải về và đọc phần còn lại.",
    unreadable: "Tệp này không hiện được ở đây. Bấm vào tên tệp để tải về.",
  },
  en: {
    showHere: "Show it below",
    newPage: "Open in a new page",
    photo: "photo",
    heic: {
      warning: "This photo is in the HEIC format, which most office computers cannot open.",
      sendJpeg:
        "It is better to send a JPEG. On an iPhone, choose Settings > Camera > Formats > Most Compatible. On Android, switch off HEIF (high efficiency pictures) in the camera’s settings. Then take the photo again. You may also keep this file.",
      notShown:
        "This photo is in the HEIC format, so it cannot be shown here, and most office computers cannot open it. Open it on a phone, or ask its sender for a JPEG.",
    },
    files: (count) => withCount(count, "file"),
    moreFiles: (count) => `Show ${withCount(count, "more file")}`,
    textOnly:
      "These are the text and tables of the Word file. Pictures, signatures, seals, level lines, colours and the page layout are in the original.",
    trackedChanges: "The file has tracked changes. This is its text after those changes.",
    inOriginal: (what) => `${what}: see the original`,
    omissions: {
      picture: "Picture",
      chart: "Chart",
      shape: "Drawing or line",
      textBox: "Position of the text box",
      alignment: "The lines in the next table’s cells may not be level",
      equation: "Equation",
      symbol: "Symbol",
      number: "Item number",
      field: "Text that Word fills in",
      comment: "Comment",
      other: "Other content",
    },
    asides: { header: "Page header", footer: "Page footer", textBox: "Text box", notes: "Notes" },
    whiteText: "White text",
    truncated: "The file goes on. Select its name to download it and read the rest.",
    unreadable: "This file cannot be shown here. Select its name to download it.",
  },
});
