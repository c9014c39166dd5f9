import * as z from "zod";
import { Id, NonNegativeInt } from "../primitives.ts";

/** An S3 upload notification: the object version and its malware scan result. */
export const ReceivedFile = z.object({
  bucket: z.string(),
  key: z.string(),
  versionId: z.string(),
  /**
   * GuardDuty's scan result. Only `NO_THREATS_FOUND` is clean. Absent if the bucket has no scanner.
   * https://docs.aws.amazon.com/guardduty/latest/ug/monitor-with-eventbridge-s3-malware-protection.html
   */
  verdict: z.string().optional(),
});
export type ReceivedFile = z.infer<typeof ReceivedFile>;

/** An upload that will never enter its record: a user removed it, or the record had closed. */
export const DroppedUpload = z.object({ id: Id, reason: z.enum(["removed", "late"]) });
export type DroppedUpload = z.infer<typeof DroppedUpload>;

/** How many checks of an upload have begun and not ended, because their process died or is still at work. */
export const CutOffTries = z.object({ count: NonNegativeInt });

/** The result of processing an upload. `ignored` means that it belongs to no editable dossier. */
export const FileCheckResult = z.object({ outcome: z.enum(["accepted", "refused", "ignored"]) });
export type FileCheckResult = z.infer<typeof FileCheckResult>;
