import {
  buildNominationTimeline,
  isHistory,
  type NominationTimelineEntry,
  type TimelineNames,
} from "#functions/tracking/timeline/timeline.rules.ts";
import { findMeetingStep } from "#functions/votes/bloc-meeting/meeting-step.rules.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";

/** Facts leave only by name, so that one that is added later stays inside. The counts only decide whether a reason is secret. */
const openFacts: ReadonlySet<string> = new Set<keyof NominationEvent["facts"]>(
  (
    [
      ["stage", "organisation", "due", "version", "score", "number", "name", "formerName", "askedIn"],
      ["kind", "submissionNumber", "date", "through", "answerCitation", "office", "verdict"],
      ["chair", "chairReason", "agree", "disagree", "returned", "abstain"],
      ["onPaper", "papersCameBy", "formerWriter", "reply", "formerLine", "line", "revision", "formerScore"],
      ["changedPoints", "whose", "newName", "newNameWhose"],
    ] as const
  ).flat(),
);

const kindsWithOpenReason: ReadonlySet<NominationEvent["kind"]> = new Set([
  "stage-approved",
  "score-proposed",
  "score-corrected",
  "returned",
  "rejected",
  "voted",
  "not-chosen",
  "undecided",
  "withdrawn",
  "reassigned",
  "amended",
  "answer-corrected",
  "answer-renumbered",
  "submission-renumbered",
  "revoked",
]);

/** Lists a dossier's history from its first submission on, oldest first, without what must not leave the system. */
export function buildExportedHistory(
  events: readonly NominationEvent[],
  names: TimelineNames,
): NominationTimelineEntry[] {
  const submitted = events.find(({ kind }) => kind === "submitted")?.number ?? Infinity;
  const firstHold = events.find(({ kind }) => kind === "frozen" || kind === "objected")?.number ?? Infinity;
  const isOpen = (event: NominationEvent, fact: string): boolean => {
    const { kind, number, actor } = event;
    if (fact === "question" || fact === "answer") return /^(?:question|office)-/u.test(kind);
    // A lapse has a reason only if its unit has ended.
    if (fact === "reason" && kind === "lapsed") return true;
    // What a person gives as a reason after a hold may repeat its ground. No person words a vote's or a meeting's.
    const isGenerated = actor.kind === "body" || findMeetingStep(event) !== undefined;
    if (fact === "reason") return kindsWithOpenReason.has(kind) && (number < firstHold || isGenerated);
    return openFacts.has(fact);
  };
  const exported = events
    .filter((event) => event.number >= submitted && isHistory(event) && !event.kind.startsWith("file-"))
    .map((event) => ({
      ...event,
      facts: Object.fromEntries(Object.entries(event.facts).filter(([fact]) => isOpen(event, fact))),
    }));
  // The first administrator is named by an email address until somebody corrects that.
  const people = names.people.filter(({ name }) => !name.includes("@"));
  return buildNominationTimeline(exported, [], { ...names, people }, "vi").toReversed();
}
