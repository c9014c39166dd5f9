import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { buildOpinionMails, type OpinionMailDeps } from "./build-opinion-mails.ts";
import { findSecondReaderId } from "./opinion.rules.ts";

/**
 * Names another second reader of an opinion, and asks her. The former one loses the scan, and her reading is dropped.
 * Changes nothing once two readings match, the vote has closed or somebody else is the first reader. Idempotent.
 */
export const replaceSecondReader = (
  deps: OpinionMailDeps,
  session: Session,
  member: Voter,
  { personId, namedBy }: { readonly personId: string; readonly namedBy: string },
): Promise<void> =>
  retryOnConflict(async () => {
    const existing = await deps.ballotBoxes.findOpinion(session.id, session.round, member.personId);
    if (existing?.entered.by !== namedBy || existing.ready !== undefined) return;
    if (findSecondReaderId(existing) === personId) return;

    const at = deps.clock.now();
    const { compared: _compared, differing: _differing, secondReaders = [], ...kept } = existing;
    const opinion = { ...kept, secondReaders: [...secondReaders, { personId, namedBy, at }] };
    const mails = await buildOpinionMails(deps, session, member, opinion, "enters");

    const outcome = await deps.ballotBoxes.saveOpinion(opinion, at, mails);
    if (outcome === "changed")
      throw new StaleWrite(`A written opinion in session ${session.id} was changed concurrently`);
    if (outcome === "kept") await deps.mailer.sendQueued(...mails);
  });
