import type { MailFailure } from "#schemas/messaging/mail.ts";
import type { RecordBounceInput } from "#schemas/runtime/steps.ts";

/**
 * Returns why an email failed, `rejected` for a permanent refusal, or `delivered` if it did arrive. SES reports a
 * transient bounce only after it has stopped trying. An out-of-office reply is `Transient/General` too, but unlike a
 * failure it comes without a delivery status.
 */
export function classifyFeedback({ bounce, complaint }: RecordBounceInput): MailFailure | "delivered" | "rejected" {
  if (complaint) return complaint.complaintFeedbackType === "not-spam" ? "delivered" : "complaint";
  if (!bounce) return "rejected";
  const { bounceType, bounceSubType, bouncedRecipients = [] } = bounce;
  if (bouncedRecipients.some(({ diagnosticCode = "" }) => /tls/iu.test(diagnosticCode))) return "tls";
  if (bounceType !== "Transient") return "rejected";
  const hasStatus = bouncedRecipients.some(({ status, diagnosticCode }) => (status ?? diagnosticCode) !== undefined);
  return bounceSubType === "General" && !hasStatus ? "delivered" : "temporary";
}
