import { isGeneratedSlot, slots } from "../../schemas/catalogue/documents/slots.ts";
import type { Nomination } from "../../schemas/nominations/nomination.ts";
import type { Language } from "../../schemas/primitives.ts";
import { routes } from "../../schemas/routes/routes.ts";
import { ButtonLink } from "../platform/components/forms/button.tsx";
import { Fold } from "../platform/components/fold.tsx";
import { TaskList, type Task } from "../platform/components/task-list.tsx";
import { usePageContext } from "../platform/components/use-page-context.ts";
import {
  pendingHeadName,
  findDossierGaps,
  type Checklist,
  type ChecklistEntryState,
  type DossierGap,
  type SlotEntry,
  slotEditPath,
} from "../nominations/dossier/checklist.rules.ts";
import {
  missingAnswerPath,
  type MissingAnswer,
} from "../nominations/achievement-report/report.rules.ts";
import { dossierMessages } from "../nominations/dossier/dossier.messages.ts";
import { describeFileRefusal } from "../nominations/documents/refusals.messages.ts";
import { findMissingReportFields } from "../nominations/letters/report-documents.rules.ts";
import { reportStatusHint } from "../nominations/letters/report.messages.ts";
import { getScaleMessages } from "../nominations/scores/scores.messages.ts";
import { missedSeasonMessages } from "./missed-season.messages.ts";
import { nominationMessages } from "../nominations/dossier/nomination.messages.ts";
import type { NominationView } from "./status.rules.ts";
import { traceMessages } from "./trace/trace.messages.ts";

/** Renders a draft's task list, and a button for the next step. A returned dossier has only the button. */
export const DossierTasks = (view: NominationView) => {
  const messages = nominationMessages[usePageContext().language];
  const { tasks, next, submit } = planTasks(view);
  // A unit that has not pledged must do that first, from the notice at the top of the page.
  const kind = view.unpledged.length > 0 ? "secondary" : "primary";
  const button = !view.hasMissedSeason && (
    <div class="acts">
      <ButtonLink href={next ?? routes.nominationSubmit(view.nomination.id)} kind={kind}>
        {next === undefined ? submit : messages.continue}
      </ButtonLink>
    </div>
  );
  return view.nomination.state === "returned" ? (
    <>{button}</>
  ) : (
    <section class="card" aria-labelledby="to-do">
      <h2 id="to-do">{messages.toDo}</h2>
      <TaskList items={tasks} />
      {button}
    </section>
  );
};

/** Renders a returned dossier's task list, folded, because most of it needs no change. */
export const DossierTasksFold = (view: NominationView) => {
  const { language } = usePageContext();
  const { folds } = traceMessages[language];
  const { tasks } = planTasks(view);
  const doneCount = tasks.filter(({ state }) => state === "done").length;
  return (
    <Fold title={folds.tasks} result={folds.tasksDone(doneCount)}>
      <TaskList items={tasks} />
    </Fold>
  );
};

/** Lists a dossier's tasks, with the URL of the next one and the label of the last. */
const planTasks = (view: NominationView) => {
  const { language } = usePageContext();
  const { nomination, checklist, unpledged } = view;
  const messages = nominationMessages[language];
  const { id } = nomination;
  const gaps = findDossierGaps(checklist).length;
  const [unanswered] = pendingReportAnswers(view);
  const hasRequiredText = checklist.texts.every(({ state }) => state !== "missing");
  const openCount = unanswered && hasRequiredText ? gaps + 1 : gaps;
  const next = nextTaskUrl(checklist, id, unanswered, pendingHeadName(nomination) !== undefined);
  const submit = nomination.dossierVersion > 0 ? messages.answer : messages.submit;
  const needsPledge = unpledged.length > 0;
  const submitTask: Task = view.hasMissedSeason
    ? { title: submit, state: "waiting", stateLabel: missedSeasonMessages[language].state }
    : {
        title: submit,
        ...(gaps === 0 && { href: routes.nominationSubmit(id) }),
        hint: gaps === 0 ? messages.completeNext : messages.gaps(openCount),
        state: next === undefined && !needsPledge ? "missing" : "waiting",
        stateLabel:
          needsPledge || gaps > 0 ? messages.notYet : next ? messages.mendFirst : messages.complete,
      };
  const tasks = [
    textTask(checklist, id, unanswered, language),
    ...slotTasks(checklist, language, nomination),
    submitTask,
  ];
  return { tasks, next, submit };
};

