import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const awardRecordMessages = defineMessages({
  vi: {
    sample: "Quyết định MẪU, không có giá trị pháp lý",
    over: "Khen thưởng của Liên minh Hợp tác xã Việt Nam",
    lead: (count: number, day: string) =>
      count === 0
        ? `Đến ${day}, chưa có quyết định ký số nào trên hệ thống khen thưởng đơn vị này.`
        : `Đến ${day}, đơn vị được khen thưởng ${count} lần theo các quyết định có chữ ký số.`,
    before: (names: string) => `Gồm cả khen thưởng khi còn là ${names}.`,
    until: (day: string) => `Đơn vị mang tên này đến ${day}.`,
    place: "Địa chỉ",
    registrationNumber: "Mã số đăng ký",
    year: "Năm",
    award: "Hình thức khen thưởng",
    decision: "Quyết định",
    calledThen: (name: string) => `Tên khi được tặng: ${name}`,
    revoked: (number: string) => `Đã bị thu hồi theo Quyết định số ${number}`,
    none: "Chưa có khen thưởng nào theo quyết định ký số.",
    unsignedTitle: "Ghi theo hồ sơ cũ, chưa được xác nhận",
    unsignedHint:
      "Các dòng này được nhập vào hệ thống, không có quyết định ký số kèm theo và không tính vào số lần ở trên. Muốn chắc chắn, hãy xem bản gốc của quyết định.",
    code: "Mã QR dẫn đến trang này",
    check: "Bản in có thể đã cũ. Quét mã để xem bản mới nhất, rồi bấm vào số quyết định để kiểm tra.",
  },
  en: {
    sample: "A sample decision without legal effect",
    over: "Awards of the Vietnam Cooperative Alliance",
    lead: (count, day) =>
      count === 0
        ? `No signed decision in this system honours the unit as of ${day}.`
        : `Awarded ${withCount(count, "time")} by signed decisions as of ${day}.`,
    before: (names) => `Includes awards received as ${names}.`,
    until: (day) => `The unit had this name until ${day}.`,
    place: "Address",
    registrationNumber: "Registration number",
    year: "Year",
    award: "Award",
    decision: "Decision",
    calledThen: (name) => `Awarded as ${name}`,
    revoked: (number) => `Revoked by decision ${number}`,
    none: "No award by a signed decision yet.",
    unsignedTitle: "From earlier records, not confirmed",
    unsignedHint:
      "These rows were entered into the system. No signed decision covers them, and they are not counted above. To be sure, ask for the original decision.",
    code: "QR code leading to this page",
    check: "A printout may be out of date. Scan the code for the current page, then select a decision to verify it.",
  },
});
