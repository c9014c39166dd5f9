import * as providers from "#functions/adapters/providers.ts";
import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { step } from "#functions/serving/step.ts";
import { AskChairInput, TaskTokenStepOutput } from "#schemas/runtime/steps.ts";
import type { Session } from "#schemas/votes/session.ts";
import { findFinalTie } from "../results/results.rules.ts";
import { buildTiePassedOnMail } from "./chair.mails.ts";
import { awaitsTieBreak, tieBreakDue, withChair } from "./chair.rules.ts";
import { buildChairMailWithLink, findTieBreaker } from "./tie-breaker.ts";

const dependencies = [
  providers.clock,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/**
 * Workflow step that stores the task token and emails the chair a link to break the tie. Idempotent: one email per
 * request or reminder. If no chair is eligible, the tie is left undecided and the workflow resumes immediately.
 */
export async function askChair(
  deps: DepsFrom<typeof dependencies>,
  { sessionId, taskToken }: AskChairInput,
): Promise<TaskTokenStepOutput> {
  const { sessions, executions, clock } = deps;
  const session = await sessions.find(sessionId);
  if (!session) throw new NotFound(`Session ${sessionId} was not found`);

  if (!awaitsTieBreak(session)) {
    await executions.resume(taskToken, { outcome: "settled" });
    return { parked: false };
  }

  const now = clock.now();
  const wait = session.chairWait ?? { asked: 1, due: tieBreakDue(now) };
  const chair = await findTieBreaker(deps, session);
  if (!chair) {
    await sessions.save({ ...session, chairWait: { ...wait, lapsed: now } });
    await executions.resume(taskToken, { outcome: "settled" });
    return { parked: false };
  }

  const waitingSession = { ...session, taskToken, chairWait: withChair({ since: now, ...wait }, chair) };
  await sessions.save(waitingSession);

  await deps.mailer.send(buildChairMailWithLink(deps, waitingSession, chair, wait));
  if (wait.asked === 1) await notifyNominatorsIfPassedOn(deps, session);
  return { parked: true };
}

async function notifyNominatorsIfPassedOn(deps: DepsFrom<typeof dependencies>, session: Session): Promise<void> {
  const silentCount = session.chairWait?.silentIds?.length ?? 0;
  if (silentCount === 0) return;

  const ids = findFinalTie(session)?.tied.map(({ nominationId }) => nominationId) ?? [];
  const waiting = (await deps.nominations.findMany(ids)).filter(({ state }) => state === "in-stage");
  const mails = await mapInBatches(waiting, (nomination) =>
    buildMailsForOfficers(deps, nomination, (context) =>
      buildTiePassedOnMail(context, `${session.id}-chair-${silentCount}`),
    ),
  );
  await deps.mailer.send(...mails.flat());
}

export const handler = step({
  name: "ask-chair",
  input: AskChairInput,
  output: TaskTokenStepOutput,
  run: inject(dependencies, askChair),
});
