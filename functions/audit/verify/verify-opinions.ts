import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { VoterMarker } from "#schemas/ballots/ballot-box.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { Session, SessionResult } from "#schemas/votes/session.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead } from "./read-records.ts";

/** Compares the ballots entered for absent members with the records of their written opinions. */
export async function verifyOpinions(
  { ballotBoxes }: Pick<Deps, "ballotBoxes">,
  session: Session,
  result: SessionResult,
): Promise<readonly VerificationCheck[]> {
  const { round, tookPart = [], opinions = [] } = result;
  const written = tookPart.some(({ how }) => how?.by === "written");
  if (!written && opinions.length === 0) return [];

  const lookup = await tryRead(`the written opinions of round ${round}`, async () => ({
    markers: await ballotBoxes.listMarkers(session.id, round),
    stored: await ballotBoxes.listOpinions(session.id, round),
  }));
  return lookup.outcome === "read"
    ? [checkOpinions(session, result, lookup.found)]
    : [{ checked: `Written opinions of round ${round}.`, differences: [lookup.why] }];
}

type StoredOpinions = {
  readonly markers: readonly VoterMarker[];
  readonly stored: readonly WrittenOpinion[];
};

/** Checks that each counted opinion was read identically by two people other than the member. */
function checkOpinions(session: Session, result: SessionResult, found: StoredOpinions): VerificationCheck {
  return {
    checked: describeOpinions(result, found.markers),
    differences: [
      ...diffLapsedOpinions(session, result),
      ...diffReaders(found.markers),
      ...diffWithStoredOpinions(result, found),
    ],
  };
}

function describeOpinions({ round, opinions = [] }: SessionResult, markers: readonly VoterMarker[]): string {
  const counted = opinions.filter(({ end }) => end === "counted");
  const lapsed = opinions.filter(({ end }) => end === "lapsed");
  const enteredBy = formatIds(opinions.map((opinion) => opinion.enteredBy));
  const comparedBy = formatIds(opinions.flatMap((opinion) => opinion.comparedBy ?? []));
  const summary = `Written opinions of round ${round}: ${opinions.length} entered by ${enteredBy}, checked by ${comparedBy}; ${counted.length} counted, ${lapsed.length} lapsed.`;

  const singleReaderCount = listWrittenBallots(markers).filter((ballot) => ballot.comparedBy === undefined).length;
  if (singleReaderCount === 0) return summary;
  return `${summary} ${withCount(singleReaderCount, "more was", "more were")} entered without a second reader, which data format 1 allowed.`;
}

/** An opinion on which two readers agreed may lapse only if its member left the electorate or gave a mandate. */
function diffLapsedOpinions({ electorate }: Session, { opinions = [], mandates = [] }: SessionResult): string[] {
  return opinions
    .filter(({ end, comparedBy }) => end === "lapsed" && comparedBy !== undefined)
    .filter(({ personId }) => electorate.some((voter) => voter.personId === personId))
    .filter(({ personId }) => !mandates.some(({ memberId }) => memberId === personId))
    .map(({ personId }) => `two readers agreed on the opinion of ${personId}, but it was not counted`);
}

function diffReaders(markers: readonly VoterMarker[]): string[] {
  return listWrittenBallots(markers)
    .filter(({ personId, enteredBy, comparedBy }) => {
      const people = [personId, enteredBy, comparedBy];
      return comparedBy !== undefined && new Set(people).size < people.length;
    })
    .map(({ personId }) => `the opinion of ${personId} was not checked by an independent second reader`);
}

function diffWithStoredOpinions(
  { opinions = [], tookPart = [] }: SessionResult,
  { markers, stored }: StoredOpinions,
): string[] {
  const counted = opinions.filter(({ end }) => end === "counted");
  const readTwice = listWrittenBallots(markers).filter(({ comparedBy }) => comparedBy !== undefined);

  return listDifferences([
    {
      what: "ballots cast on behalf of members",
      recorded: tookPart.filter(({ how }) => how).map(({ personId, how }) => ({ personId, how })),
      found: markers.filter(({ how }) => how).map(({ personId, how }) => ({ personId, how })),
    },
    {
      what: "counted opinions",
      recorded: counted.map(({ personId }) => personId).sort(),
      found: readTwice.map(({ personId }) => personId).sort(),
    },
    {
      what: "written opinions of absent members",
      recorded: opinions.map(({ end: _end, ...readers }) => readers),
      found: stored.map(({ personId, entered, compared, ready }) => ({
        personId,
        enteredBy: entered.by,
        ...(ready !== undefined && compared && { comparedBy: compared.by }),
      })),
    },
  ]);
}

const listWrittenBallots = (markers: readonly VoterMarker[]) =>
  markers.flatMap(({ personId, how }) => (how?.by === "written" ? [{ personId, ...how }] : []));

const formatIds = (ids: readonly string[]): string => [...new Set(ids)].sort().join(", ") || "nobody";
