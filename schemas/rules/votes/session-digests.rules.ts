import { canonicalJson, digestWithout } from "../../values/audit-chain.ts";
import { Session } from "../../votes/session.ts";

/**
 * Hashes the settings that a session was opened with. Checkpointed immediately, so that changes before the count are
 * detectable.
 */
export function sessionOpeningDigest(session: Session, sha256: (text: string) => string): string {
  const {
    electorate,
    candidates,
    opensAt,
    flagPlaces,
    seasonId,
    body,
    clusterId,
    bodyName,
    title,
    note,
    agenda,
    openedBy,
    secondsToAnswer,
    keptBack,
    cancelledBefore,
    regulations,
  } = session;
  return sha256(
    canonicalJson({
      electorate,
      candidates,
      opensAt,
      flagPlaces,
      seasonId,
      body,
      clusterId,
      bodyName,
      title,
      note,
      agenda,
      openedBy,
      secondsToAnswer,
      keptBack,
      cancelledBefore,
      regulations,
      rules: session.rules,
      placesByKind: session.placesByKind,
      meeting: session.meeting,
      allianceId: session.allianceId,
      meritPlaces: session.meritPlaces,
      unrepresentedCount: session.unrepresentedCount,
      early: session.early,
    }),
  );
}

/** The workflow's bookkeeping, and the mark that a migration adds to sessions that had already ended. */
const unhashedFields = ["version", "taskToken", "runs", "done", "lastRoundWithEmailedReceipts"] as const;

/**
 * Hashes the whole record of an announced or cancelled session, except its unhashed fields. Returns undefined in any
 * other state.
 */
export const endedSessionDigest = (session: Session, sha256: (text: string) => string): string | undefined =>
  session.state === "announced" || session.state === "cancelled"
    ? digestWithout(Session.parse(session), unhashedFields, sha256)
    : undefined;
