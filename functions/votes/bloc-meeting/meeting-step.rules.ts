import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { blocVoteMessages } from "../session/bloc-votes.messages.ts";

const steps = ["sent", "sent-back"] as const;
type MeetingStep = (typeof steps)[number];

/** Stored events have no other sign of the step, so these words must not change. */
const reasonEndings: Record<MeetingStep, string> = { sent: ": chờ xác nhận", "sent-back": ": cần sửa" };

export const formatMeetingReason = (date: LocalDate, step: MeetingStep): string =>
  blocVoteMessages.vi.meetingTitle(formatShortDate(date)) + reasonEndings[step];

/** A dossier moves with its meeting's record, which is stored as a reassignment. Undefined for any other event. */
export function findMeetingStep({ kind, actor, facts }: NominationEvent): MeetingStep | undefined {
  if (kind !== "reassigned" || actor.kind !== "system" || facts.stage !== "cluster-vote") return undefined;
  return steps.find((step) => facts.reason?.endsWith(reasonEndings[step]));
}
