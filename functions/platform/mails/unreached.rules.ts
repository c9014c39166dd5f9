import type { MailRecord } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { after } from "../../../schemas/values/dates.ts";

/** Somebody whose last mail came back, or has not left for an hour. */
export type Unreached = {
  readonly personId: string;
  readonly name: string;
  readonly mail: "bounced" | "waiting";
  /** When the first mail was written that did not arrive; none has since. */
  readonly since: Instant;
};

/** What tells whether a mail has reached its reader. */
type Known = Pick<MailRecord, "at" | "name" | "personId" | "state" | "waiting">;

/** The newest of these records for each person. */
export const newestMails = <Record extends Known>(records: readonly Record[]): Record[] => [
  ...new Map(
    records
      .toSorted((one, two) => (one.at < two.at ? -1 : 1))
      .map((record) => [record.personId, record]),
  ).values(),
];

/** The people whom the newest of these mails has not reached. */
export const unreachedBy = (records: readonly Known[], now: Instant): Unreached[] =>
  newestMails(records).flatMap(({ personId, name, state, at, waiting }): Unreached[] => {
    const since = firstMissed(records.filter((one) => one.personId === personId)) ?? at;
    if (state === "bounced") return [{ personId, name, mail: "bounced", since }];
    const waits = state === "pending" && !waiting?.mayWait && after(at, 3_600) <= now;
    return waits ? [{ personId, name, mail: "waiting", since }] : [];
  });

/** When the first was written of those after the last that arrived. */
const firstMissed = (records: readonly Known[]): Instant | undefined => {
  const arrived = records.flatMap(({ state, at }) => (state === "sent" ? [at] : []));
  const last = arrived.toSorted().at(-1) ?? "";
  return records
    .map(({ at }) => at)
    .filter((at) => at > last)
    .toSorted()[0];
};
