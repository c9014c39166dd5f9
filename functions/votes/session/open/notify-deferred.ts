import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { isKeptBack } from "#functions/nominations/stages/waiting.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { voteStageForBody } from "../session-body.rules.ts";
import { buildDeferredMail } from "./deferred.mails.ts";

/**
 * Emails the owners of the nominations that a session deferred, with the reason. Skips nominations already in a later
 * session, because lists are often split across consecutive sessions.
 */
export async function notifyDeferredNominations(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry" | "sessions">,
  session: Session,
): Promise<void> {
  const nominees = session.keptBack?.nominees ?? [];
  if (nominees.length === 0) return;

  const { sessions, summaries } = await deps.sessions.listByBody(
    session,
    (other) => other.state !== "cancelled" && openedAt(other) > openedAt(session),
  );
  const inLaterSession = new Set(
    sessions.flatMap(({ candidates }) => candidates.map(({ nominationId }) => nominationId)),
  );

  const ids = nominees.map(({ nominationId }) => nominationId).filter((id) => !inLaterSession.has(id));
  const found = ids.length === 0 ? [] : await deps.nominations.findMany(ids);
  const stillWaiting = found.filter(
    ({ state, route, current }) =>
      state === "in-stage" && route[current]?.name === voteStageForBody({ kind: session.body }),
  );

  const mails = await mapInBatches(stillWaiting, (nomination) => {
    const keeper = findFirstKeeper(nomination, session, summaries);
    return buildMailsForOfficers(deps, nomination, (facts) => buildDeferredMail(facts, keeper));
  });
  await deps.mailer.send(...mails.flat());
}

/**
 * A meeting's second vote repeats the first one's reason. Both then build the same email, which is sent once. A vote
 * that gives away more of the limited places is news.
 */
function findFirstKeeper(nomination: Nomination, session: Session, all: readonly SessionSummary[]): SessionSummary {
  if (session.flagPlaces !== undefined) return session;

  const isSameDeferral = (other: SessionSummary) =>
    other.state !== "cancelled" &&
    other.closesAt >= openedAt(session) &&
    other.keptBack?.reason === session.keptBack?.reason &&
    isKeptBack(other, nomination);
  return all.filter(isSameDeferral).toSorted((a, b) => openedAt(a).localeCompare(openedAt(b)))[0] ?? session;
}

const openedAt = ({ calledAt, opensAt }: SessionSummary) => calledAt ?? opensAt;
