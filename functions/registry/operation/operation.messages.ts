import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page that says which seal and help line are in use. */
export const operationWords = catalogue({
  vi: {
    title: "Con dấu và số điện thoại giúp đỡ",
    lead: "Hai việc này do người vận hành máy chủ đặt. Ông/bà gửi cho người đó phần hướng dẫn dưới đây.",
    seal: "Con dấu và chữ ký số",
    sampleSeal: "Đang dùng con dấu mẫu",
    sampleSealNext:
      "Quyết định in chữ MẪU và chưa có giá trị pháp lý. Cần có: ảnh con dấu (seal.png), chứng thư số (certificate.pem) và khóa của chứng thư (key.pem), để chung trong một thư mục.",
    ownSeal: "Đang dùng con dấu và chứng thư của Liên minh",
    ownSealNext: "Quyết định được đóng dấu và ký số bằng chúng. Không cần làm gì thêm.",
    helpLine: "Số điện thoại giúp đỡ",
    sampleLine: (line: string) => `Đang là số mẫu: ${line}`,
    ownLine: (line: string) => `Đang là: ${line}`,
    lineNext: "Số này đứng ở cuối mọi trang và mọi thư.",
    here: "Máy chủ của Liên minh, thêm vào trước lệnh khởi động:",
    cloud: "Trên AWS, thêm vào cuối lệnh triển khai:",
    readme: "Chi tiết ở tệp README của phần mềm, mục “The organisation's own seal”.",
    back: "Về danh bạ",
  },
  en: {
    title: "Seal and help line",
    lead: "Whoever runs the server sets these two. Pass on what is written below.",
    seal: "Seal and signature",
    sampleSeal: "A sample seal is in use",
    sampleSealNext:
      "Decisions say MẪU and have no legal force. Needed in one folder: a picture of the seal (seal.png), the certificate (certificate.pem) and its key (key.pem).",
    ownSeal: "The Alliance’s own seal and certificate are in use",
    ownSealNext: "Decisions are sealed and signed with them. There is nothing left to do.",
    helpLine: "Help line",
    sampleLine: (line: string) => `It is a sample: ${line}`,
    ownLine: (line: string) => `It is: ${line}`,
    lineNext: "The number stands at the foot of every page and mail.",
    here: "On a server of your own, put before the command that starts it:",
    cloud: "On AWS, put after the command that deploys it:",
    readme: "The README of the software says more, under “The organisation's own seal”.",
    back: "Back to the registry",
  },
});
