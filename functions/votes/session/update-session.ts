import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Session } from "#schemas/votes/session.ts";

/**
 * Applies `change` to a session and saves it, reloading and retrying on an optimistic lock conflict. Returns undefined
 * without saving if `change` returns undefined.
 */
export function updateSession(
  { sessions }: Pick<Deps, "sessions">,
  session: Session,
  change: (latest: Session) => Session | undefined,
): Promise<Session | undefined> {
  return retryOnConflict(async (attempt) => {
    const latest = attempt === 1 ? session : await sessions.find(session.id);
    if (!latest) throw new StaleWrite(`Session ${session.id} is no longer stored`);
    const changed = change(latest);
    return changed && sessions.save(changed);
  });
}

/**
 * Changes the closing time of the open round. The ballot box is updated first, because its conditional write settles a
 * race with the count. Returns undefined if the count won. `isOver` allows changing a closing time that has passed, and
 * is for the count only.
 */
export async function changeClosingTime(
  { sessions, ballotBoxes, clock }: Pick<Deps, "ballotBoxes" | "clock" | "sessions">,
  session: Session,
  newClosesAt: Instant,
  applyChange: (session: Session) => Session,
  isOver = false,
): Promise<Session | undefined> {
  const { id, round } = session;
  const at = isOver ? undefined : clock.now();
  if (!(await ballotBoxes.setClosingTime(id, round, newClosesAt, at))) return undefined;
  return updateSession({ sessions }, session, (latest) =>
    latest.state === "open" && latest.round === round ? { ...applyChange(latest), closesAt: newClosesAt } : undefined,
  );
}

/**
 * Marks a session as cancelled after its ballot box was cancelled, and deletes its private keys so that the ballots can
 * never be decrypted. Idempotent.
 */
export async function finalizeCancellation(deps: Pick<Deps, "sessions">, session: Session): Promise<Session> {
  let ended = session;
  // The workflow may store its task token concurrently. A cancelled box can no longer be counted.
  const saved = await updateSession(deps, session, (latest) => {
    ended = latest;
    return latest.state === "cancelled" ? undefined : { ...latest, state: "cancelled", keys: [] };
  });
  return saved ?? ended;
}
