import { defineMessages } from "../../platform/messages/catalogue.ts";

/** Messages for the public page that lists all of a unit's awards. */
export const awardRecordMessages = defineMessages({
  vi: {
    over: "Khen thưởng của Liên minh Hợp tác xã Việt Nam",
    lead: (count: number, day: string) =>
      count === 0
        ? `Đến ${day}, Liên minh chưa ghi nhận khen thưởng nào.`
        : `Đến ${day}, đơn vị được khen thưởng ${count} lần.`,
    before: (names: string) => `Gồm cả khen thưởng khi còn là ${names}.`,
    until: (day: string) => `Đơn vị mang tên này đến ${day}.`,
    place: "Địa chỉ",
    registrationNumber: "Mã số đăng ký",
    year: "Năm",
    award: "Hình thức khen thưởng",
    decision: "Quyết định",
    calledThen: (name: string) => `Tên khi được tặng: ${name}`,
    revoked: (number: string) => `Đã bị thu hồi theo Quyết định số ${number}`,
    none: "Chưa có khen thưởng nào.",
    code: "Mã QR dẫn đến trang này",
    check:
      "Bản in có thể đã cũ. Quét mã để xem bản mới nhất, rồi bấm vào số quyết định để kiểm tra.",
  },
  en: {
    over: "Awards of the Vietnam Cooperative Alliance",
    lead: (count, day) =>
      count === 0
        ? `The Alliance has no awards on record as of ${day}.`
        : `Awarded ${count} ${count === 1 ? "time" : "times"} as of ${day}.`,
    before: (names) => `Includes awards received as ${names}.`,
    until: (day) => `The unit had this name until ${day}.`,
    place: "Address",
    registrationNumber: "Registration number",
    year: "Year",
    award: "Award",
    decision: "Decision",
    calledThen: (name) => `Awarded as ${name}`,
    revoked: (number) => `Revoked by decision ${number}`,
    none: "No award yet.",
    code: "QR code leading to this page",
    check:
      "A printout may be out of date. Scan the code for the current page, then select a decision to verify it.",
  },
});
