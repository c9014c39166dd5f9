import { catalogue } from "../messages/catalogue.ts";

/** The words of the first page, and of the form by which people sign in. */
export const homeWords = catalogue({
  vi: {
    title: "Xét thi đua, khen thưởng",
    lead: "Nộp hồ sơ, thẩm định, bình xét và ra quyết định trong hệ thống Liên minh Hợp tác xã Việt Nam.",
    signInTitle: "Đăng nhập",
    address: "Địa chỉ thư điện tử của ông/bà",
    addressHint: "Địa chỉ đã đăng ký trong danh bạ. Một thư có mã đăng nhập được gửi đến đó.",
    askForCode: "Gửi mã đăng nhập",
    byPasskey: "Đăng nhập bằng khóa truy cập",
    join: "Hợp tác xã của tôi chưa có trong danh sách",
    choosePerson: "Bản chạy thử: chọn người để đăng nhập, không cần mã",
    byLink:
      "Người thẩm định, bỏ phiếu và ký không cần đăng nhập: hãy mở đường dẫn trong thư gửi cho ông/bà.",
    noSeat: (name: string) => `${name} hiện chưa giữ vai trò nào`,
    noSeatNext:
      "Hãy hỏi Ban Tổ chức cán bộ, Liên minh Hợp tác xã Việt Nam, nếu ông/bà vừa nhận hoặc chuyển vai trò.",
    verifyTitle: "Kiểm tra một quyết định",
    verifyLead: "Ai cũng kiểm tra được, không cần đăng nhập. Số và ngày in ở đầu quyết định.",
    number: "Số quyết định",
    numberHint: "Ví dụ: 178 trong số 178/QĐ-LMHTXVN.",
    year: "Năm",
    verify: "Kiểm tra quyết định",
    nomineesTitle: "Ý kiến về người được đề nghị khen thưởng",
    nomineesLead:
      "Danh sách đề nghị được công khai trước khi Hội đồng bỏ phiếu; ai cũng gửi ý kiến được.",
    nominees: "Xem danh sách",
  },
  en: {
    title: "Emulation and commendation",
    lead: "Submit, appraise, vote and decide, throughout the Vietnam Cooperative Alliance.",
    signInTitle: "Sign in",
    address: "Your mail address",
    addressHint: "The address that is registered for you. A mail with a code is sent to it.",
    askForCode: "Send me a code",
    byPasskey: "Sign in with a passkey",
    join: "My cooperative is not listed",
    choosePerson: "Trial edition: choose whom to sign in as, without a code",
    byLink:
      "Reviewers, voters and signatories need not sign in: open the link in the mail sent to you.",
    noSeat: (name: string) => `${name} holds no role at present`,
    noSeatNext:
      "Ask the Organisation and Personnel Board of the Vietnam Cooperative Alliance if you have just received a role or passed one on.",
    verifyTitle: "Check a decision",
    verifyLead:
      "Anybody can, without signing in. Number and date are printed at the head of the decision.",
    number: "Decision number",
    numberHint: "For example 178, from 178/QĐ-LMHTXVN.",
    year: "Year",
    verify: "Check the decision",
    nomineesTitle: "Who is nominated",
    nomineesLead: "Nominees are published before the council votes, and anybody may object.",
    nominees: "See the list",
  },
});
