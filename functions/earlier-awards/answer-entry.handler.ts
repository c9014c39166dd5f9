import * as providers from "#functions/adapters/providers.ts";
import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { discardUpload, loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden, InvalidInput, StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import { listScanPages, isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Person, PersonRole, Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { confirmOthersOfAnswer } from "./confirm-together.ts";
import {
  isNewNumberTaken,
  isPartlyConfirmed,
  prepareCorrection,
  spreadCorrectedNumber,
} from "./correction/confirm-correction.ts";
import { earlierAwardWork } from "./earlier-award-work.rules.ts";
import {
  type EntryAction,
  findConfirmerSeat,
  findEntrySeat,
  findOverseerSeat,
  listEntryActions,
  type PaperLine,
  selectConfirmable,
  summariseEntry,
  type UnitScope,
} from "./earlier-award.rules.ts";
import { earlierAwardMail } from "./earlier-awards.mails.ts";
import { confirmForm, reasonForm } from "./entry-form.rules.ts";
import { EntryPage, type EntryPageProps } from "./entry.page.tsx";
import { findRecordedDuplicate, loadEntry, markIfInRegistryFile } from "./load-entries.ts";
import { findNextInLine, findRowInOtherPart, loadPaperLines } from "./paper-lines.ts";
import { markVoidedGrant } from "./void-grant.ts";

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.submissions,
  providers.uploadInbox,
];
type AnswerDeps = DepsFrom<typeof dependencies>;
type AnswerRequest = SignedInRequest<{ id: string }>;

const moves = [
  { action: "send", state: "waiting", recordedAs: "sent" },
  { action: "confirm", state: "confirmed", recordedAs: "answered" },
  { action: "refuse", state: "refused", recordedAs: "answered" },
  { action: "withdraw", state: "withdrawn", recordedAs: "withdrawn" },
] as const;
type Move = (typeof moves)[number];

/** An entry as one viewer sees it, with what she may do. */
type ViewedEntry = {
  readonly entry: EarlierAward;
  readonly scope: UnitScope;
  readonly viewer: Judge;
  readonly seat: PersonRole;
  readonly actions: readonly EntryAction[];
  readonly lines: readonly PaperLine[];
};

/**
 * Sends, confirms, refuses or withdraws an entry, or removes a page of a draft's scan. The first answer wins, and
 * repeating it changes nothing.
 */
export function answerEntry(deps: AnswerDeps, request: AnswerRequest): Promise<Reply> {
  const { pageContext, form } = request;
  return retryOnConflict(async () => {
    const viewed = await loadViewedEntry(deps, request);
    if (form.has("remove")) return removeScanPage(deps, request, viewed);

    // The confirmation's checkbox carries the action, so an unticked form posts none.
    if (!form.has("action") && viewed.actions.includes("confirm")) {
      const confirmable = selectConfirmable(viewed.entry, viewed.lines);
      const confirmation = confirmForm(pageContext.language, viewed.entry, confirmable.length).parse(form);
      return showAgain(request, viewed, { confirmation }, 422);
    }

    const move = moves.find(({ action }) => action === form.get("action"));
    if (!move) throw new InvalidInput('Form field "action" must be send, confirm, refuse or withdraw');
    return makeMove(deps, request, viewed, move);
  });
}

async function loadViewedEntry(deps: AnswerDeps, request: AnswerRequest): Promise<ViewedEntry> {
  const viewer = await loadJudge(deps, request.viewer);
  const { entry, seat, ...scope } = await loadEntry(deps, viewer, request.params.id);
  const actions = listEntryActions(viewer, scope, entry);
  const lines = await loadPaperLines(deps, viewer, scope, entry);
  return { entry, scope, viewer, seat, actions, lines };
}

async function removeScanPage(deps: AnswerDeps, request: AnswerRequest, viewed: ViewedEntry): Promise<Reply> {
  const { entry, actions } = viewed;
  const dismissesLate = entry.state !== "draft" && request.form.has("late");
  if (!actions.includes("send") && !dismissesLate) return refuseLateMove(request, entry);

  await discardUpload(deps, entry.id, request.form);
  const fileId = request.form.get("remove");
  if (!dismissesLate && listScanPages(entry).some(({ id }) => id === fileId)) {
    const files = entry.files.map((file) => (file.id === fileId ? { ...file, removed: true } : file));
    await deps.earlierAwards.save({ ...entry, files });
  }
  return seeOther(routes.earlierAward(entry.id));
}

async function makeMove(deps: AnswerDeps, request: AnswerRequest, viewed: ViewedEntry, move: Move): Promise<Reply> {
  const { entry, scope, viewer, actions } = viewed;
  if (move.recordedAs === "answered" && !findConfirmerSeat(viewer, scope, entry))
    throw new Forbidden(`The viewer may not confirm or refuse entry ${entry.id}`);
  if (entry.state === move.state) return answerMoveAlreadyMade(deps, request, viewed, move);
  if (!actions.includes(move.action)) return refuseLateMove(request, entry);

  if (move.action === "send") {
    const refusal = await refuseIncompleteScan(deps, request, viewed);
    if (refusal) return refusal;
  }
  if (move.action === "confirm") {
    if (await isNewNumberTaken(deps, entry)) return showAgain(request, viewed, { problem: "numberTaken" });
    // This entry's page offers to confirm the rest, so it is confirmed last.
    const hasMoreToConfirm =
      (await includesOtherLines(deps, request, entry)) && !(await confirmOthersOfAnswer(deps, viewer, entry));
    if (hasMoreToConfirm) return seeOther(`${routes.earlierAward(entry.id)}?said=more`);
    if (await isDuplicate(deps, entry)) return showAgain(request, viewed, { problem: "duplicate" });
  } else if (await mustBeConfirmed(deps, entry)) {
    return showAgain(request, viewed, { problem: "partlyConfirmed" });
  }

  const needsReason = move.action === "refuse" || entry.state === "confirmed";
  const posted = needsReason ? reasonForm(request.pageContext.language).parse(request.form) : undefined;
  if (posted && !posted.values) return showAgain(request, viewed, { form: posted }, posted.status);

  await recordMove(deps, viewed, move, posted?.values);
  const next = move.action === "confirm" ? await findRowInOtherPart(deps, viewer, entry) : undefined;
  return seeOther(next ? `${routes.earlierAward(next.id)}?said=more` : routes.earlierAward(entry.id));
}

/** A repeat succeeds, unless the recorded act has a reason that is another person's or another text. */
async function answerMoveAlreadyMade(
  deps: AnswerDeps,
  request: AnswerRequest,
  viewed: ViewedEntry,
  move: Move,
): Promise<Reply> {
  const { entry, viewer } = viewed;
  await markVoidedGrant(deps, entry);

  const { by, reason } = entry[move.recordedAs] ?? {};
  const postedReason = reasonForm(request.pageContext.language).parse(request.form).values?.reason;
  const isRepeat = reason === undefined || (by?.id === viewer.person.id && reason === postedReason);
  return isRepeat ? seeOther(routes.earlierAward(entry.id)) : refuseLateMove(request, entry);
}

function refuseLateMove({ pageContext, form }: AnswerRequest, entry: EarlierAward): Promise<Reply> {
  const act = entry.withdrawn ?? entry.answered;
  return notRecorded(pageContext, routes.earlierAward(entry.id), {
    form: reasonForm(pageContext.language).parse(form),
    answered: act && { name: act.by.name, at: act.at },
  });
}

async function refuseIncompleteScan(
  deps: AnswerDeps,
  request: AnswerRequest,
  viewed: ViewedEntry,
): Promise<Reply | undefined> {
  const { pageContext, query } = request;
  const { entry } = viewed;
  const uploadOwner = { ownerId: entry.id, files: entry.files, isOpen: true };
  const uploadStatus = await loadUploadStatus(deps, { pageContext, query }, uploadOwner);

  if (uploadStatus.pending.length > 0) return showAgain(request, viewed, { uploadStatus });
  if (listScanPages(entry).length === 0) return seeOther(`${routes.earlierAward(entry.id)}?said=no-scan`);
  return undefined;
}

/** A duplicate stops its correction of a whole paper, but not the confirmation of the other waiting lines. */
async function includesOtherLines(deps: AnswerDeps, { form }: AnswerRequest, entry: EarlierAward): Promise<boolean> {
  return entry.corrects ? !(await isDuplicate(deps, entry)) : form.get("together") === "yes";
}

/** Ending such a correction would leave one decision's lines under two numbers. A duplicate cannot be confirmed. */
async function mustBeConfirmed(deps: AnswerDeps, entry: EarlierAward): Promise<boolean> {
  return (await isPartlyConfirmed(deps, entry)) && !(await isDuplicate(deps, entry));
}

async function isDuplicate(deps: AnswerDeps, entry: EarlierAward): Promise<boolean> {
  return (await findRecordedDuplicate(deps, entry)) !== undefined;
}

async function recordMove(
  deps: AnswerDeps,
  { entry, scope, viewer, seat }: ViewedEntry,
  { action, state, recordedAs }: Move,
  explanation: { readonly reason: string } | undefined,
): Promise<void> {
  const act = { by: viewer.person, at: deps.clock.now(), ...explanation };
  const mark = action === "confirm" && (await markIfInRegistryFile(deps, entry));
  const moved = { ...entry, ...mark, state, [recordedAs]: act };
  const actor = actorFromSeat(findOverseerSeat(viewer, scope, entry) ?? seat);
  const correction = await prepareCorrection(deps, moved, actor);
  const next = { ...(correction?.entry ?? moved), state };

  const recipients = await (action === "send" ? listConfirmers(deps, scope, next) : listAuthors(deps, scope, next));
  const mails = recipients
    .filter(({ id }) => id !== viewer.person.id)
    .map((to) => earlierAwardMail(next, scope.unit, to, deps.publicUrl));

  await deps.earlierAwards.save(next, {
    actor,
    correction: correction?.effects,
    facts: { name: summariseEntry(next, scope.unit), organisation: entry.organisationId, ...explanation },
    mails,
    nextInLine: correction?.nextInLine ?? (await findNextInLine(deps, entry)),
    precondition: async () => {
      if (action === "confirm" && (await isDuplicate(deps, entry)))
        throw new StaleWrite(`The award of entry ${entry.id} was just recorded`);
    },
  });

  await markVoidedGrant(deps, next);
  await spreadCorrectedNumber(deps, next);
  await deps.mailer.send(...mails, ...(correction?.effects.dossier?.mails ?? []));
  if ([entry.state, state].includes("confirmed")) await refreshUnitConcerns(deps, [entry.organisationId]);
}

function showAgain(
  { pageContext }: AnswerRequest,
  { entry, scope, actions, lines }: ViewedEntry,
  feedback: Partial<Pick<EntryPageProps, "confirmation" | "form" | "problem" | "uploadStatus">>,
  status = 409,
): Promise<Reply> {
  const form = reasonForm(pageContext.language).blank();
  return htmlReply(pageContext, EntryPage, { entry, unit: scope.unit, actions, lines, form, ...feedback }, status);
}

async function listConfirmers(deps: AnswerDeps, scope: UnitScope, entry: EarlierAward): Promise<Person[]> {
  const [work] = earlierAwardWork({ ...scope, entry }, deps.clock.now());
  return work ? (await loadAsked(deps, work)).responsible.map(({ person }) => person) : [];
}

/** Loads the people who entered and sent an entry. If they have left, their successors hear that it is lost. */
async function listAuthors(deps: AnswerDeps, scope: UnitScope, entry: EarlierAward): Promise<Person[]> {
  const { entered, sent = entered, source, corrects, listed } = entry;
  const mayOpen = (viewer: Viewer) => findEntrySeat(viewer, scope) !== undefined;
  const authors = await loadPeopleWho(deps, [entered.by.id, sent.by.id], mayOpen);
  if (authors.length > 0 || !isVoided(entry)) return authors;
  // The office records a grantor's answer, its corrections and its old register. A unit declares its own awards.
  const seat: Seat =
    (source ?? corrects ?? listed) && scope.allianceId !== undefined
      ? { role: "reviewer", organisationId: scope.allianceId }
      : { role: "officer", organisationId: scope.unit.id };
  return (await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now()))).map(({ person }) => person);
}

export const handler = page({
  name: "answer-entry",
  for: audiences.dossierReaders,
  run: inject(dependencies, answerEntry),
});
