import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isWaiting, type SubmitAttempt } from "#schemas/nominations/submit-attempt.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { changeDraft } from "../dossier/change-draft.ts";
import type { NominationUpdate } from "../dossier/editing.rules.ts";

export const buildStop = (
  nomination: Nomination,
  press: SubmitAttempt,
  actor: Actor,
  at: Instant,
): NominationUpdate => ({
  after: { ...nomination, press: { ...press, stoppedAt: at }, updatedAt: at },
  events: [{ kind: "submit-stopped", at, actor, facts: {} }],
});

/** Returns false if the dossier has been submitted. */
export async function cancelSubmitAttempt(
  deps: Pick<Deps, "clock" | "nominations">,
  id: Id,
  seat: SubmitAttempt["seat"],
): Promise<boolean> {
  const { outcome } = await changeDraft(deps, id, (nomination) => {
    const { press } = nomination;
    return Promise.resolve(
      press && isWaiting(press) ? buildStop(nomination, press, actorFromSeat(seat), deps.clock.now()) : undefined,
    );
  });
  return outcome !== "not-editable";
}
