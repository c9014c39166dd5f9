import { defineMessages } from "../../platform/messages/catalogue.ts";

/** Messages for the pages on which a cooperative asks to join the registry. */
export const joinMessages = defineMessages({
  vi: {
    title: "Hợp tác xã của tôi chưa có trong danh sách",
    lead: "Điền trang này một lần. Liên minh hợp tác xã tỉnh xác nhận, thường trong ba ngày làm việc. Trong lúc chờ, ông/bà soạn hồ sơ khen thưởng được ngay.",
    aboutUnit: "Về hợp tác xã",
    unit: "Tên hợp tác xã",
    unitHint:
      "Đúng như trên giấy chứng nhận đăng ký, ví dụ: Hợp tác xã Nông nghiệp Nam Yang. Tên này được in trên quyết định.",
    registrationNumber: "Mã số hợp tác xã",
    registrationNumberHint:
      "Ở đầu giấy chứng nhận đăng ký, ví dụ: 5900 123 456. Chưa có giấy ở bên thì để trống.",
    province: "Tỉnh, thành phố",
    place: "Địa chỉ trụ sở",
    placeHint: "Thôn, xã hoặc phường.",
    aboutYou: "Về ông/bà",
    name: "Họ và tên",
    position: "Chức vụ ở hợp tác xã",
    positionHint: "Ví dụ: Giám đốc, kế toán.",
    email: "Thư điện tử",
    emailHint: "Một mã được gửi đến địa chỉ này. Sau này ông/bà đăng nhập bằng chính địa chỉ này.",
    phone: "Số điện thoại",
    phoneHint: "Để Liên minh gọi hỏi khi cần.",
    next: "Nhận mã qua thư",
    errors: {
      unit: "Ghi tên hợp tác xã như trên giấy đăng ký, từ 3 đến 200 ký tự, không kèm địa chỉ trang mạng",
      registrationNumber: "Ghi mã số như trên giấy đăng ký, ví dụ: 5900 123 456, hoặc để trống",
      province: "Chọn tỉnh, thành phố",
      place: "Ghi địa chỉ từ 3 đến 200 ký tự, hoặc để trống",
      name: "Ghi họ và tên, từ 3 đến 120 ký tự",
      position: "Ghi chức vụ, ví dụ: Giám đốc",
      email: "Ghi đủ địa chỉ thư, ví dụ: lan.htxnamyang@gmail.com",
      phone: "Ghi số điện thoại, ví dụ: 0912 345 678, hoặc để trống",
      busy: "Tỉnh này vừa nhận rất nhiều đơn, nên đơn chưa được gửi. Những gì đã điền còn ở dưới; xin thử lại sau một giờ, hoặc gọi Liên minh hợp tác xã tỉnh",
    },
  },
  en: {
    title: "My cooperative is not listed",
    lead: "Fill this in once. Your provincial alliance confirms it, usually within three working days. Meanwhile you can begin your nomination.",
    aboutUnit: "The cooperative",
    unit: "Name of the cooperative",
    unitHint:
      "As shown on its registration certificate, for example Hợp tác xã Nông nghiệp Nam Yang. This name is printed on decisions.",
    registrationNumber: "Registration number",
    registrationNumberHint:
      "At the top of the certificate, for example 5900 123 456. Leave it empty if you do not have the certificate at hand.",
    province: "Province or city",
    place: "Office address",
    placeHint: "Village, commune or ward.",
    aboutYou: "You",
    name: "Your name",
    position: "Your position in the cooperative",
    positionHint: "For example: director, accountant.",
    email: "Email address",
    emailHint: "A code is sent to this address. You will also use it to sign in.",
    phone: "Phone number",
    phoneHint: "So that the alliance can call you.",
    next: "Send me a code",
    errors: {
      unit: "Enter the registered name, in 3 to 200 characters, without a web address",
      registrationNumber:
        "Enter the number as registered, for example 5900 123 456, or leave it empty",
      province: "Choose the province or city",
      place: "Enter an address of 3 to 200 characters, or leave it empty",
      name: "Enter your name, in 3 to 120 characters",
      position: "Enter your position, for example: director",
      email: "Enter a full email address, for example lan.htxnamyang@gmail.com",
      phone: "Enter a phone number, for example 0912 345 678, or leave it empty",
      busy: "This province has received too many requests recently, so yours was not sent. What you entered is shown below; try again in an hour, or phone the provincial alliance",
    },
  },
});
