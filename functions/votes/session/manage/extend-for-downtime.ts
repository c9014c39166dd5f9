import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { RoundExtension } from "#schemas/votes/session-actions.ts";
import type { Session } from "#schemas/votes/session.ts";
import { changeClosingTime } from "../update-session.ts";
import { listLostPeriods, planDowntimeExtension } from "./downtime.rules.ts";

/**
 * Extends the open round by the time in which voting was impossible, counted from now if the closing time has passed.
 * Returns the extended session, or undefined if nothing was owed.
 */
export async function extendForDowntime(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "operation" | "sessions">,
  session: Session,
): Promise<Session | undefined> {
  const { id, round, state, closesAt: from, closedEarly } = session;
  if (state !== "open" || closedEarly?.round === round) return undefined;
  const at = deps.clock.now();
  const plan = planDowntimeExtension(session, listLostPeriods(await deps.operation.load(), at), at);
  if (!plan) return undefined;
  const box = await deps.ballotBoxes.find(id, round);
  if (box?.state !== "open" || box.cast >= box.members) return undefined;
  const extension = { by: "system", at, round, from, ...plan };
  const withExtension = (latest: Session): Session => {
    // A concurrent check may have recorded the same extension.
    const others = (latest.extensions ?? []).filter(
      (other) => !(other.lostSeconds !== undefined && other.from === from),
    );
    return { ...latest, extensions: [...others, extension] };
  };
  return changeClosingTime(deps, session, plan.to, withExtension, true);
}

/** Records an extension for downtime in the audit log of each nominee. Idempotent. */
export async function logDowntimeExtension(
  deps: Pick<Deps, "clock" | "nominations">,
  session: Session,
  { from, to, lostSeconds }: RoundExtension,
): Promise<void> {
  if (lostSeconds === undefined) return;
  const facts = { session: session.id, from, to, lostSeconds: String(lostSeconds) };
  await mapInBatches(session.candidates, ({ nominationId }) =>
    retryOnConflict(async () => {
      const before = await deps.nominations.find(nominationId);
      if (!before || before.state === "closed") return;
      const isRecorded = (await deps.nominations.listEvents(nominationId)).some(
        (event) => event.kind === "vote-extended" && event.facts.to === to,
      );
      if (isRecorded) return;
      const at = deps.clock.now();
      await saveEdit(deps, {
        before,
        after: { ...before, updatedAt: at },
        events: [{ kind: "vote-extended", at, actor: { kind: "system" }, facts }],
      });
    }),
  );
}
