import * as providers from "#functions/adapters/providers.ts";
import { isUnsigned } from "#functions/decisions/external/signing.rules.ts";
import { alignSignatureDeadline } from "#functions/decisions/sign/align-signature-deadline.ts";
import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import {
  buildMailsForDesk,
  buildMailsForHolders,
  buildMailsForOfficers,
} from "#functions/nominations/dossier/recipients.ts";
import { activeFreeze, isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { unfrozenOwnerMail } from "#functions/nominations/eligibility/unfrozen.mails.ts";
import { isListedIn } from "#functions/nominations/lifecycle/listing.rules.ts";
import { refuseOwnCase } from "#functions/nominations/stages/refuse-own-case.ts";
import { withCouncilNote } from "#functions/nominations/turn/council-note.mails.ts";
import { loadPressingOutlook, loadStageTurn } from "#functions/nominations/turn/load-turns.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { sendDailyDigestToHolders } from "#functions/work/digest/send-daily-digest.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { freezeForm, toFreezeAction } from "./freeze-form.rules.ts";
import { FreezeNominationPage } from "./freeze-nomination.page.tsx";
import { frozenInDraftMail, frozenHolderMail, frozenOwnerMail, unfrozenHolderMail } from "./freeze.mails.ts";
import { type FreezeActionName, keepsFreeze } from "./freeze.rules.ts";
import { saveFreezeAction } from "./mark-freeze.ts";

type FreezePageProps = Omit<Parameters<typeof FreezeNominationPage>[0], "markedBy">;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.taskSources,
];

type FreezeDeps = DepsFrom<typeof dependencies>;
type FreezeRequest = AuthorisedRequest<{ id: string }>;

/**
 * Shows the freeze form on GET; freezes the nomination or lifts its freeze on POST. A duplicate submission has no
 * further effect.
 */
export async function freezeNomination(deps: FreezeDeps, request: FreezeRequest): Promise<Reply> {
  const { pageContext, viewer, method, params } = request;
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const refusal = nomination.frozen && (await refuseOwnCase(deps, { pageContext, viewer }, nomination));
  if (refusal) return refusal;

  if (method !== "GET") return submitFreezeForm(deps, request, nomination);
  const form = buildBlankForm(deps, pageContext, nomination);
  return showFreezePage(deps, pageContext, { nomination, form }, isInProgress(nomination) ? 200 : 409);
}

async function submitFreezeForm(
  deps: FreezeDeps,
  { pageContext, seat, form }: FreezeRequest,
  nomination: Nomination,
): Promise<Reply> {
  const act = parseAction(form);
  const eventsShown = parseShownEventCount(form);
  const parsed = freezeForm(pageContext.language, act, toLocalDate(deps.clock.now())).parse(form);
  const showChanged = (current: Nomination) => {
    const blank = buildBlankForm(deps, pageContext, current);
    return showFreezePage(deps, pageContext, { nomination: current, form: blank, stale: parsed }, 409);
  };

  if (!parsed.values) {
    // If the freeze state has changed, report that instead of the validation errors.
    const isStale = (act === "lift") !== (nomination.frozen !== undefined);
    if (isStale || !isInProgress(nomination)) return showChanged(nomination);
    return showFreezePage(deps, pageContext, { nomination, form: parsed }, 422);
  }

  const action = toFreezeAction(parsed.values);
  const result = await saveFreezeAction(deps, {
    nominationId: nomination.id,
    seat,
    shown: eventsShown,
    action,
    buildMails: async (updated, stage) => {
      const mails = await buildFreezeMails(deps, act, updated, stage, String(eventsShown));
      return mails.filter(({ to }) => to.personId !== seat.personId);
    },
  });
  if (result.outcome === "stale" || result.outcome === "not-under-way") return showChanged(result.nomination);
  if (keepsFreeze(action)) return seeOther(routes.deskNominationRefuse(nomination.id));

  if (act === "lift") {
    await alignSignatureDeadline(deps, nomination.decisionId);
    if (result.stage?.kind === "review") await sendDailyDigestToHolders(deps, result.stage.holder);
  }
  return seeOther(noticeUrl(nomination, act));
}

const isInProgress = ({ state }: Nomination): boolean => state === "in-stage" || state === "returned";

