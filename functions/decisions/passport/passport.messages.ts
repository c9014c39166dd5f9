import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the public page with all awards of a unit. */
export const passportWords = catalogue({
  vi: {
    over: "Khen thưởng của Liên minh Hợp tác xã Việt Nam",
    lead: (count: number, day: string) =>
      count === 0
        ? `Đến ${day}, sổ của Liên minh chưa ghi khen thưởng nào.`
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
        ? `The Alliance’s record names no award until ${day}.`
        : `Awarded ${count} ${count === 1 ? "time" : "times"} until ${day}.`,
    before: (names) => `With what it was awarded as ${names}.`,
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
      "A print may be old. Scan the code for the newest page, then press a decision to check it.",
  },
});
