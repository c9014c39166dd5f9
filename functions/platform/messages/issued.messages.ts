import { defineMessages } from "./catalogue.ts";

/** Messages of the pages that present an issued decision or certificate. */
export const issuedMessages = defineMessages({
  vi: {
    congratulations: "Xin chúc mừng",
    awarded: (award: string) => `được tặng ${award}.`,
    downloadCertificate: "Tải bản in (PDF)",
    downloadOwnCertificates: "Tải tất cả bản in của đơn vị (một tệp PDF)",
    unsignedCertificate:
      "Bản in để trống chữ ký và con dấu, vì Liên minh HTX Việt Nam ký tay và đóng dấu trên bản chính. Quyết định đã ký là căn cứ của khen thưởng; mã QR trên bản in dẫn tới quyết định đó.",
    downloadDecision: "Tải quyết định (PDF)",
    number: "Quyết định số",
    date: "Ngày ký",
    verify: "Mở trang kiểm tra",
    verifyTitle: "Ai cũng kiểm tra được",
    verifyLead: "Quét mã hoặc mở đường dẫn, không cần đăng nhập.",
    qrCode: "Mã QR dẫn tới trang kiểm tra",
  },
  en: {
    congratulations: "Congratulations",
    awarded: (award: string) => `has received: ${award}.`,
    downloadCertificate: "Download the certificate (PDF)",
    downloadOwnCertificates: "Download all your awardees’ certificates (one PDF)",
    unsignedCertificate:
      "The certificate has no signature or seal, because the Alliance signs and seals the original by hand. The signed decision proves the award, and the certificate’s QR code leads to it.",
    downloadDecision: "Download the decision (PDF)",
    number: "Decision number",
    date: "Signed on",
    verify: "Open the verification page",
    verifyTitle: "Anyone can verify it",
    verifyLead: "Scan the code or open the link. No sign-in is needed.",
    qrCode: "QR code of the verification page",
  },
});
