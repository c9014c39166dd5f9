import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const awardeeMessages = defineMessages({
  vi: {
    title: "Danh sách khen thưởng",
    download: "Tải danh sách khen thưởng (Excel)",
    columns: [
      "STT trong quyết định",
      "Tên tập thể, họ và tên",
      "Chức vụ",
      "Đơn vị",
      "Địa chỉ",
      "Tỉnh, thành phố",
      "Tiền thưởng (đồng)",
    ],
    heading: (number: string, date: string, award: string) => `Quyết định số ${number} ngày ${date}: ${award}`,
    revoked: (count: number) => `Không ghi ${count} trường hợp đã bị thu hồi khen thưởng.`,
    total: "Tổng tiền thưởng",
    amount: (dong: number) => `${dong.toLocaleString("vi-VN")} đồng`,
    noPrize: "Không có: sổ căn cứ pháp lý không ghi tiền thưởng cho hình thức khen thưởng này.",
    unconfirmed: "Không có số tiền: khi ký, mức thưởng của hình thức khen thưởng này chưa được xác nhận.",
  },
  en: {
    title: "List of awardees",
    download: "Download the list of awardees (Excel)",
    columns: ["No. in the decision", "Name", "Position", "Unit", "Address", "Province", "Prize (đồng)"],
    heading: (number, date, award) => `Decision ${number} of ${date}: ${award}`,
    revoked: (count) => `Revoked awards, which are left out: ${count}.`,
    total: "Total prize money",
    amount: (dong) => `${dong.toLocaleString("en-GB")} đồng`,
    noPrize: "None: the legal register gives this award no prize money.",
    unconfirmed: "No amount: this award’s prize was not confirmed when the decision was signed.",
  },
});