/**
 * Returns a guided report's missing answers while a required document still has to be generated
 * from it.
 */
const pendingReportAnswers = (view: NominationView): readonly MissingAnswer[] =>
  view.nomination.report &&
  findDossierGaps(view.checklist).some((gap) => gap.kind === "slot" && isGeneratedSlot(gap.slot))
    ? findMissingReportFields(view)
    : [];

/**
 * Returns the URL of the next task: what a return asks for, then the first gap; undefined when all
 * is done. Documents awaiting the head's confirmation come last.
 */
const nextTaskUrl = (
  list: Checklist,
  id: string,
  unanswered: MissingAnswer | undefined,
  isHeadAsked: boolean,
): string | undefined => {
  if (list.textReasons.length > 0) return routes.nominationDetails(id);
  const slotToFix = list.slots.find(({ state }) => state === "fix");
  if (slotToFix) return slotEditPath(id, slotToFix);
  if (unanswered) return missingAnswerPath(id, unanswered);
  const gaps = findDossierGaps(list);
  const isAsked = (gap: DossierGap) =>
    isHeadAsked && gap.kind === "slot" && isGeneratedSlot(gap.slot);
  // Scoring comes first, because the points are part of the report that the head confirms.
  const toScore = gaps.find((candidate) => candidate.kind === "text" || candidate.byScale);
  const gap = toScore ?? gaps.find((candidate) => !isAsked(candidate)) ?? gaps[0];
  return gap && (gap.kind === "slot" ? slotEditPath(id, gap) : routes.nominationDetails(id));
};

const taskStates = {
  done: "done",
  missing: "missing",
  asked: "waiting",
  refused: "fix",
  fix: "fix",
  optional: "waiting",
} as const satisfies Record<ChecklistEntryState, Task["state"]>;

const textTask = (
  { texts, textReasons }: Checklist,
  id: string,
  unanswered: MissingAnswer | undefined,
  language: Language,
): Task => {
  const messages = dossierMessages[language];
  const missing = unanswered !== undefined || texts.some(({ state }) => state === "missing");
  const state: ChecklistEntryState = textReasons.length > 0 ? "fix" : missing ? "missing" : "done";
  return {
    title: messages.details,
    href:
      state === "missing" && unanswered
        ? missingAnswerPath(id, unanswered)
        : routes.nominationDetails(id),
    hint:
      textReasons.length > 0
        ? textReasons.map(messages.askedBack).join(" ")
        : unanswered
          ? messages.unanswered(unanswered.label[language])
          : messages.detailsHint,
    state: taskStates[state],
    stateLabel: messages.states[state],
  };
};

const slotTasks = (
  { slots: entries }: Checklist,
  language: Language,
  nomination: Nomination,
): Task[] =>
  entries.map((entry) => ({
    title: slots[entry.slot][language],
    href: slotEditPath(nomination.id, entry),
    hint: slotHint(entry, language, nomination),
    state: taskStates[entry.state],
    stateLabel: dossierMessages[language].states[entry.state],
  }));

/** Returns a slot's hint: why it was returned or refused, which files it has, or how to fill it. */
const slotHint = (
  { slot, files, reasons, refused, byScale }: SlotEntry,
  language: Language,
  nomination: Nomination,
): string | undefined => {
  if (reasons.length > 0) return reasons.map(dossierMessages[language].askedBack).join(" ");
  if (refused.length > 0) {
    return refused.map(({ reason }) => describeFileRefusal(reason, language).why).join(" ");
  }
  if (byScale) return getScaleMessages(language, nomination.award).task;
  if (files.length > 0) return files.map(({ name }) => name).join(", ");
  return isGeneratedSlot(slot) ? reportStatusHint(nomination, language) : undefined;
};
