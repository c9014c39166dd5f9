import type { MailRecord } from "#schemas/messaging/mail.ts";
import { isErasedAddress } from "#schemas/values/erased.ts";
import { indexPartitions } from "../index-partitions.ts";

/**
 * Lists a row under the email address that it holds, so that an erasure finds it without a scan. Links, web sessions,
 * objections and some email records have these keys.
 */
export const buildAddressKeys = (email: string) =>
  !isErasedAddress(email) && { queuePK: indexPartitions.queueOfAddress(email), queueSK: "COPY" };

/** An unsent email holds its address. A code's record names its unknown recipient by it. */
export function buildMailAddressKeys({ waiting, name }: Pick<MailRecord, "name" | "waiting">) {
  if (waiting) return buildAddressKeys(waiting.to.email);
  return name.includes("@") && buildAddressKeys(name);
}
