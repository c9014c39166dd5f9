import type { Nomination } from "#schemas/nominations/nomination.ts";
import { mayHaveEvent } from "#schemas/rules/history-summary.rules.ts";

/** The drafts of a list that have papers of their own. A gap in one of those keeps its draft from being submitted. */
export type MemberGaps = Readonly<Record<"whole" | "withGap" | "unchecked", readonly Nomination[]>>;

export const mayHaveOwnPapers = (member: Nomination): boolean =>
  mayHaveEvent(member, ["file-accepted", "file-refused"]);
