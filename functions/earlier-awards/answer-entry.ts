import * as providers from "#functions/adapters/providers.ts";
import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { discardUpload, loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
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
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { confirmOthersOfAnswer } from "./confirm-together.ts";
import { prepareCorrection } from "./correction/confirm-correction.ts";
import { earlierAwardWork } from "./earlier-award-work.rules.ts";
import {
  findConfirmerSeat,
  findEntrySeat,
  findOverseerSeat,
  listEntryActions,
  selectConfirmable,
  summariseEntry,
  type UnitScope,
} from "./earlier-award.rules.ts";
import { earlierAwardMail } from "./earlier-awards.mails.ts";
import { confirmForm, reasonForm } from "./entry-form.rules.ts";
import { EntryPage } from "./entry.page.tsx";
import { findRecordedDuplicate, loadEntry, markIfInRegistryFile } from "./load-entries.ts";
import { findNextInLine, loadPaperLines } from "./paper-lines.ts";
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

const moves = [
  { action: "send", state: "waiting", recordedAs: "sent" },
  { action: "confirm", state: "confirmed", recordedAs: "answered" },
  { action: "refuse", state: "refused", recordedAs: "answered" },
  { action: "withdraw", state: "withdrawn", recordedAs: "withdrawn" },
] as const;

/**
 * Sends, confirms, refuses or withdraws an entry, or removes a page of a draft's scan. The first answer wins, and
 * repeating it changes nothing.
 */
export function answerEntry(
  deps: AnswerDeps,
  { pageContext, viewer: signedIn, params, form, query }: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  return retryOnConflict(async () => {
    const viewer = await loadJudge(deps, signedIn);
    const { entry, seat, ...scope } = await loadEntry(deps, viewer, params.id);
    const path = routes.earlierAward(entry.id);
    const actions = listEntryActions(viewer, scope, entry);
    const definition = reasonForm(pageContext.language);
    const lines = await loadPaperLines(deps, viewer, scope, entry);
    const props = {
      entry,
      unit: scope.unit,
      actions,
      lines,
      form: definition.blank(),
    };
    if (form.has("remove")) {
      if (!actions.includes("send")) return htmlReply(pageContext, EntryPage, { ...props, problem: "changed" }, 409);
      await discardUpload(deps, entry.id, form);
      await removePage(deps, entry, form.get("remove"));
      return seeOther(path);
    }
    if (!form.has("action") && actions.includes("confirm")) {
      const confirmation = confirmForm(pageContext.language, selectConfirmable(entry, lines).length).parse(form);
      return htmlReply(pageContext, EntryPage, { ...props, confirmation }, 422);
    }
    const move = moves.find(({ action }) => action === form.get("action"));
    if (!move) throw new InvalidInput('Form field "action" must be send, confirm, refuse or withdraw');
    const { action, state, recordedAs } = move;
    if (recordedAs === "answered" && !findConfirmerSeat(viewer, scope, entry))
      throw new Forbidden(`The viewer may not confirm or refuse entry ${entry.id}`);
    if (entry.state === state) {
      await markVoidedGrant(deps, entry);
      const { by, reason } = entry[recordedAs] ?? {};
      const isRepeat =
        reason === undefined || (by?.id === viewer.person.id && reason === definition.parse(form).values?.reason);
      return isRepeat ? seeOther(path) : htmlReply(pageContext, EntryPage, { ...props, problem: "changed" }, 409);
    }
    if (!actions.includes(action)) return htmlReply(pageContext, EntryPage, { ...props, problem: "changed" }, 409);
    if (action === "send") {
      const uploadOwner = { ownerId: entry.id, files: entry.files, isOpen: true };
      const uploadStatus = await loadUploadStatus(deps, { pageContext, query }, uploadOwner);
      if (uploadStatus.pending.length > 0) return htmlReply(pageContext, EntryPage, { ...props, uploadStatus }, 409);
      if (listScanPages(entry).length === 0) return seeOther(`${path}?said=no-scan`);
    }
    const isDuplicate = async () => action === "confirm" && (await findRecordedDuplicate(deps, entry)) !== undefined;
    // A duplicate stops its correction of a whole paper, but not the confirmation of the other waiting lines.
    const takesOthers = entry.corrects ? !(await isDuplicate()) : form.get("together") === "yes";
    // This entry's page offers to confirm the rest, so it is confirmed last.
    if (action === "confirm" && takesOthers && !(await confirmOthersOfAnswer(deps, viewer, entry)))
      return seeOther(`${path}?said=more`);
    if (await isDuplicate()) return htmlReply(pageContext, EntryPage, { ...props, problem: "duplicate" }, 409);
    const needsReason = action === "refuse" || entry.state === "confirmed";
    const posted = needsReason ? definition.parse(form) : undefined;
    if (posted && !posted.values) return htmlReply(pageContext, EntryPage, { ...props, form: posted }, posted.status);

    const act = { by: viewer.person, at: deps.clock.now(), ...posted?.values };
    const mark = action === "confirm" && (await markIfInRegistryFile(deps, entry));
    const next = { ...entry, ...mark, state, [recordedAs]: act };
    const recipients = await (action === "send" ? listConfirmers(deps, scope, next) : listAuthors(deps, scope, next));
    const mails = recipients
      .filter(({ id }) => id !== viewer.person.id)
      .map((to) => earlierAwardMail(next, scope.unit, to, deps.publicUrl));
    const actor = actorFromSeat(findOverseerSeat(viewer, scope) ?? seat);
    const correction = await prepareCorrection(deps, next, actor);
    await deps.earlierAwards.save(correction ? { ...next, source: correction.source } : next, {
      actor,
      correction: correction?.effects,
      facts: {
        name: summariseEntry(entry, scope.unit),
        organisation: entry.organisationId,
        ...posted?.values,
      },
      mails,
      nextInLine: correction?.nextInLine ?? (await findNextInLine(deps, entry)),
      precondition: async () => {
        if (await isDuplicate()) throw new StaleWrite(`The award of entry ${entry.id} was just recorded`);
      },
    });
    await markVoidedGrant(deps, next);
    await deps.mailer.send(...mails, ...(correction?.effects.dossier?.mails ?? []));
    if ([entry.state, state].includes("confirmed")) await refreshUnitConcerns(deps, [entry.organisationId]);
    return seeOther(path);
  });
}

async function removePage(deps: AnswerDeps, entry: EarlierAward, fileId: string | null): Promise<void> {
  if (!listScanPages(entry).some(({ id }) => id === fileId)) return;
  const files = entry.files.map((file) => (file.id === fileId ? { ...file, removed: true } : file));
  await deps.earlierAwards.save({ ...entry, files });
}

async function listConfirmers(deps: AnswerDeps, scope: UnitScope, entry: EarlierAward): Promise<Person[]> {
  const [work] = earlierAwardWork({ ...scope, entry }, deps.clock.now());
  return work ? (await loadAsked(deps, work)).responsible.map(({ person }) => person) : [];
}

/** Loads the people who entered and sent an entry. If they have left, their successors hear that it is lost. */
async function listAuthors(deps: AnswerDeps, scope: UnitScope, entry: EarlierAward): Promise<Person[]> {
  const { entered, sent = entered, source, corrects } = entry;
  const mayOpen = (viewer: Viewer) => findEntrySeat(viewer, scope) !== undefined;
  const authors = await loadPeopleWho(deps, [entered.by.id, sent.by.id], mayOpen);
  if (authors.length > 0 || !isVoided(entry)) return authors;
  // The office records a grantor's answer and its corrections, and a unit declares its own awards.
  const seat: Seat =
    (source ?? corrects) && scope.allianceId !== undefined
      ? { role: "reviewer", organisationId: scope.allianceId }
      : { role: "officer", organisationId: scope.unit.id };
  return (await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now()))).map(({ person }) => person);
}

export const handler = page({
  name: "answer-entry",
  for: audiences.dossierReaders,
  run: inject(dependencies, answerEntry),
});
