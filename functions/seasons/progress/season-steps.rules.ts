import { getSubmissionKind } from "#functions/nominations/province-submission/province-submission.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import type { HeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import { isAwardCode } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { awardsPath } from "#schemas/routes/awards-path.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { isCountBlocked, sumCounts } from "#schemas/rules/open-counts.rules.ts";
import {
  awaitsAnswer,
  countAwaitedEntries,
  type ProvinceSubmission,
} from "#schemas/submissions/province-submission.ts";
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
  /** Its signed submissions and giấy khen decisions, latest first. */
  readonly papers: readonly ProvinceSubmission[];
  /** The awards that were granted by those papers, or in answer to them. */
  readonly granted: number;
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
  /** Its national awards that are not revoked, and those granted on paper. */
  readonly awarded: number;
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
    awarded: countAwarded(facts),
    next: chooseNextAction([...review, ...closing], facts),
    groups: [
      { title: groups.preparation, steps: preparation },
      { title: groups.review, steps: [buildIntakeStep(facts), ...review] },
      {
        title: season.allianceId === undefined ? groups.issuing : groups.proposing,
        steps: [...closing, ...listLastSteps(facts)],
      },
    ].filter(({ steps }) => steps.length > 0),
  };
}

const countAwarded = ({ totals, granted }: SeasonFacts): number => (totals?.awarded ?? 0) + granted;

export const mayOpenPapers = ({
  season,
  viewer,
}: {
  readonly season: Season;
  readonly viewer: Viewer | undefined;
}): boolean => season.allianceId !== undefined || findDeskSeat(viewer) !== undefined;

const toSignPath = ({ season }: SeasonFacts): string => `${routes.toSign()}?season=${season.id}`;

const decisionsPath = ({ season }: SeasonFacts): string => `${routes.decisions()}?season=${season.id}`;

const dispatchPath = ({ season }: SeasonFacts): string =>
  `${routes.submissions()}?alliance=${season.allianceId ?? nationalAllianceId}&season=${season.id}`;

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
  const judged = judgeStage(stage, facts);
  // Giấy khen by list needs no dossier, so such a season has begun without one.
  const state = judged === "later" && facts.papers.length > 0 ? "clear" : judged;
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

function describeDecided(facts: SeasonFacts): Partial<Step> | undefined {
  const { totals, viewer, language } = facts;
  if (!totals || totals.awarded === 0) return undefined;
  const { decided } = progressMessages[language];
  return {
    href: findDeskSeat(viewer) && decisionsPath(facts),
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
  const button = { text: messages.buttons.sign, href: toSignPath(facts) };
  const next = { kind: "own", title: messages.amending, button } as const;
  return { title, href: button.href, state: "yours", hint: `${messages.amending}.`, next };
}

function findStageHref(stage: Stop, facts: SeasonFacts): string | undefined {
  const { season, viewer } = facts;
  if (stage === "dispatch" && mayOpenPapers(facts)) return dispatchPath(facts);
  if (season.allianceId !== undefined) {
    if (stage === "cluster-vote") return blocsPath(season);
    return stage === "revision" ? undefined : `${seasonPath(season)}#dossiers`;
  }
  const own = stage === "decision" && findViewerSeat(viewer, ["chairman"]) ? toSignPath(facts) : undefined;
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
      return { text: buttons.review, href: routes.openTask(), fields: { task: "review", season: season.id, stage } };
    case "cluster-vote":
      return {
        text: buttons.open,
        href: findStageHref(stage, facts) ?? `${routes.newSession()}?season=${season.id}&body=cluster`,
      };
    case "council-vote":
      return { text: buttons.vote, href: `${routes.newSession()}?season=${season.id}&body=council` };
    case "decision":
      return counts.some((count) => count.seat?.role === "chairman" && awaitsViewer(count, viewer))
        ? { text: buttons.sign, href: toSignPath(facts) }
        : { text: buttons.decide, href: decisionsPath(facts) };
    case "dispatch":
      return { text: buttons.dispatch, href: dispatchPath(facts) };
  }
}

/** These end outside the system, so none is ever marked done. */
function listLastSteps(facts: SeasonFacts): Step[] {
  const { season, viewer, today, totals, language } = facts;
  const { print, report } = progressMessages[language];
  const kinds = season.awards.filter(isAwardCode).map(getSubmissionKind);
  const answering = kinds.includes("proposal") ? [buildAnswerStep(facts)] : [];
  if (season.allianceId !== undefined)
    return [...answering, ...listYearEndLinks(season.allianceId, [season], language)];
  const mayPrint = totals?.awarded && findDeskSeat(viewer);
  return [
    ...answering,
    ...(kinds.includes(undefined) ? [{ ...print, href: mayPrint ? `${decisionsPath(facts)}#signed` : undefined }] : []),
    { title: report.title(season.year), hint: report.hint, href: findReportPath(season.year, today) },
  ];
}

/** A year has no report before it begins. */
export const findReportPath = (year: number, today: LocalDate): string | undefined =>
  year <= yearOf(today) ? `${routes.resultsReport()}?year=${year}` : undefined;

/** Leads to the paper that has waited longest. */
function buildAnswerStep(facts: SeasonFacts): Step {
  const { title, hint, awaited } = progressMessages[facts.language].answer;
  const oldest = facts.papers.findLast(awaitsAnswer);
  if (!oldest) return { title, hint };
  const href = mayOpenPapers(facts) ? routes.submission(oldest.id) : undefined;
  return { title, href, state: "running", figure: awaited(countAwaitedEntries(facts.papers)), hint: `. ${hint}` };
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
  const { season, counts, today, hasDossiers, papers, granted, language } = facts;
  const { next, buttons } = progressMessages[language];
  const running = stageSteps.find(({ state }) => state === "running");
  if (running) {
    const button = running.href === undefined ? undefined : { text: buttons.open, href: running.href };
    return { kind: "waiting", title: next.waitsFor(running.title), button };
  }
  const { figure, href } = buildAnswerStep(facts);
  if (figure !== undefined)
    return { kind: "waiting", title: figure, button: href === undefined ? undefined : { text: buttons.answer, href } };
  const awarded = countAwarded(facts);
  if (awarded > 0) {
    // The register lists what was granted on paper only under its province.
    const province = season.allianceId ?? (awarded === granted ? nationalAllianceId : undefined);
    const path = awardsPath({ year: season.year, ...(province !== undefined && { province }) });
    const title = (granted > 0 ? next.granted : next.awarded)(awarded);
    return { kind: "result", title, button: { text: buttons.register, href: path } };
  }
  if (today < season.opens) return { kind: "waiting", title: next.opens(formatShortDate(season.opens)) };
  if (!isSeasonFinished(season, counts, today))
    return { kind: "waiting", title: next.closes(formatShortDate(season.closes)) };
  return { kind: "result", title: hasDossiers || papers.length > 0 ? next.noneOpen : next.noDossiers };
}
