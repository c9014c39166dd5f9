import { Session } from "../session.ts";
import { canonical, digestWithout } from "../values/audit-chain.ts";

/** One digest over what a session was opened with; sealed at once, so that nothing of it changes before the count. */
export const openingDigest = (session: Session, sha256: (text: string) => string): string => {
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
    canonical({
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
    }),
  );
};

/** One digest over all that a session says, once it was announced or cancelled; nothing before. */
export const endedDigest = (
  session: Session,
  sha256: (text: string) => string,
): string | undefined =>
  session.state === "announced" || session.state === "cancelled"
    ? digestWithout(Session.parse(session), ["version", "taskToken", "runs", "done"], sha256)
    : undefined;
