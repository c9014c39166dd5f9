import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Id } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { roundPlacePools } from "#schemas/rules/votes/rounds.rules.ts";
import type { ChairDecision } from "#schemas/votes/session-actions.ts";
import type { Session } from "#schemas/votes/session.ts";
import { findFinalTie } from "../results/results.rules.ts";
import { tryWakeSession } from "../session/manage/wake-session.ts";
import { loadExcludedNominees } from "../session/session-nominations.ts";
import { blocTieForm, listTiedGroups, repeatsTieDecision, toBlocTieDecision } from "./bloc-tie.rules.ts";
import { awaitsTieBreak, tieBreakForm, type TieBreakOptions, tieReasonField } from "./chair.rules.ts";
import { DecideTiePage, TieDecidedPage } from "./decide-tie.page.tsx";
import { loadTieOffice } from "./tie-breaker.ts";

type LinkRequest = Pick<PageRequest, "method" | "form" | "pageContext"> & {
  readonly token: string;
};

const dependencies = [
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** Handles the chair's tie-break page. GET shows the form; POST records the decision, once. */
export async function decideTie(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { pageContext, token } = request;
  const resolved = await resolveLink(deps, token, "chair");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { subjectId } = resolved.link;
  const session = await deps.sessions.find(subjectId);
  if (!session) throw new NotFound(`Session ${subjectId} was not found`);
  if (awaitsTieBreak(session)) return serveTieBreakForm(deps, request, session, resolved.link);

  return request.method === "POST"
    ? compareWithDecided(request, session)
    : htmlReply(pageContext, TieDecidedPage, { session });
}

function compareWithDecided({ form, pageContext }: LinkRequest, session: Session): Promise<Reply> {
  const { chairDecision } = session;
  return answerSettled(pageContext, pagePathname(pageContext), {
    isRepeat: chairDecision !== undefined && repeatsTieDecision(form, session, chairDecision),
    form: { fields: { reason: tieReasonField(pageContext.language) }, input: form },
    answered: chairDecision,
  });
}

async function serveTieBreakForm(
  deps: DepsFrom<typeof dependencies>,
  request: LinkRequest,
  session: Session,
  chair: Pick<PersonRole, "organisationId" | "personId" | "role">,
): Promise<Reply> {
  const { pageContext } = request;
  const options = await loadTieBreakOptions(deps, session);
  const render = (form: FormState) => DecideTiePage({ session, options, form });
  const save = async (choice: Pick<ChairDecision, "chosen" | "reason" | "runnersUp">) => {
    const by = chair.personId;
    const [person, office] = await Promise.all([deps.registry.findPerson(by), loadTieOffice(deps, session, chair)]);
    const decider = { by, name: person?.name ?? by, ...(office && { office }) };
    const result = await settleTie(deps, session.id, { ...decider, ...choice });
    return result.outcome === "settled" ? pagePathname(pageContext) : compareWithDecided(request, result.session);
  };

  const isBloc = session.allianceId !== undefined;
  if (isBloc) {
    const groups = listTiedGroups(session, options.offered);
    return serveForm(request, {
      form: blocTieForm(pageContext.language, groups),
      render,
      save: (values) => save(toBlocTieDecision(values, groups)),
    });
  }

  return serveForm(request, {
    form: tieBreakForm(pageContext.language, session.candidates, options),
    render,
    save: ({ reason, chosen }) => save({ reason, chosen: options.offered.filter((id) => chosen?.includes(id)) }),
  });
}

/**
 * Loads the chair's options, without the nominees who have left the vote. One who was put on hold after the count
 * stays, or anybody could decide the tie by objecting to a rival. Her hold acts only at the announcement.
 */
async function loadTieBreakOptions(deps: Pick<Deps, "nominations">, session: Session): Promise<TieBreakOptions> {
  const tie = findFinalTie(session);
  const { gone, frozen } = await loadExcludedNominees(deps, session, session.round);
  const offered = (tie?.tied ?? []).map(({ nominationId }) => nominationId).filter((id) => !gone.has(id));

  const pools = roundPlacePools(session, session.round + 1).map((pool) => {
    const nominationIds = offered.filter((id) => pool.nominationIds.includes(id));
    return {
      nominationIds,
      places: Math.min(pool.places, nominationIds.length),
    };
  });
  return {
    offered,
    onHold: offered.filter((id) => frozen.has(id)),
    places: pools.reduce((sum, { places }) => sum + places, 0),
    pools,
  };
}

/** `settled`: recorded now. `already`: decided earlier. `over`: the chair can no longer decide. */
type SettleTieResult = {
  readonly outcome: "settled" | "already" | "over";
  readonly session: Session;
};

/**
 * Records the chair's decision and resumes the workflow. The first decision wins, and one that arrives after the
 * deadline lapsed changes nothing. The sweep recovers from a failure after the write.
 */
async function settleTie(
  deps: Pick<Deps, "clock" | "executions" | "sessions">,
  sessionId: Id,
  decision: Omit<ChairDecision, "at">,
): Promise<SettleTieResult> {
  const result = await saveChairDecision(deps, sessionId, decision);
  await tryWakeSession(deps, result.session);
  return result;
}

const saveChairDecision = (
  { sessions, clock }: Pick<Deps, "clock" | "sessions">,
  sessionId: Id,
  decision: Omit<ChairDecision, "at">,
): Promise<SettleTieResult> =>
  retryOnConflict(async () => {
    const session = await sessions.find(sessionId);
    if (!session) throw new NotFound(`Session ${sessionId} was not found`);
    if (session.chairDecision) return { outcome: "already", session };
    if (!awaitsTieBreak(session)) return { outcome: "over", session };

    const chairDecision = { ...decision, at: clock.now() };
    return { outcome: "settled", session: await sessions.save({ ...session, chairDecision }) };
  });

export const handler = page({
  name: "decide-tie",
  for: "link",
  takesAnswers: true,
  run: inject(dependencies, decideTie),
});
