import type { BrowserPage } from "./browser.ts";

/*
 * Some outcomes differ only in their wording, not in status or markup. The simulated people read them here, so a change
 * of such a message in the product needs a change in this file.
 */

/** The form that opens a session refused a nomination that does not wait for the vote, or not yet. */
export function saysNominationIsNotWaiting({ text }: BrowserPage): boolean {
  return text.includes("vừa nộp lại và chưa chuyển tới");
}

export function saysReviewIsAnswered({ text }: BrowserPage): boolean {
  return text.includes("Đã ghi ý kiến");
}

export function saysOwnAnswerIsRecorded({ text }: BrowserPage): boolean {
  return text.includes("Đã ghi ý kiến của ông/bà");
}

/** How many of the dossiers that were approved together still have no answer. */
export function countUnrecordedApprovals({ text }: BrowserPage): number {
  return Number(/Còn (\d+) hồ sơ chưa ghi/u.exec(text)?.[1] ?? 0);
}

export function saysReportIsConfirmed({ text }: BrowserPage): boolean {
  return text.includes("Đã xác nhận");
}

export function offersResubmission({ title }: BrowserPage): boolean {
  return title.includes("nộp lại");
}

export function saysOfficeWillSign({ text }: BrowserPage): boolean {
  return text.includes("Chờ ký và đóng dấu tại văn phòng");
}
