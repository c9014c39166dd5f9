import * as providers from "#functions/adapters/providers.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden, InvalidInput } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { escalateIfSkipped } from "#functions/who-may-act/asked/escalate.ts";
import { isBarredAtDesk } from "#functions/who-may-act/own-case.ts";
import type { EventContent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { Account, type PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadReadableNomination } from "../../dossier/find-nomination.ts";
import { saveEdit } from "../../lifecycle/save-nomination.ts";
import { markBlocPause } from "./bloc-pause.ts";
import { CorrectScorePage, type CorrectScoreProps } from "./correct-score.page.tsx";
import {
  applyCorrectedScore,
  changesScore,
  confirmScoreForm,
  correctScoreForm,
  isSameScore,
  listChangedPoints,
  readAskedScore,
  refuseUnchanged,
} from "./corrected-points.rules.ts";
import { loadScoreLock, loadSecondScorers, type LockState } from "./load-correction.ts";
import { scoreCorrectionWork } from "./score-correction-work.rules.ts";
import { scoreCorrectionMessages } from "./score-correction.messages.ts";
import { findScoreCorrectorSeat, isSecondScorer, type ProposedScore } from "./score-correction.rules.ts";

const dependencies = [providers.clock, providers.nominations, providers.registry, providers.sessions, providers.stalls];
type CorrectionDeps = DepsFrom<typeof dependencies>;

type Context = LockState & {
  readonly request: SignedInRequest<{ id: string }>;
  readonly nomination: Nomination;
  readonly seat: PersonRole;
};

/** Corrects an appraised score before its bloc votes, or confirms or withdraws such a correction. Idempotent. */
export function correctScore(deps: CorrectionDeps, request: SignedInRequest<{ id: string }>): Promise<Reply> {
  return retryOnConflict(async () => {
    const context = await loadContext(deps, request);
    if (request.method === "GET") return show(deps, context);

    const act = request.form.get("act");
    if (act === "correct") return correct(deps, context);
    if (act === "confirm") return confirm(deps, context);
    if (act === "withdraw") return withdraw(deps, context);
    throw new InvalidInput("The form field act must be correct, confirm or withdraw");
  });
}

async function loadContext(deps: CorrectionDeps, request: Context["request"]): Promise<Context> {
  const { viewer, params } = request;
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const seat = findScoreCorrectorSeat(viewer, nomination);
  if (!seat || (await isBarredAtDesk(deps, nomination, viewer)))
    throw new Forbidden(`The viewer may not correct the score of nomination ${nomination.id}`);

  return { request, nomination, seat, ...(await loadScoreLock(deps, nomination)) };
}

/** The score changes at once only if nobody could confirm it. */
function correct(deps: CorrectionDeps, context: Context): Promise<Reply> {
  const { request, nomination, lock } = context;
  const { id, proposedScore: waiting } = nomination;
  const { language } = request.pageContext;

  return serveForm(request, {
    form: correctScoreForm(language, nomination),
    show: (correction, status) => show(deps, context, { correction }, status),
    save: async (values, correction) => {
      const { reason } = values;
      const asked = readAskedScore(nomination, values);
      if (waiting && isSameScore(waiting, asked) && waiting.reason === reason) return routes.nomination(id);
      if (!waiting && !changesScore(nomination, asked)) {
        if (!hasChangedSinceShown(context)) return { errors: refuseUnchanged(language, nomination) };
        const outcome = await findOutcomeSinceShown(deps, context);
        const isRepeat = outcome?.kind === "score-corrected" && outcome.facts.reason === reason;
        return answerSettled(request.pageContext, routes.nomination(id), { isRepeat, form: correction });
      }
      if (lock || waiting || hasChangedSinceShown(context)) return show(deps, context, { correction }, 409);

      const proposedScore = { ...asked, reason, by: Account.parse(request.viewer.person), at: deps.clock.now() };
      const secondPersons = await loadSecondScorers(deps, nomination, proposedScore);
      if (secondPersons.length === 0) return applyScore(deps, context, proposedScore);

      const facts = { ...toFacts(nomination, proposedScore), reason };
      return saveStep(deps, context, { ...nomination, proposedScore }, { kind: "score-proposed", facts });
    },
  });
}

function confirm(deps: CorrectionDeps, context: Context): Promise<Reply> {
  const { request, nomination, lock } = context;
  const { id, appraisedScore, proposedScore } = nomination;
  const { language } = request.pageContext;

  return serveForm(request, {
    form: confirmScoreForm(language, nomination),
    show: (confirmation, status) => show(deps, context, { confirmation }, status),
    save: async ({ score }) => {
      if (!proposedScore && score === appraisedScore) return routes.nomination(id);
      // A total does not show that the points behind it are still those that she read.
      const isOutdated = proposedScore?.points !== undefined && (await findOutcomeSinceShown(deps, context));
      if (!proposedScore || lock || isOutdated) return show(deps, context, {}, 409);

      const { mayConfirm } = await loadConfirmers(deps, context, proposedScore);
      if (!mayConfirm) return show(deps, context, {}, 403);
      if (score !== proposedScore.score) return { errors: { score: scoreCorrectionMessages[language].errors.differs } };
      return applyScore(deps, context, proposedScore);
    },
  });
}

/** Anybody who may correct the score may withdraw a correction, so that an absent author holds up no bloc. */
async function withdraw(deps: CorrectionDeps, context: Context): Promise<Reply> {
  const { proposedScore, ...after } = context.nomination;
  if (!proposedScore) {
    const isRepeat = (await findOutcomeSinceShown(deps, context))?.kind === "score-withdrawn";
    return answerSettled(context.request.pageContext, routes.nominationScoreCorrection(after.id), { isRepeat });
  }
  if (hasChangedSinceShown(context)) return show(deps, context, {}, 409);

  return saveStep(deps, context, after, { kind: "score-withdrawn", facts: toFacts(after, proposedScore) });
}

/** Finds the first event that has ended a correction since the form was shown. */
async function findOutcomeSinceShown({ nominations }: CorrectionDeps, { request, nomination }: Context) {
  const events = await nominations.listEvents(nomination.id);
  const seenCount = Number(request.form.get("seen"));
  return events.find(({ number, kind }) => number > seenCount && ["score-corrected", "score-withdrawn"].includes(kind));
}

function hasChangedSinceShown({ request, nomination }: Context): boolean {
  return request.form.get("seen") !== String(nomination.eventCount);
}

/** If every second person has left, the correction needs none, like one that is begun then. */
async function loadConfirmers(deps: CorrectionDeps, { request, nomination }: Context, proposedScore: ProposedScore) {
  const asked = await loadSecondScorers(deps, nomination, proposedScore);
  const mayConfirm = asked.length === 0 || isSecondScorer(nomination, request.viewer.person);
  return { names: asked.map(({ name }) => name), mayConfirm };
}

function applyScore(deps: CorrectionDeps, context: Context, correction: ProposedScore): Promise<Reply> {
  const { proposedScore: _proposedScore, ...nomination } = context.nomination;
  const facts = { ...toFacts(nomination, correction), reason: correction.reason };
  const after = { ...nomination, ...applyCorrectedScore(nomination, correction) };
  return saveStep(deps, context, after, { kind: "score-corrected", facts });
}

function toFacts(nomination: Nomination, correction: ProposedScore) {
  const changes = listChangedPoints(nomination, correction, "vi").map(({ label, value }) => `${label}: ${value}`);
  return {
    formerScore: String(nomination.appraisedScore),
    score: String(correction.score),
    ...(changes.length > 0 && { changedPoints: changes.join("; ") }),
  };
}

async function saveStep(
  deps: CorrectionDeps,
  { nomination: before, seat, beforeVote }: Context,
  after: Nomination,
  event: EventContent,
): Promise<Reply> {
  const at = deps.clock.now();
  const events = [{ ...event, at, actor: actorFromSeat(seat) }];
  await saveEdit(deps, { before, after: { ...after, updatedAt: at }, events, beforeVote });
  await markBlocPause(deps, before);

  const confirmation = scoreCorrectionWork({ nomination: after }, at).find(({ kind }) => kind === "score");
  if (confirmation) await escalateIfSkipped(deps, { type: "dossier", id: after.id }, confirmation);
  return seeOther(routes.nomination(before.id));
}

async function show(
  deps: CorrectionDeps,
  context: Context,
  forms: Pick<CorrectScoreProps, "confirmation" | "correction"> = {},
  status = 200,
): Promise<Reply> {
  const { request, nomination, lock } = context;
  const confirmers = nomination.proposedScore && (await loadConfirmers(deps, context, nomination.proposedScore));
  const props = { nomination, lock, confirmers, isOutdated: status === 409, ...forms };
  return htmlReply(request.pageContext, CorrectScorePage, props, status);
}

export const handler = page({
  name: "correct-score",
  for: audiences.provinceManagers,
  run: inject(dependencies, correctScore),
});
