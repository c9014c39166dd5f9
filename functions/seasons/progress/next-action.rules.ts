import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { awardsPath } from "#schemas/routes/awards-path.ts";
import { routes } from "#schemas/routes/routes.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { awaitsAnswer, countAwaitedEntries } from "#schemas/submissions/province-submission.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { progressMessages } from "./progress.messages.ts";
import { isSeasonFinished } from "./progress.rules.ts";
import { boardHref, mayOpenPapers } from "./step-links.rules.ts";
import type { NextAction, SeasonFacts, Step } from "./step.rules.ts";

export const countAwarded = ({ totals, granted }: SeasonFacts): number => (totals?.awarded ?? 0) + granted;

/** Leads to the paper that has waited longest. */
export function buildAnswerStep(facts: SeasonFacts): Step {
  const { title, hint, awaited } = progressMessages[facts.language].answer;
  const oldest = facts.papers.findLast(awaitsAnswer);
  if (!oldest) {
    const hasProposals = facts.papers.some(({ kind }) => kind === "proposal");
    return hasProposals && isSeasonFinished(facts.season, facts.counts, facts.today)
      ? { title, state: "done" }
      : { title, hint };
  }
  const href = mayOpenPapers(facts.season, facts.viewer) ? routes.submission(oldest.id) : undefined;
  return { title, href, state: "running", figure: awaited(countAwaitedEntries(facts.papers)), hint: `. ${hint}` };
}

/** Overdue work comes first, then the viewer's earliest stage, then the preparation. */
export function chooseNextAction(stageSteps: readonly Step[], facts: SeasonFacts): NextAction {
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
