import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Change } from "../world/records.ts";
import type { Email, World } from "../world/world.ts";

type ResultEntries = Readonly<Record<"gone" | "ranked", BlocMeeting["entries"]>>;

const placesPeriod = ({ id, kind, year }: Season): string => (kind === "annual" ? String(year) : id);

/** A unit may withdraw one dossier and win with another, so its name may stand beside that dossier's rank. */
function ranksWithdrawnDossier(line: string, { gone, ranked }: ResultEntries): boolean {
  const stated = /(?:hạng|thứ) (\d+)/i.exec(line)?.[1];
  if (stated === undefined || /rút/i.test(line)) return false;

  const isEarned = ranked.some(({ name, rank }) => line.includes(name) && rank === Number(stated));
  return !isEarned && gone.some(({ name }) => line.includes(name));
}

/**
 * No bloc or cluster gives more places than it has, and no withdrawn dossier gets one. A year's annual seasons share
 * their places, and any other season has its own.
 */
export function watchPlaces(world: World) {
  const { records } = world;
  /** The nominations that got each kind of place, by group and period. */
  const given = new Map<string, Set<string>>();
  const withdrawn = new Set<string>();
  /** The entries whose dossiers had been withdrawn when a meeting was confirmed, and the ranked rest, by its path. */
  const results = new Map<string, ResultEntries>();

  const give = (nomination: Nomination, groupId: string, isRunnerUp: boolean) => {
    const { id, seasonId, award } = nomination;
    if (withdrawn.has(id))
      world.fail("places are kept", "withdrawn", `${id} had withdrawn, and got a place in ${groupId}`);
    const period = placesPeriod(records.find("season", seasonId)!);
    const key = `${isRunnerUp ? "certificates" : "flags"} of ${groupId} in ${period}`;
    const holders = (given.get(key) ?? new Set()).add(id);
    given.set(key, holders);
    // A bloc's place that is given up stays empty. A cluster's is free again.
    const counted = [...holders]
      .map((holder) => records.find("nomination", holder)!)
      .filter(({ ending = "decided" }) => award === "FLAG_PROVINCE" || ending === "decided");
    const ownerId = records.all("cluster").find((group) => group.id === groupId)?.allianceId;
    const limits = records
      .all("season")
      .filter((season) => placesPeriod(season) === period && season.awards.includes(award))
      .filter((season) => season.allianceId === ownerId || counted.some((one) => one.seasonId === season.id))
      .map((season) => (isRunnerUp ? (season.meritsPerCluster ?? 0) : season.flagsPerCluster));
    if (counted.length > Math.max(...limits))
      world.fail(
        "places are kept",
        `too many ${award}`,
        `The ${key} went to ${[...holders].join(", ")}, but there are ${Math.max(...limits)}`,
      );
  };

  return (changes: readonly Change[], emails: readonly Email[]) => {
    for (const { kind, before, after } of changes) {
      if (kind === "nomination" && after.blocResult && !before?.blocResult)
        give(after, after.clusterId ?? "", after.blocResult.award !== after.award);
      if (kind === "nomination" && after.clusterVotes?.meetingId && !before?.clusterVotes)
        give(after, after.clusterId ?? "", false);
      if (kind === "session" && after.state === "announced" && before?.state !== "announced") {
        const last = new Map(
          after.results.flatMap(({ candidates }) => candidates).map((one) => [one.nominationId, one]),
        );
        for (const { nominationId, award, outcome } of last.values())
          if (after.body === "cluster" && award === "FLAG_VCA" && outcome === "chosen")
            give(records.find("nomination", nominationId)!, after.clusterId ?? "", false);
      }
      if (kind === "meeting" && after.confirmed && !before?.confirmed) {
        const gone = after.entries.filter(({ nominationId }) => withdrawn.has(nominationId));
        const ranked = after.entries.filter((one) => one.rank !== undefined && !gone.includes(one));
        results.set(`/meetings/${after.id}`, { gone, ranked });
      }
    }
    for (const { kind, after } of changes)
      if (kind === "nomination" && after.ending === "withdrawn") withdrawn.add(after.id);
    for (const { subject, text, links } of emails) {
      const linked = links.flatMap(({ path }) => results.get(path) ?? []);
      const line = text.split("\n").find((one) => linked.some((result) => ranksWithdrawnDossier(one, result)));
      if (line !== undefined) world.fail("places are kept", "withdrawn, by email", `“${subject}” says: ${line}`);
    }
  };
}
