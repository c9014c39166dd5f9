import { defineMessages } from "./catalogue.ts";

/** Messages of the layout and the shared UI components. */
export const uiMessages = defineMessages({
  vi: {
    product: "Suy Tôn",
    privacy: "Thông báo về dữ liệu cá nhân",
    purpose: "Thi đua, khen thưởng – Liên minh Hợp tác xã Việt Nam",
    skip: "Đến nội dung chính",
    mainMenu: "Mục lục",
    search: { label: "Tìm hồ sơ", hint: "Mã hồ sơ, tên đơn vị hoặc tên người", act: "Tìm" },
    closeMenu: "Đóng mục lục",
    signOut: "Đăng xuất",
    otherLanguage: "English",
    toHelp: "Trợ giúp",
    help: "Cần giúp đỡ, xin gọi Ban Tổ chức cán bộ.",
    own: {
      purpose: (alliance: string) => `Thi đua, khen thưởng – ${alliance}`,
      help: (alliance: string) => `Cần giúp đỡ, xin gọi ${alliance}.`,
    },
    phone: "Điện thoại:",
    mock: "Bản thử nghiệm: con dấu và chữ ký số là mẫu, không có giá trị pháp lý.",
    nav: {
      home: "Việc của tôi",
      mine: "Hồ sơ của tôi",
      alliance: "Hồ sơ của tỉnh",
      province: "Khen thưởng của tỉnh",
      campaigns: "Đăng ký thi đua",
      desk: "Hồ sơ đang xét",
      sessions: "Phiên bình xét",
      decisions: "Quyết định",
      sign: "Chờ ký",
      reports: "Báo cáo",
      registry: "Danh bạ",
      units: "Hợp tác xã trong tỉnh",
    },
    errorPrefix: "Lỗi:",
    errorsTitle: "Cần sửa trước khi tiếp tục",
    unticked: "Chưa có gì được ghi. Đánh dấu ô xác nhận, rồi bấm nút lần nữa",
    optional: "(không bắt buộc)",
    stages: {
      done: "Đã xong",
      current: "Đang ở đây",
      yours: "Đến lượt ông/bà",
      stalled: "Đang vướng",
      returned: "Đã trả lại",
      todo: "Chưa tới",
      stopped: "Dừng ở đây",
    },
    stepOf: (number: number, count: number) => `Bước ${number} trên ${count}`,
    tasks: { done: "Đã đủ", missing: "Còn thiếu", fix: "Cần sửa", waiting: "Chưa tới lượt" },
    due: (day: string) => `hạn ${day}`,
    daysLeft: (days: number) =>
      days < 0
        ? `quá hạn ${-days} ngày làm việc`
        : days === 0
          ? "hạn là hôm nay"
          : `còn ${days} ngày làm việc`,
    pages: (count: number) => `${count} trang`,
    version: (version: number) => `bản ${version}`,
    filter: "Lọc",
    clearFilter: "Bỏ lọc",
    keepFilter:
      "Địa chỉ trang này giữ cách lọc: lưu dấu trang để mở lại, hoặc gửi cho đồng nghiệp.",
    uploadChoose: "Chọn tệp hoặc chụp ảnh",
    uploadNotShrunk: "Trình duyệt không thu nhỏ được ảnh này, nên gửi nguyên bản.",
    uploadsAtOnce: "Tệp được gửi ngay khi chọn.",
    uploadUnsent: (button: string) => `Tệp đã chọn chưa được gửi. Hãy bấm “${button}”.`,
    uploadDiscard: "Bỏ tệp đã chọn",
    uploading: "Đang tải lên",
    uploaded: "Đã tải lên, đang kiểm tra",
    uploadFailed:
      "Chưa tải lên được. Nếu tệp trống hoặc lớn hơn 20 MB, hãy chọn tệp khác; nếu không, kiểm tra mạng rồi gửi lại. Chỗ đã nhập vẫn còn.",
    uploadMayExpire:
      "Nếu trang này đã mở hơn một giờ, hãy tải lại trước khi gửi tệp. Nếu gửi xong mà gặp dòng báo lỗi tiếng Anh có chữ “expired”, tệp chưa được gửi: hãy quay lại, tải lại trang rồi gửi lại.",
    uploadExpired:
      "Trang này đã mở quá lâu nên tệp chưa được gửi. Hãy tải lại trang rồi chọn lại tệp.",
    uploadTooLarge: (megabytes: number) =>
      `Tệp này lớn hơn ${megabytes} MB nên chưa được gửi. Hãy chụp hoặc quét lại với chất lượng thấp hơn, rồi chọn tệp mới.`,
  },
  en: {
    search: { label: "Find a dossier", hint: "Reference, unit or person", act: "Find" },
    product: "Suy Tôn",
    privacy: "Privacy notice",
    purpose: "Emulation and commendation – Vietnam Cooperative Alliance",
    skip: "Skip to the main content",
    mainMenu: "Menu",
    closeMenu: "Close the menu",
    signOut: "Sign out",
    otherLanguage: "Tiếng Việt",
    toHelp: "Help",
    help: "For help, phone the Organisation and Personnel Board.",
    phone: "Telephone:",
    own: {
      purpose: (alliance) => `Emulation and commendation – ${alliance}`,
      help: (alliance) => `For help, phone ${alliance}.`,
    },
    mock: "Trial edition: seal and digital signature are samples without legal effect.",
    nav: {
      home: "My tasks",
      mine: "My nominations",
      alliance: "The province’s nominations",
      province: "Provincial awards",
      campaigns: "Registrations",
      desk: "Appraisal desk",
      sessions: "Voting sessions",
      decisions: "Decisions",
      sign: "To sign",
      reports: "Reports",
      registry: "People and roles",
      units: "Cooperatives",
    },
    errorPrefix: "Error:",
    errorsTitle: "Please correct the following to continue",
    unticked: "Nothing was recorded. Tick the box to confirm, then press the button again",
    optional: "(optional)",
    stages: {
      done: "Done",
      current: "Current",
      yours: "Your turn",
      stalled: "Stalled",
      returned: "Returned",
      todo: "Upcoming",
      stopped: "Stopped here",
    },
    stepOf: (number: number, count: number) => `Step ${number} of ${count}`,
    tasks: { done: "Complete", missing: "Missing", fix: "To correct", waiting: "Not yet" },
    due: (day: string) => `due ${day}`,
    daysLeft: (days: number) =>
      days < 0
        ? `${-days} working ${days === -1 ? "day" : "days"} late`
        : days === 0
          ? "due today"
          : `${days} working ${days === 1 ? "day" : "days"} left`,
    pages: (count: number) => `${count} ${count === 1 ? "page" : "pages"}`,
    version: (version: number) => `version ${version}`,
    filter: "Filter",
    clearFilter: "Clear filter",
    keepFilter:
      "This page's URL includes the filter, so you can bookmark it or send it to a colleague.",
    uploadChoose: "Choose a file or take a photo",
    uploadNotShrunk: "The browser cannot shrink this photo, so the original is sent.",
    uploadsAtOnce: "A file is sent as soon as you choose it.",
    uploadUnsent: (button: string) => `The chosen file has not been sent. Press “${button}”.`,
    uploadDiscard: "Discard the chosen file",
    uploading: "Uploading",
    uploaded: "Uploaded, being checked",
    uploadFailed:
      "The upload failed. If the file is empty or larger than 20 MB, choose another; otherwise check your connection and try again. What you entered has been kept.",
    uploadMayExpire:
      "If this page has been open for over an hour, reload it before sending a file. An error with the word “expired” means that the file was not sent: go back, reload and send it again.",
    uploadExpired:
      "This page has been open too long, so the file was not sent. Reload the page and choose the file again.",
    uploadTooLarge: (megabytes: number) =>
      `This file is larger than ${megabytes} MB, so it was not sent. Scan or photograph it again at lower quality, then choose the new file.`,
  },
});
