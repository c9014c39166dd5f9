import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const awardRecordMessages = defineMessages({
  vi: {
    sample: "Quyết định MẪU, không có giá trị pháp lý",
    over: "Khen thưởng của Liên minh Hợp tác xã Việt Nam",
    lead: (count: number, day: string) =>
      `Đến ${day}, đơn vị được khen thưởng ${count} lần theo các quyết định ban hành qua hệ thống.`,
    neverAwarded: (day: string) => `Đến ${day}, chưa có quyết định nào ban hành qua hệ thống khen thưởng đơn vị này.`,
    noneStands: (day: string) => `Đến ${day}, không có khen thưởng nào theo các quyết định dưới đây còn hiệu lực.`,
    before: (names: string) => `Gồm cả khen thưởng khi còn là ${names}.`,
    ended: (day: string) => `Đơn vị đã chấm dứt hoạt động sau ${day}.`,
    merged: (day: string) => `Đơn vị hoạt động đến hết ${day}, rồi sáp nhập vào`,
    place: "Địa chỉ",
    registrationNumber: "Mã số đăng ký",
    year: "Năm",
    award: "Hình thức khen thưởng",
    decision: "Quyết định",
    calledThen: (name: string) => `Tên khi được tặng: ${name}`,
    revoked: (number: string) => `Đã bị thu hồi theo Quyết định số ${number}`,
    none: "Chưa có khen thưởng nào theo quyết định ban hành qua hệ thống.",
    unsignedTitle: "Ghi theo hồ sơ cũ, chưa được xác nhận",
    unsignedHint:
      "Các dòng này được nhập vào hệ thống, không có quyết định kèm theo và không tính vào số lần ở trên. Muốn chắc chắn, hãy xem bản gốc của quyết định.",
    code: "Mã QR dẫn đến trang này",
    check: "Bản in có thể đã cũ. Quét mã để xem bản mới nhất, rồi bấm vào số quyết định để kiểm tra.",
  },
  en: {
    sample: "A sample decision without legal effect",
    over: "Awards of the Vietnam Cooperative Alliance",
    lead: (count, day) => `Awarded ${withCount(count, "time")} by signed decisions as of ${day}.`,
    neverAwarded: (day) => `No signed decision in this system honours the unit as of ${day}.`,
    noneStands: (day) => `No award of the decisions below is in force as of ${day}.`,
    before: (names) => `Includes awards received as ${names}.`,
    ended: (day) => `The unit ceased to operate after ${day}.`,
    merged: (day) => `The unit operated until ${day}, and then merged into`,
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
