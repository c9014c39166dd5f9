import { withCurrentNotes, followDuplicate } from "#functions/nominations/concerns/refresh-concerns.ts";
import { addEventConcerns } from "#functions/nominations/concerns/stored-concerns.rules.ts";
import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { loadUnitAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { findRivals, type Rivals } from "#functions/nominations/eligibility/rivals.ts";
import { mayEndAlone } from "#functions/nominations/lifecycle/chosen.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { findAwardRefusalSeat } from "#functions/nominations/stages/desk-actions.rules.ts";
import { refuseOwnCase } from "#functions/nominations/stages/refuse-own-case.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type AuthorisedRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { withdrawMessages } from "#functions/withdrawals/withdraw.messages.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardRefusalDependencies, refuseDossier } from "../refuse/refuse-dossier.ts";
import { refuseMessages } from "../refuse/refuse.messages.ts";
import { duplicateMessages } from "./duplicate.messages.ts";
import { duplicateForm, ResolveDuplicatePage, StandingFindingPage } from "./resolve-duplicate.page.tsx";

type ResolveDeps = DepsFrom<typeof awardRefusalDependencies>;
type ResolveRequest = AuthorisedRequest<{ id: string }>;

/** Lets the desk close a duplicate, or record that its rival is about another person or award. Idempotent. */
export function resolveDuplicate(deps: ResolveDeps, request: ResolveRequest): Promise<Reply> {
  return retryOnConflict(() => serveDuplicateForm(deps, request));
}

async function serveDuplicateForm(deps: ResolveDeps, request: ResolveRequest): Promise<Reply> {
  const { viewer, params, seat, pageContext } = request;
  const { language } = pageContext;
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const refusal = await refuseOwnCase(deps, request, nomination);
  if (refusal) return refusal;

  const { id } = nomination;
  const { duplicate, namesake, lookAlike } = await findOpenRivals(deps, nomination);
  const rival = duplicate ?? namesake ?? lookAlike;
  const refuser = findAwardRefusalSeat(viewer, nomination) ?? seat;
  const needsSecondPerson = !mayEndAlone(nomination, refuser.role);

  return serveForm(request, {
    form: duplicateForm(language, nomination.nominee, rival),
    render: (form) => ResolveDuplicatePage({ nomination, rival, needsSecondPerson, form }),
    save: async ({ act, reason }, form) => {
      const shownRivalId = request.form.get("rival") ?? "";
      const grounds = act === "close" ? `Hồ sơ trùng. ${reason}` : reason;
      const history = await deps.nominations.listEvents(id);

      const standing = findStandingFinding(history, shownRivalId);
      if (standing) {
        const authorId = standing.actor.kind === "person" ? standing.actor.personId : undefined;
        const isRepeat = authorId === seat.personId && standing.facts.reason === grounds;
        if (isRepeat) return routes.nomination(id);

        const author = authorId === undefined ? undefined : await deps.registry.findPerson(authorId);
        return htmlReply(pageContext, StandingFindingPage, { id, standing, author: author?.name, form }, 409);
      }
      if (rival?.id !== shownRivalId) return reportConflict(duplicateMessages[language].changed);

      if (act === "close") return closeDuplicate(deps, request, nomination, { refuser, grounds });
      await tellApart(deps, nomination, history, { seat, rivalId: shownRivalId, reason });
      return routes.nomination(id);
    },
  });
}

/** Finds the event that has already settled the question: a withdrawal, or a finding about the same rival. */
function findStandingFinding(history: readonly NominationEvent[], rivalId: string): NominationEvent | undefined {
  return history.findLast(
    ({ kind, facts }) => kind === "withdrawn" || (kind === "told-apart" && facts.rival === rivalId),
  );
}

/** Withdraws the duplicate, or proposes its refusal if that needs a second person. */
async function closeDuplicate(
  deps: ResolveDeps,
  { viewer, pageContext: { language } }: ResolveRequest,
  nomination: Nomination,
  { refuser, grounds }: { readonly refuser: PersonRole; readonly grounds: string },
) {
  if (mayEndAlone(nomination, refuser.role)) {
    const { outcome } = await withdrawDossier(deps, nomination.id, refuser, grounds);
    if (outcome === "withdrawn" || outcome === "already") return routes.nomination(nomination.id);
    return reportConflict(withdrawMessages[language].obstacles[outcome].title);
  }

  const obstacle = await refuseDossier(deps, nomination, { person: viewer.person, seat: refuser }, grounds);
  if (!obstacle || obstacle === "proposed") return routes.deskNominationRefuse(nomination.id);
  return reportConflict(refuseMessages[language].obstacles[obstacle]);
}

function reportConflict(message: string) {
  return { errors: { act: message }, status: 409 } as const;
}

/** Records that the rival is about another person or award, and checks the nomination's concerns again. */
async function tellApart(
  deps: ResolveDeps,
  nomination: Nomination,
  history: readonly NominationEvent[],
  { seat, rivalId, reason }: { readonly seat: PersonRole; readonly rivalId: string; readonly reason: string },
): Promise<void> {
  const at = deps.clock.now();
  const after = { ...nomination, distinctFrom: [...(nomination.distinctFrom ?? []), rivalId], updatedAt: at };
  const event = { kind: "told-apart", at, actor: actorFromSeat(seat), facts: { rival: rivalId, reason } } as const;

  const [current = after] = await withCurrentNotes(deps, [after]);
  const checked = addEventConcerns(current, [...history, event]);
  await saveEdit(deps, {
    before: nomination,
    after: await followDuplicate(deps, nomination, checked),
    events: [event],
  });
}

async function findOpenRivals(deps: ResolveDeps, nomination: Nomination): Promise<Partial<Rivals>> {
  if (nomination.state === "draft" || nomination.state === "closed") return {};
  return findRivals(deps, nomination, await loadUnitAwards(deps, nomination.nominee));
}

export const handler = page({
  name: "resolve-duplicate",
  for: audiences.desk,
  run: inject(awardRefusalDependencies, resolveDuplicate),
});
