import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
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
  const { sessions } = await deps.sessions.listByBody(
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
  const mails = await mapInBatches(stillWaiting, (nomination) =>
    buildMailsForOfficers(deps, nomination, (facts) => buildDeferredMail(facts, session)),
  );
  await deps.mailer.send(...mails.flat());
}

const openedAt = ({ calledAt, opensAt }: SessionSummary) => calledAt ?? opensAt;
