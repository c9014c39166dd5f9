import { currentFiles } from "#functions/nominations/documents/file-order.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { blocMeetingMessages } from "#functions/votes/bloc-meeting/bloc-meeting.messages.ts";
import { findConferenceProblems } from "#functions/votes/bloc-meeting/conference.rules.ts";
import { hashMeeting } from "#functions/votes/bloc-meeting/meeting-hash.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Id } from "#schemas/primitives.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { NominationRecord } from "../checks/check-nominations.rules.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead } from "./read-records.ts";
import { diffStoredFiles } from "./verify-files.ts";

/** Checks a meeting that the audit chain of one of the nominations names as its result. */
export async function verifyMeeting(
  deps: Pick<Deps, "files" | "hasher" | "sessions">,
  id: Id,
  records: readonly NominationRecord[],
): Promise<VerificationCheck> {
  const checked = `Meeting ${id}: its confirmation, its minutes, a cluster's attendance and votes, and its result in the audit chains.`;
  const read = await tryRead("the meeting", () =>
    Promise.all([deps.sessions.findMeeting(id), deps.sessions.listMeetingFiles(id)]),
  );
  if (read.outcome === "corrupt") return { checked, differences: [read.why] };
  const [meeting, files] = read.found;
  if (!meeting) return { checked, differences: ["the meeting is missing"] };

  const { confirmed, authorIds } = meeting;
  const isConfirmedByAnother = confirmed !== undefined && !authorIds.includes(confirmed.personId);
  const minutes = currentFiles(files);
  const hash = hashMeeting(meeting, files, deps.hasher);
  return {
    checked,
    differences: [
      ...(isConfirmedByAnother ? [] : ["no second person confirmed it"]),
      ...(minutes.length === 0 ? ["its minutes are missing"] : await diffStoredFiles(deps, minutes)),
      ...findConferenceProblems(meeting).map(({ kind, count, entry }) =>
        blocMeetingMessages.en.problems[kind](count, entry?.name ?? ""),
      ),
      ...records.flatMap((record) => diffResult(meeting, hash, record)),
    ],
  };
}

function diffResult(meeting: BlocMeeting, hash: string, { nomination, events }: NominationRecord): string[] {
  const event = events.find(({ facts }) => facts.meeting === meeting.id);
  if (!event) return [];
  const { name } = nomination.nominee;
  const entry = meeting.entries.find(({ nominationId }) => nominationId === nomination.id);
  if (!entry) return [`${name}: the meeting does not list this nominee`];

  const isChosen = entry.rank !== undefined;
  return listDifferences([
    {
      what: `${name}, in the chain`,
      recorded: event.kind,
      found: isChosen ? "voted" : "not-chosen",
    },
    // Results before data format 7 have no hash.
    {
      what: `${name}, hash of the meeting`,
      recorded: event.facts.meetingHash ?? hash,
      found: hash,
    },
    meeting.conference
      ? {
          what: `${name}, votes`,
          recorded: nomination.clusterVotes?.agree,
          found: isChosen ? entry.agree : undefined,
        }
      : { what: `${name}, rank`, recorded: nomination.blocResult?.rank, found: entry.rank },
  ]);
}
