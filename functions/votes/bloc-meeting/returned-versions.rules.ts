import type { BlocMeeting, ReturnedVersion } from "#schemas/votes/bloc-meeting.ts";

/** The record is one item, so it keeps its first version and the latest ones. */
const maxLaterVersions = 4;

/** Returns the record as a draft again, which remembers what it said. */
export function toReturnedMeeting(meeting: BlocMeeting, returned: ReturnedVersion["returned"]): BlocMeeting {
  const { date, departure, returnedVersions = [] } = meeting;
  const entries = meeting.entries.map(({ nominationId, name, rank, minutedRank, agree }) => ({
    nominationId,
    name,
    rank: minutedRank ?? rank,
    agree,
  }));

  const versions = [...returnedVersions, { date, entries, departureReason: departure?.reason, returned }];
  const kept = [...versions.slice(0, 1), ...versions.slice(1).slice(-maxLaterVersions)];
  return { ...meeting, state: "draft", returned, returnedVersions: kept };
}

export type EnteredResult = Pick<ReturnedVersion["entries"][number], "agree" | "rank">;

/** A side is undefined if that version does not list the nominee. */
type EntryChange = {
  readonly name: string;
  readonly before: EnteredResult | undefined;
  readonly after: BlocMeeting["entries"][number] | undefined;
};

/** Lists the nominees whose rank or votes the record now states differently. */
export function listEntryChanges(version: ReturnedVersion, { entries }: BlocMeeting): EntryChange[] {
  const names = new Map([...version.entries, ...entries].map(({ nominationId, name }) => [nominationId, name]));
  return [...names].flatMap(([id, name]) => {
    const before = version.entries.find(({ nominationId }) => nominationId === id);
    const after = entries.find(({ nominationId }) => nominationId === id);
    const isSame = before && after && before.rank === after.rank && before.agree === after.agree;
    return isSame ? [] : [{ name, before, after }];
  });
}

/** A nominee that keeps its rank in a correction still owes it to the withdrawal that moved it up. */
export function keepMinutedRanks(
  draft: BlocMeeting | undefined,
  { date, entries }: Pick<BlocMeeting, "date" | "entries">,
): BlocMeeting["entries"] {
  const earlier = draft?.date === date ? draft.entries : [];
  return entries.map((entry) => {
    const { rank, minutedRank } = earlier.find(({ nominationId }) => nominationId === entry.nominationId) ?? {};
    return minutedRank !== undefined && rank !== undefined && rank === entry.rank ? { ...entry, minutedRank } : entry;
  });
}
