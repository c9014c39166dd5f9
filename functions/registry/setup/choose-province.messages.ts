import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const chooseProvinceMessages = defineMessages({
  vi: {
    title: "Dùng cho một tỉnh",
    lead: "Trang và thư sẽ ghi tên và số điện thoại của Liên minh tỉnh. Các bước chuẩn bị không cần cụm, Hội đồng hay con dấu. Ông/bà đổi lại được; hồ sơ và vai trò giữ nguyên.",
    province: "Hệ thống dùng cho",
    wholeCountry: "Cả nước",
    helpLine: {
      label: "Số điện thoại giúp đỡ của tỉnh",
      hint: "Nếu để trống hoặc chọn cả nước, hệ thống dùng số do người vận hành máy chủ đặt.",
      error:
        "Hãy ghi số điện thoại không có ngoặc, rồi ghi chú tối đa 60 ký tự, ví dụ: 0262 123 4567 (giờ hành chính).",
    },
    save: "Lưu lựa chọn",
    back: "Về trang Thiết lập",
  },
  en: {
    title: "Serving one province",
    lead: "Pages and emails will give the name and phone number of the province’s alliance. The setup needs no cluster, council or seal. You can change this later; dossiers and roles stay as they are.",
    province: "The system serves",
    wholeCountry: "The whole country",
    helpLine: {
      label: "The province’s help line",
      hint: "If you leave it empty or choose the whole country, the number set by the server’s operator applies.",
      error:
        "Enter the number without brackets, then a note of at most 60 characters, as in 0262 123 4567 (office hours).",
    },
    save: "Save the choice",
    back: "Back to the settings",
  },
});
