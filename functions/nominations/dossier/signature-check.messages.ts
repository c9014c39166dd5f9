import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { maxSignatures, type SignatureDoubt, type SignatureProblem } from "#schemas/documents/signature-check.ts";

/** Tells the uploader why a digitally signed file is refused. */
export const signatureProblemMessages = defineMessages<Readonly<Record<SignatureProblem, string>>>({
  vi: {
    broken:
      "Chữ ký số không hợp lệ: tệp đã bị sửa sau khi ký, hoặc chữ ký bị hỏng. Xin lấy đúng tệp vừa ký xong, hoặc đề nghị ký lại.",
    "hidden-signature":
      "Một chữ ký số trong tệp đã hỏng, vì tệp được nén hoặc lưu lại bằng phần mềm khác sau khi ký. Xin lấy tệp chưa qua bước đó, hoặc đề nghị ký lại.",
    edited:
      "Sau chữ ký số đầu tiên, trang văn bản đã bị sửa, hoặc có thêm chữ, hình hay ghi chú. Xin lấy tệp chưa bị sửa, hoặc đề nghị ký lại.",
    unsupported: `Hệ thống không kiểm tra được tệp có bị sửa sau khi ký hay không, vì tệp quá phức tạp, có cấu trúc hoặc kiểu chữ ký số lạ, hay có hơn ${maxSignatures} chữ ký. Xin đề nghị ký lại bằng phần mềm khác, hoặc gửi bản quét của bản ký tay.`,
  },
  en: {
    broken:
      "A digital signature does not verify: the file was changed after signing, or the signature is damaged. Get the file exactly as it was signed, or have it signed again.",
    "hidden-signature":
      "A digital signature is broken, because another program compressed or rewrote the file after it. Get the file from before that step, or have it signed again.",
    edited:
      "After the first digital signature a page was changed, or text, a picture or a note was added. Get the unchanged file, or have it signed again.",
    unsupported: `The system cannot tell whether the file was changed after signing, because it is too complicated, its structure or kind of signature is unusual, or it has more than ${maxSignatures} signatures. Have it signed with other software, or send a scan of a paper signed by hand.`,
  },
});

type DoubtMessages = Readonly<Record<SignatureDoubt | "lead" | "drawnPages" | "advice" | "canFile", string>>;

/** What the readers of a paper are told if its digital signature is not confirmed. */
export const signatureDoubtMessages = defineMessages<DoubtMessages>({
  vi: {
    lead: "Có chữ ký số, nhưng chưa được hệ thống xác nhận. Hệ thống không thấy trang nào bị sửa sau khi ký số.",
    drawnPages: "Các trang khớp với tệp đã soạn.",
    "not-compared":
      "Nội dung chưa được so với bản hệ thống đã soạn, vì đây là tệp khác, chẳng hạn tệp chuyển từ Word hoặc bản quét.",
    sha1: "Có chữ ký hoặc dấu thời gian dùng SHA-1, một thuật toán cũ không còn đủ an toàn để làm bằng chứng.",
    "nonstandard-encoding": "Có chữ ký được phần mềm ký ghi không đúng chuẩn.",
    "saved-again": "Tệp đã được lưu lại sau chữ ký cuối cùng; việc đó không làm đổi trang nào.",
    advice: "Hệ thống không xác nhận ai đã ký, và hình chữ ký có thể che chữ trên trang; xin mở tệp để đối chiếu.",
    canFile: "Nếu đúng là văn bản này thì ông/bà cứ làm tiếp, không cần trình ký lại.",
  },
  en: {
    lead: "It has a digital signature, which the system has not confirmed. No page was found changed after the digital signing.",
    drawnPages: "Its pages are those of the drawn file.",
    "not-compared":
      "Its text was not compared with the drawn paper, because it is another file, such as one made from Word or a scan.",
    sha1: "A signature or time stamp uses SHA-1, an old algorithm that is too weak to count as proof.",
    "nonstandard-encoding": "The signing software wrote a signature in a nonstandard form.",
    "saved-again": "The file was saved again after the last signature, which changed no page.",
    advice:
      "The system does not confirm who signed, and a signature’s picture can cover text; open the file to compare it.",
    canFile: "If this is the right paper, carry on. It need not be signed again.",
  },
});
