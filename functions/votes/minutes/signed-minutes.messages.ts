import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for uploading the signed minutes of a meeting or a ballot. */
export const signedMinutesMessages = defineMessages({
  vi: {
    title: "Ký và gửi biên bản",
    lead: "In biên bản, ký và đóng dấu, rồi gửi lên đây. Bộ hồ sơ đóng gói sau đó dùng bản đã ký thay cho bản chưa ký.",
    download: "Tải biên bản để ký (PDF)",
    back: "Về trang kết quả",
    signed: "Biên bản đã ký",
    hint: "Gửi bản quét hoặc ảnh chụp từng trang.",
    upload: "Gửi biên bản",
    lacks: (missing: string) => `Biên bản đã ký ${missing}.`,
  },
  en: {
    title: "Sign and upload the minutes",
    lead: "Print, sign and stamp the minutes, then upload them here. A bundle that is packed afterwards has them instead of the unsigned ones.",
    download: "Download the minutes to sign (PDF)",
    back: "Back to the result",
    signed: "Signed minutes",
    hint: "Upload a scan, or a photo of each page.",
    upload: "Upload the minutes",
    lacks: (missing) => `The signed minutes are ${missing}.`,
  },
});