function buildBlankForm({ clock }: FreezeDeps, { language }: PageContext, nomination: Nomination) {
  return freezeForm(language, activeFreeze(nomination) ? "lift" : "freeze", toLocalDate(clock.now())).blank();
}

const noticeUrl = ({ id }: Nomination, act: FreezeActionName): string =>
  `${routes.nomination(id)}?said=${act === "freeze" ? "frozen" : "unfrozen"}`;

async function showFreezePage(
  deps: Pick<Deps, "registry">,
  pageContext: PageContext,
  facts: FreezePageProps,
  status: number,
): Promise<Reply> {
  const { frozen } = facts.nomination;
  const frozenBy = frozen && (await deps.registry.findPerson(frozen.by));
  return htmlReply(
    pageContext,
    FreezeNominationPage,
    { ...facts, markedBy: frozenBy?.name ?? frozen?.by ?? "" },
    status,
  );
}

function parseAction(form: URLSearchParams): FreezeActionName {
  const [act, ...extra] = form.getAll("act");
  if ((act !== "freeze" && act !== "lift") || extra.length > 0)
    throw new InvalidInput('Form field "act" must be a single value, "freeze" or "lift"');
  return act;
}

/** Parses the number of events that the nomination had when the form was shown. */
function parseShownEventCount(form: URLSearchParams): number {
  const [value = "", ...extra] = form.getAll("shown");
  if (!/^\d{1,6}$/.test(value) || extra.length > 0)
    throw new InvalidInput('Form field "shown" must be a single event count');
  return Number(value);
}

/**
 * Builds the emails about a freeze or its lifting. Officers and the holder are never told the reason. The desk is
 * notified if the freeze blocks a draft decision. `occasion` makes the email ids unique per action.
 */
async function buildFreezeMails(
  deps: Pick<Deps, "clock" | "decisions" | "nominations" | "publicUrl" | "registry" | "sessions">,
  act: FreezeActionName,
  nomination: Nomination,
  stage: StageRecord | undefined,
  occasion: string,
): Promise<Mail[]> {
  const currentStage = stage ?? plannedStage(nomination);
  // A violation, an unanswered objection or a proposed refusal keeps the nomination on hold.
  if (!currentStage || (act === "lift" && isFrozen(nomination))) return [];

  const toOwner = act === "freeze" ? frozenOwnerMail : unfrozenOwnerMail;
  const toHolder = act === "freeze" ? frozenHolderMail : unfrozenHolderMail;
  const { holder, decisionId } = nomination;
  const decision = act === "freeze" && decisionId !== undefined ? await deps.decisions.find(decisionId) : undefined;
  const inDraft = decision !== undefined && isUnsigned(decision) && isListedIn(decision, nomination.id);

  const turn = await loadStageTurn(deps, nomination);
  // The signer must learn of a hold even while the office has the paper. The desk gets its own email.
  const seat = inDraft ? holder : turn?.seat;
  const step = { ...currentStage, turn };

  // No deadline runs during a hold, so only the email that ends one has a day. Only those who must act get it.
  const council = await loadPressingOutlook(deps, nomination, turn);
  const ownersCouncil = nomination.state === "returned" ? council : undefined;

  const forOfficers = await buildMailsForOfficers(deps, nomination, (facts) =>
    withCouncilNote(ownersCouncil, (note) => toOwner({ ...facts, note }, currentStage, occasion)),
  );
  const forSeat =
    seat && holder?.role !== "officer"
      ? await buildMailsForHolders(deps, seat, nomination, (facts) =>
          withCouncilNote(council, (note) => toHolder({ ...facts, note }, step, occasion)),
        )
      : [];
  const forHolders = forSeat.filter(({ to }) => !stage?.recused?.includes(to.personId));

  return [
    // An officer who also holds the stage must not be told that there is nothing to do.
    ...forOfficers.filter(({ id }) => !forHolders.some((mail) => mail.id === id)),
    ...forHolders,
    ...(inDraft
      ? await buildMailsForDesk(deps, nomination, (facts) => frozenInDraftMail(facts, decision, occasion))
      : []),
  ];
}

/** Returns the route's current stage, for when the workflow has not created its record yet. */
function plannedStage({ route, current }: Nomination) {
  const stage = route[current]?.name;
  return stage && { stage, kind: getStageRule(stage).kind };
}

export const handler = page({
  name: "freeze-nomination",
  for: audiences.desk,
  run: inject(dependencies, freezeNomination),
});
