import { findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import type { HeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { awardsPath } from "#schemas/routes/awards-path.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isCountBlocked, sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { listYearEndLinks } from "../year-end.rules.ts";
import { progressMessages } from "./progress.messages.ts";
import {
  awaitsViewer,
  isSeasonFinished,
  judgeStage,
  listSeasonStages,
  type SeasonProgress,
  type Stop,
} from "./progress.rules.ts";
import type { NextAction, Step, StepButton } from "./step.rules.ts";

export type SeasonFacts = SeasonProgress & {
  readonly language: Language;
  readonly preparation: readonly Step[];
  /** The rest is known only of a national season. Its totals omit State awards. */
  readonly totals?: Readonly<Record<"awarded" | "notAwarded", number>>;
  /** An amending decision of the season that is not yet published. */
  readonly amendment?: Pick<Decision, "id" | "state"> | undefined;
  /** Set while the public may still object, so that the council's vote cannot be opened. */
  readonly publishedUntil?: LocalDate | undefined;
  /** Set if a reminder would reach somebody who holds one of the season's late dossiers. */
  readonly reminder?: StepButton | undefined;
};

export type SeasonSteps = {
  readonly next: NextAction;
  readonly groups: readonly { readonly title: string; readonly steps: readonly Step[] }[];
};

const closingStages: readonly Stop[] = ["council-vote", "decision", "dispatch"];

export function buildSeasonSteps(facts: SeasonFacts): SeasonSteps {
  const { season, counts, preparation, language } = facts;
  const { groups } = progressMessages[language];
  const stages = listSeasonStages(season, counts);
  const review = stages.filter((stage) => !closingStages.includes(stage)).map((stage) => buildStageStep(stage, facts));
  const closing = stages.filter((stage) => closingStages.includes(stage)).map((stage) => buildStageStep(stage, facts));
  return {
    next: chooseNextAction([...review, ...closing], facts),
    groups: [
      { title: groups.preparation, steps: preparation },
      { title: groups.review, steps: [buildIntakeStep(facts), ...review] },
      {
        title: season.allianceId === undefined ? groups.issuing : groups.proposing,
        steps: [...closing, ...listLastSteps(stages, facts)],
      },
    ].filter(({ steps }) => steps.length > 0),
  };
}

export const titleStage = (stage: Stop, isProvincial: boolean, language: Language): string => {
  const messages = progressMessages[language];
  if (stage === "revision") return messages.revision;
  return isProvincial && stage === "cluster-vote" ? messages.blocVote.title : getStageRule(stage).title[language];
};

/** The board, narrowed to the season. Only the desk may open it, and it lists no province's own season. */
const boardHref = ({ season, viewer }: SeasonFacts, filter = ""): string | undefined =>
  season.allianceId === undefined && findDeskSeat(viewer) ? `${routes.desk()}?season=${season.id}${filter}` : undefined;

function buildIntakeStep(facts: SeasonFacts): Step {
  const { season, today, counts, hasDossiers, language } = facts;
  const { title, between } = progressMessages[language].intake;
  const ended = hasDossiers ? "done" : undefined;
  return {
    title,
    href: counts.length > 0 ? boardHref(facts) : undefined,
    state: today < season.opens ? "later" : today <= season.closes ? "running" : ended,
    hint: between(formatShortDate(season.opens), formatShortDate(season.closes)),
  };
}

function buildStageStep(stage: Stop, facts: SeasonFacts): Step {
  const { season, counts, viewer, language, amendment } = facts;
  const messages = progressMessages[language];
  const isProvincial = season.allianceId !== undefined;
  const title = titleStage(stage, isProvincial, language);
  const how = isProvincial && stage === "cluster-vote" ? messages.blocVote.how : messages.how[stage];
  const state = judgeStage(stage, facts);
  const here = counts.filter(({ awaited }) => awaited === stage);
  if (here.length === 0) {
    if (stage === "decision" && amendment) return buildAmendmentStep(title, amendment, facts);
    const hint = state === "done" ? undefined : how.charAt(0).toLocaleUpperCase(language) + how.slice(1);
    return { title, state, hint, ...(stage === "decision" && describeDecided(facts)) };
  }
  const late = sumCounts(here.filter(({ isLate }) => isLate));
  const own = here.filter((count) => awaitsViewer(count, viewer));
  const step: Step = {
    title,
    state,
    href: findStageHref(stage, facts),
    figure: messages.dossiers(sumCounts(here)),
    hint: describeWaiting(here, language) + (here.every(isVoting) ? "." : `: ${how}`),
    runs: [
      ["late", late],
      ["open", sumCounts(here) - late],
    ],
    next:
      own.length === 0
        ? undefined
        : {
            kind: own.some(({ isLate }) => isLate) ? "late" : "own",
            title: `${title}: ${messages.dossiers(sumCounts(own))}${describeWaiting(own, language)}`,
            button: findStageButton(stage, facts),
          },
  };
  if (stage !== "council-vote" || facts.publishedUntil === undefined) return step;
  const wait = messages.published(formatShortDate(facts.publishedUntil));
  return { ...step, state: "running", hint: `, ${wait}.`, next: undefined };
}

const isVoting = ({ seat, awaited }: HeldCount): boolean => !seat && awaited !== "revision";

function describeWaiting(counts: readonly HeldCount[], language: Language): string {
  const { waiting } = progressMessages[language];
  const count = (test: (one: HeldCount) => boolean, format: (count: number) => string) =>
    counts.some(test) ? [format(sumCounts(counts.filter(test)))] : [];
  const [due] = counts.flatMap((one) => (one.isLate || isVoting(one) ? [] : (one.due ?? []))).toSorted();
  return [
    "",
    ...count(({ isLate }) => isLate, waiting.late),
    ...count(isCountBlocked, waiting.held),
    ...count(isVoting, waiting.voting),
    ...(due === undefined ? [] : [waiting.due(formatShortDate(due))]),
  ].join(", ");
}

function describeDecided({ totals, season, viewer, language }: SeasonFacts): Partial<Step> | undefined {
  if (!totals || totals.awarded === 0) return undefined;
  const { decided } = progressMessages[language];
  return {
    href: findDeskSeat(viewer) && `${routes.decisions()}?season=${season.id}`,
    figure: decided.awarded(totals.awarded),
    hint: decided.others(totals.notAwarded),
    runs: [
      ["awarded", totals.awarded],
      ["not-awarded", totals.notAwarded],
    ],
  };
}

function buildAmendmentStep(title: string, amendment: Pick<Decision, "id" | "state">, facts: SeasonFacts): Step {
  const { viewer, language } = facts;
  const messages = progressMessages[language];
  const href = findDeskSeat(viewer) && routes.decision(amendment.id);
  if (amendment.state !== "waiting" || !findViewerSeat(viewer, ["chairman"]))
    return { title, href, state: "running", hint: `${messages.amending}.` };
  const button = { text: messages.buttons.sign, href: routes.toSign() };
  const next = { kind: "own", title: messages.amending, button } as const;
  return { title, href: button.href, state: "yours", hint: `${messages.amending}.`, next };
}

function findStageHref(stage: Stop, facts: SeasonFacts): string | undefined {
  const { season, viewer } = facts;
  if (stage === "dispatch" && (season.allianceId !== undefined || findDeskSeat(viewer))) return routes.submissions();
  if (season.allianceId !== undefined) {
    if (stage === "cluster-vote") return blocsPath(season);
    return stage === "revision" ? undefined : routes.nominations();
  }
  const own = stage === "decision" && findViewerSeat(viewer, ["chairman"]) ? routes.toSign() : undefined;
  return boardHref(facts, `&stage=${stage === "revision" ? "returned" : stage}`) ?? own;
}

function findStageButton(stage: Stop, facts: SeasonFacts): StepButton | undefined {
  const { season, viewer, counts, language } = facts;
  const { buttons } = progressMessages[language];
  switch (stage) {
    case "revision":
      return undefined;
    case "province-review":
    case "appraisal":
      return { text: buttons.review, href: routes.openTask(), fields: { task: "review" } };
    case "cluster-vote":
      return { text: buttons.open, href: findStageHref(stage, facts) ?? routes.sessions() };
    case "council-vote":
      return { text: buttons.vote, href: `${routes.newSession()}?season=${season.id}&body=council` };
    case "decision":
      return counts.some((count) => count.seat?.role === "chairman" && awaitsViewer(count, viewer))
        ? { text: buttons.sign, href: routes.toSign() }
        : { text: buttons.decide, href: `${routes.decisions()}?season=${season.id}` };
    case "dispatch":
      return { text: buttons.dispatch, href: routes.submissions() };
  }
}

/** These end outside the system, so none is ever marked done. */
function listLastSteps(stages: readonly Stop[], { season, viewer, hasDossiers, language }: SeasonFacts): Step[] {
  const { answer, report } = progressMessages[language];
  const isProvincial = season.allianceId !== undefined;
  const maySubmit = hasDossiers && (isProvincial || findDeskSeat(viewer) !== undefined);
  return [
    ...(stages.includes("dispatch") ? [{ ...answer, href: maySubmit ? routes.submissions() : undefined }] : []),
    ...(season.allianceId === undefined
      ? [{ ...report, href: routes.resultsReport() }]
      : listYearEndLinks(season.allianceId, [season], language)),
  ];
}

/** Overdue work comes first, then the viewer's earliest stage, then the preparation. */
function chooseNextAction(stageSteps: readonly Step[], facts: SeasonFacts): NextAction {
  const { counts, preparation, reminder, language } = facts;
  const { next, buttons } = progressMessages[language];
  const own = [...stageSteps, ...preparation].flatMap((step) => step.next ?? []);
  const ownLate = own.find(({ kind }) => kind === "late");
  const late = sumCounts(counts.filter(({ isLate }) => isLate));
  if (ownLate) return ownLate;
  if (late > 0) {
    const href = boardHref(facts, "&overdue=yes") ?? stageSteps.find(({ state }) => state === "late")?.href;
    const button = reminder ?? (href === undefined ? undefined : { text: buttons.late, href });
    // Somebody who cannot help with the delay sees their own work instead.
    if (button || own.length === 0) return { kind: "late", title: next.late(late), button };
  }
  return own[0] ?? describeWait(stageSteps, facts);
}

function describeWait(stageSteps: readonly Step[], facts: SeasonFacts): NextAction {
  const { season, counts, today, hasDossiers, totals, viewer, language } = facts;
  const { next, buttons } = progressMessages[language];
  const running = stageSteps.find(({ state }) => state === "running");
  if (running) {
    const button = running.href === undefined ? undefined : { text: buttons.open, href: running.href };
    return { kind: "waiting", title: next.waitsFor(running.title), button };
  }
  if (today < season.opens) return { kind: "waiting", title: next.opens(formatShortDate(season.opens)) };
  if (!isSeasonFinished(season, counts, today))
    return { kind: "waiting", title: next.closes(formatShortDate(season.closes)) };
  if (!hasDossiers) return { kind: "result", title: next.noDossiers };
  if (totals && totals.awarded > 0) {
    const button = { text: buttons.register, href: awardsPath({ year: season.year }) };
    return { kind: "result", title: next.awarded(totals.awarded), button };
  }
  const mayAnswer = listSeasonStages(season).includes("dispatch") && (!totals || findDeskSeat(viewer) !== undefined);
  const button = mayAnswer ? { text: buttons.answer, href: routes.submissions() } : undefined;
  return { kind: "result", title: next.noneOpen, button };
}
