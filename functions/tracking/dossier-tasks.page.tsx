import { missingAnswerPath, type MissingAnswer } from "#functions/nominations/achievement-report/report.rules.ts";
import { describeFileRefusal } from "#functions/nominations/documents/refusals.messages.ts";
import {
  awaitsHead,
  findDossierGaps,
  type Checklist,
  type ChecklistEntryState,
  type SlotEntry,
  slotEditPath,
  textEditPath,
} from "#functions/nominations/dossier/checklist.rules.ts";
import { dossierMessages } from "#functions/nominations/dossier/dossier.messages.ts";
import { nominationMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { findMissingReportFields } from "#functions/nominations/letters/report-documents.rules.ts";
import { reportStatusHint } from "#functions/nominations/letters/report.messages.ts";
import { getScaleMessages } from "#functions/nominations/scores/scores.messages.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { TaskList, type TaskListItem } from "#functions/platform/components/task-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { isGeneratedSlot, slots } from "#schemas/catalogue/documents/slots.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { NominationView } from "./status.rules.ts";
import { traceMessages } from "./trace/trace.messages.ts";

export function NextCorrectionButton(view: NominationView) {
  const messages = nominationMessages[usePageContext().language];
  const { next } = planTasks(view);
  return (
    <div class="acts">
      <ButtonLink href={next ?? routes.nominationSubmit(view.nomination.id)}>
        {next === undefined ? messages.answer : messages.continue}
      </ButtonLink>
    </div>
  );
}

/** Renders a returned dossier's task list, folded, because most of it needs no change. */
export function DossierTasksFold(view: NominationView) {
  const { language } = usePageContext();
  const { folds } = traceMessages[language];
  const { tasks } = planTasks(view);
  const doneCount = tasks.filter(({ state }) => state === "done").length;
  return (
    <Fold title={folds.tasks} result={view.checklist.voteReasons.length > 0 ? undefined : folds.tasksDone(doneCount)}>
      <TaskList items={tasks} />
    </Fold>
  );
}

/** Lists a dossier's tasks, with the URL of the next one. */
function planTasks(view: NominationView) {
  const { language } = usePageContext();
  const { nomination, checklist } = view;
  const messages = nominationMessages[language];
  const { id } = nomination;
  const gaps = findDossierGaps(checklist).length;
  const [unanswered] = pendingReportAnswers(view);
  const hasRequiredText = checklist.texts.every(({ state }) => state !== "missing");
  const missing = findDossierGaps(checklist).filter((gap) => !awaitsHead(nomination, gap)).length;
  const openCount = unanswered && hasRequiredText ? missing + 1 : missing;
  const next = nextTaskUrl(checklist, nomination, unanswered);
  const submitTask: TaskListItem = {
    title: messages.answer,
    ...(gaps === 0 && { href: routes.nominationSubmit(id) }),
    hint:
      gaps === 0
        ? messages.completeNext
        : openCount === 0
          ? reportStatusHint(nomination, language)
          : messages.gaps(openCount),
    state: next === undefined ? "missing" : "waiting",
    stateLabel: gaps > 0 ? messages.notYet : next ? messages.mendFirst : messages.complete,
  };
  const tasks = [
    textTask(checklist, nomination, unanswered, language),
    ...slotTasks(checklist, language, nomination),
    submitTask,
  ];
  return { tasks, next };
}

/** Returns a guided report's missing answers while a required document still has to be generated from it. */
const pendingReportAnswers = (view: NominationView): readonly MissingAnswer[] =>
  view.nomination.report &&
  findDossierGaps(view.checklist).some((gap) => gap.kind === "slot" && isGeneratedSlot(gap.slot))
    ? findMissingReportFields(view, view.files)
    : [];

/**
 * Returns the URL of the next task: what a return asks for, then the first gap; undefined when all is done. Documents
 * awaiting the head's confirmation come last.
 */
function nextTaskUrl(
  list: Checklist,
  nomination: Nomination,
  unanswered: MissingAnswer | undefined,
): string | undefined {
  const { id } = nomination;
  if (list.isUnchangedSinceVote) return routes.nominationFiles(id);
  if (list.textReasons.length > 0) return textEditPath(nomination);
  const slotToFix = list.slots.find(({ state }) => state === "fix");
  if (slotToFix) return slotEditPath(nomination, slotToFix);
  if (unanswered) return missingAnswerPath(id, unanswered);
  const gaps = findDossierGaps(list);
  // Scoring comes first, because the points are part of the report that the head confirms.
  const toScore = gaps.find((candidate) => candidate.kind === "text" || candidate.byScale);
  const gap = toScore ?? gaps.find((candidate) => !awaitsHead(nomination, candidate)) ?? gaps[0];
  return gap && (gap.kind === "slot" ? slotEditPath(nomination, gap) : textEditPath(nomination));
}

const taskStates = {
  done: "done",
  missing: "missing",
  asked: "waiting",
  refused: "fix",
  fix: "fix",
  optional: "waiting",
  covered: "done",
} as const satisfies Record<ChecklistEntryState, TaskListItem["state"]>;

function textTask(
  { texts, textReasons }: Checklist,
  nomination: Nomination,
  unanswered: MissingAnswer | undefined,
  language: Language,
): TaskListItem {
  const messages = dossierMessages[language];
  const missing = unanswered !== undefined || texts.some(({ state }) => state === "missing");
  const state: ChecklistEntryState = textReasons.length > 0 ? "fix" : missing ? "missing" : "done";
  return {
    title: messages.details,
    href: state === "missing" && unanswered ? missingAnswerPath(nomination.id, unanswered) : textEditPath(nomination),
    hint:
      textReasons.length > 0
        ? textReasons.map(messages.askedBack).join(" ")
        : unanswered
          ? messages.unanswered(unanswered.label[language])
          : messages.detailsHint,
    state: taskStates[state],
    stateLabel: messages.states[state],
  };
}

const slotTasks = ({ slots: entries }: Checklist, language: Language, nomination: Nomination): TaskListItem[] =>
  entries.map((entry) => ({
    title: slots[entry.slot][language],
    href: slotEditPath(nomination, entry),
    hint: slotHint(entry, language, nomination),
    state: taskStates[entry.state],
    stateLabel: dossierMessages[language].states[entry.state],
  }));

/** Returns a slot's hint: why it was returned or refused, which files it has, or how to fill it. */
function slotHint(
  { slot, files, reasons, refused, byScale, isCovered }: SlotEntry,
  language: Language,
  nomination: Nomination,
): string | undefined {
  if (reasons.length > 0) return reasons.map(dossierMessages[language].askedBack).join(" ");
  if (refused.length > 0) {
    return refused.map(({ reason }) => describeFileRefusal(reason, language).why).join(" ");
  }
  if (byScale) return getScaleMessages(language, nomination.award).task;
  if (files.length > 0) return files.map(({ name }) => name).join(", ");
  return isGeneratedSlot(slot) && !isCovered ? reportStatusHint(nomination, language) : undefined;
}
