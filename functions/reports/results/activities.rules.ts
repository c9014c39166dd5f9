import type { LocalDate } from "#schemas/primitives.ts";
import type { Campaign } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { compareNames } from "#schemas/values/name-order.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { formatCount } from "../word-parts.rules.ts";

/** An announced ballot, or a cluster's confirmed meeting. */
export type HeldVote = Pick<SessionSummary, "body" | "bodyName"> & {
  readonly seasonName: string;
  readonly day: LocalDate;
  /** Set for a meeting. */
  readonly attendance?: { readonly present: number; readonly members: number };
};

/** What took place in a report's period, besides its awards. */
export type Activities = {
  readonly campaigns: readonly Campaign[];
  readonly votes: readonly HeldVote[];
};

/** Writes one list item for each campaign, the oldest first. */
export const formatCampaigns = ({ campaigns }: Activities): string[] =>
  campaigns
    .toSorted((a, b) => a.from.localeCompare(b.from) || compareNames(a.name, b.name))
    .map(({ name, from, until }) => {
      const end = until === undefined ? "" : ` đến ngày ${formatShortDate(until)}`;
      return `- ${name}: từ ngày ${formatShortDate(from)}${end}.`;
    });

/** Writes one list item for each day on which a body voted in a season, the oldest first. */
export function formatVotes({ votes }: Activities, body: HeldVote["body"]): string[] {
  const items = votes
    .filter((vote) => vote.body === body)
    .toSorted((a, b) => a.day.localeCompare(b.day) || compareNames(a.bodyName, b.bodyName))
    .map(formatVote);
  // A body may hold one ballot for each award on the same day.
  return [...new Set(items)];
}

function formatVote({ day, bodyName, seasonName, attendance }: HeldVote): string {
  const act = attendance
    ? `họp bình xét, có ${formatCount(attendance.present)}/${formatCount(attendance.members)} thành viên dự`
    : "bỏ phiếu bình xét";
  return `- Ngày ${formatShortDate(day)}, ${bodyName} ${act} (đợt xét: ${seasonName}).`;
}
