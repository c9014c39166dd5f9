import { expect, it } from "vitest";
import { paragraph, run, showLines } from "./word-view.ts";

const typed = (text: string, font = ".VnTime", format = "") =>
  run(text, `<w:rFonts w:ascii="${font}" w:hAnsi="${font}"/>${format}`);

it.each([
  [typed("®· ®ưa nưíc s¹ch vÒ cho 120 ngưêi"), "đã đưa nước sạch về cho 120 người"],
  [run("®· ®ưa nưíc s¹ch vÒ cho 120 ngưêi"), "đã đưa nước sạch về cho 120 người"],
  [typed("x· Ph") + run("ư") + typed("íc An"), "xã Phước An"],
  [typed("khen thưëng n¨m 2022", ".VnTimeH"), "KHEN THƯỞNG NĂM 2022"],
  [typed("Bµ Nguyễn ThÞ Lý cã c«ng"), "Bà Nguyễn Thị Lý có công"],
  [typed("Hîp t¸c x· cã l·i. Đơn vị có nuôi cá."), "Hợp tác xã có lãi. Đơn vị có nuôi cá."],
  [typed("ñaõ ñưa nöôùc saïch veà", "VNI-Times"), "đã đưa nước sạch về"],
  [typed("Nguye", "VNI-Times") + typed("ãn", "VNI-Times", "<w:i/>"), "Nguyễ<i>n</i>"],
  [typed("Cã"), "Có"],
  [typed("Ông TrÇn V¨n B×nh"), "Ông Trần Văn Bình"],
  [typed("Ông Traàn Vaên Bình vaø ông Leâ An", "VNI-Times"), "Ông Trần Văn Bình và ông Lê An"],
  [typed("Hä vµ tªn: Lý Anh Dòng"), "Họ và tên: Lý Anh Dũng"],
  [typed("Doanh thu quý I: 3 tû"), "Doanh thu quý I: 3 tỷ"],
  [typed("Hîp t¸c x· cã 40 lao đéng, trong đã 25 ngưêi"), "Hợp tác xã có 40 lao động, trong đó 25 người"],
  [run("Hîp t¸c x· cã 40 lao đéng, trong đã 25 ngưêi"), "Hợp tác xã có 40 lao động, trong đó 25 người"],
  [typed("Hä vµ tªn: Lương Văn Dòng"), "Họ và tên: Lương Văn Dũng"],
  [typed("Hä vµ tªn: Đinh Sơn Dòng"), "Họ và tên: Đinh Sơn Dũng"],
  [typed("TrÇn ThÞ ¸nh"), "Trần Thị Ánh"],
  [typed("Đơn vị ") + typed("có", ".VnTime", "<w:i/>"), "Đơn vị <i>có</i>"],
])("decodes mixed text %#", (content, expected) => {
  expect(showLines(paragraph(content))).toEqual([expected]);
});

it.each([
  "Hợp tác xã có 120 m² ao cá ở Krông Pa, 2 × 3",
  "Báo cáo thành tích",
  "Cà phê",
  "Ông",
  "ÔNG (BÀ)",
  "Chưa có",
  "Cô ấy đó",
  "Đã có",
  "Lý Văn Tú",
  "Năm 2022 có hơn 30 ao cá",
])("keeps the Unicode text %s in a legacy font", (text) => {
  expect(showLines(paragraph(typed(text)) + paragraph(typed(text, "VNI-Times")))).toEqual([text, text]);
});

it("reads a lone word like the text before it", () => {
  expect(showLines(paragraph(typed("Tự xếp loại")) + paragraph(typed("Khá")))).toEqual(["Tự xếp loại", "Khá"]);
});
