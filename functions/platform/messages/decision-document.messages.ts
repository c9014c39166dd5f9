/** Fixed text of a decision document. Always Vietnamese, whatever the page's language. */
export const decisionDocumentText = {
  number: (code: string) => `Số: …/${code}`,
  placeAndDate: (place: string) => `${place}, ngày … tháng … năm …`,
  decision: "QUYẾT ĐỊNH",
  decides: "QUYẾT ĐỊNH:",
  article: (number: number) => `Điều ${number}. `,
  recipients: (recipients: readonly string[]) => `Nơi nhận: ${recipients.join("; ")}.`,
  merit: (merit: string) => `. Thành tích: ${merit}`,
  appendix: "Phụ lục",
} as const;
