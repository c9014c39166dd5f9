import { isDrawn, slots } from "../../../schemas/catalogue/slots.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { TaskList, type Task } from "../../platform/components/task-list.tsx";
import {
  askedHead,
  gapsOf,
  type Checklist,
  type EntryState,
  type Gap,
  type SlotEntry,
  slotPlace,
} from "../checklist.rules.ts";
import { answerPlace, type MissingAnswer } from "../describe/report.rules.ts";
import { dossierWords } from "../dossier.messages.ts";
import { refusalWords } from "../papers/refusals.messages.ts";
import { missingInReport } from "../report/report-papers.rules.ts";
import { reportHint } from "../report/report.messages.ts";
import { scoreWords } from "../scores/scores.messages.ts";
import { nominationWords } from "./nomination.messages.ts";
import type { NominationView } from "./standing.rules.ts";

/** What is left to do on a dossier, and the one next step. */
export const DossierTasks = (view: NominationView) => {
  const { frame, nomination, list, unpledged } = view;
  const { language } = frame;
  const words = nominationWords[language];
  const here = `/nominations/${nomination.id}`;
  const gaps = gapsOf(list).length;
  const [unanswered] = openAnswers(view);
  const isTyped = list.texts.every(({ state }) => state !== "missing");
  const open = unanswered && isTyped ? gaps + 1 : gaps;
  const next = nextPlace(list, here, unanswered, askedHead(nomination) !== undefined);
  const submit = nomination.dossierVersion > 0 ? words.answer : words.submit;
  // A unit that has not pledged does that first, at the head of the page.
  const waits = unpledged.length > 0;
  const kind = waits ? "secondary" : "primary";
  return (
    <section aria-labelledby="to-do">
      <h2 id="to-do">{words.toDo}</h2>
      <TaskList
        language={language}
        items={[
          textTask(list, here, unanswered, language),
          ...slotTasks(list, here, language, nomination),
          {
            title: submit,
            ...(gaps === 0 && { href: `${here}/submit` }),
            hint: gaps === 0 ? words.completeNext : words.gaps(open),
            state: next === undefined && !waits ? "missing" : "waiting",
            stateLabel: waits || gaps > 0 ? words.notYet : next ? words.mendFirst : words.complete,
          },
        ]}
      />
      <div class="acts">
        <ButtonLink href={next ?? `${here}/submit`} kind={kind}>
          {next === undefined ? submit : words.continue}
        </ButtonLink>
      </div>
    </section>
  );
};

/** What a guided report still asks, as long as a paper that must be there is to be made of it. */
const openAnswers = (view: NominationView): readonly MissingAnswer[] =>
  view.nomination.report &&
  gapsOf(view.list).some((gap) => gap.kind === "slot" && isDrawn(gap.slot))
    ? missingInReport(view)
    : [];

/**
 * Where to go on: what a return asks for, then the first gap; undefined when all is done. What somebody else was
 * asked to confirm comes last.
 */
const nextPlace = (
  list: Checklist,
  here: string,
  unanswered: MissingAnswer | undefined,
  asked: boolean,
): string | undefined => {
  if (list.textReasons.length > 0) return `${here}/details`;
  const toMend = list.slots.find(({ state }) => state === "fix");
  if (toMend) return `${here}/${slotPlace(toMend)}`;
  if (unanswered) return `${here}/${answerPlace(unanswered)}`;
  const gaps = gapsOf(list);
  const isAsked = (gap: Gap) => asked && gap.kind === "slot" && isDrawn(gap.slot);
  // The points stand in the report that the head confirms.
  const toScore = gaps.find((one) => one.kind === "text" || one.byScale);
  const gap = toScore ?? gaps.find((one) => !isAsked(one)) ?? gaps[0];
  return gap && `${here}/${gap.kind === "slot" ? slotPlace(gap) : "details"}`;
};

const taskStates = {
  done: "done",
  missing: "missing",
  asked: "waiting",
  refused: "fix",
  fix: "fix",
  optional: "waiting",
} as const satisfies Record<EntryState, Task["state"]>;

const textTask = (
  { texts, textReasons }: Checklist,
  here: string,
  unanswered: MissingAnswer | undefined,
  language: Language,
): Task => {
  const words = dossierWords[language];
  const missing = unanswered !== undefined || texts.some(({ state }) => state === "missing");
  const state: EntryState = textReasons.length > 0 ? "fix" : missing ? "missing" : "done";
  return {
    title: words.details,
    href: `${here}/${state === "missing" && unanswered ? answerPlace(unanswered) : "details"}`,
    hint:
      textReasons.length > 0
        ? textReasons.map(words.askedBack).join(" ")
        : unanswered
          ? words.unanswered(unanswered.label[language])
          : words.detailsHint,
    state: taskStates[state],
    stateLabel: words.states[state],
  };
};

const slotTasks = (
  { slots: entries }: Checklist,
  here: string,
  language: Language,
  nomination: Nomination,
): Task[] =>
  entries.map((entry) => ({
    title: slots[entry.slot][language],
    href: `${here}/${slotPlace(entry)}`,
    hint: hintOf(entry, language, nomination),
    state: taskStates[entry.state],
    stateLabel: dossierWords[language].states[entry.state],
  }));

/** Why a paper came back or was not taken; what is there, or how its place is filled. */
const hintOf = (
  { slot, files, reasons, refused, byScale }: SlotEntry,
  language: Language,
  nomination: Nomination,
): string | undefined => {
  if (reasons.length > 0) return reasons.map(dossierWords[language].askedBack).join(" ");
  if (refused.length > 0) {
    return refused.map(({ reason }) => refusalWords(reason, language).why).join(" ");
  }
  if (byScale) return scoreWords[language].task;
  if (files.length > 0) return files.map(({ name }) => name).join(", ");
  return isDrawn(slot) ? reportHint(nomination, language) : undefined;
};
