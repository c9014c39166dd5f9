import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { Candidate, Session, SessionSummary } from "#schemas/votes/session.ts";
import { isVoteAtMeeting } from "../schedule.rules.ts";
import { findTableNumbers } from "../view/list-order.rules.ts";

/** Whether a later vote of the same body lists one of these nominees. */
export const isRepeatOf = (earlier: SessionSummary, vote: SessionSummary, nominationIds: readonly Id[]): boolean =>
  vote.body === earlier.body &&
  vote.opensAt > earlier.opensAt &&
  (vote.listedIds ?? []).some((id) => nominationIds.includes(id));

/** Finds the latest ended vote that listed one of these nominations. */
export function findRepeatedVote(
  earlier: readonly SessionSummary[],
  nominationIds: readonly Id[],
): SessionSummary | undefined {
  const ids = new Set(nominationIds);
  return earlier
    .filter((vote) => !isSessionUnfinished(vote) && vote.listedIds?.some((id) => ids.has(id)))
    .toSorted((a, b) => (a.calledAt ?? a.opensAt).localeCompare(b.calledAt ?? b.opensAt))
    .at(-1);
}

/**
 * Suggests a short repeat of a vote that the council's meeting has counted today, because its members wait in the room.
 * A cancelled vote does not count, because the discussion may not have begun.
 */
export function suggestRepeatClosing(
  { councilMeets }: Pick<Season, "councilMeets">,
  repeated: SessionSummary | undefined,
  now: Instant,
): Instant | undefined {
  const today = toLocalDate(now);
  if (repeated?.body !== "council" || repeated.state !== "announced") return undefined;

  const isOfMeeting = toLocalDate(repeated.opensAt) === today && (councilMeets === today || isVoteAtMeeting(repeated));
  return isOfMeeting ? addSeconds(now, sessionRules.extensionSeconds.meeting) : undefined;
}

/** How a repeat's numbers differ from those of the table that its members already have. */
export type Renumbering = {
  readonly earlierTitle: string;
  readonly count: number;
  readonly first: { readonly name: string; readonly from: number; readonly to: number };
};

type NumberedList = Pick<Session, "body" | "candidates" | "title">;

export function findRenumbering(earlier: NumberedList, repeat: NumberedList): Renumbering | undefined {
  const [before, after] = [findTableNumbers(earlier), findTableNumbers(repeat)];
  // A resubmitted dossier comes to another meeting, which has its own table.
  const earlierKeys = new Set(earlier.candidates.map(toVisitKey));
  const changes = repeat.candidates
    .filter((candidate) => earlierKeys.has(toVisitKey(candidate)))
    .flatMap(({ nominationId, name }) => {
      const [from, to] = [before?.get(nominationId), after?.get(nominationId)];
      return from === undefined || to === undefined || from === to ? [] : [{ name, from, to }];
    });

  const [first] = changes;
  return first && { earlierTitle: earlier.title, count: changes.length, first };
}

const toVisitKey = ({ nominationId, visit }: Candidate): string => `${nominationId} ${visit}`;
