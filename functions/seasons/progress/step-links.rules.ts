import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { progressMessages } from "./progress.messages.ts";
import { awaitsViewer, type Stop } from "./progress.rules.ts";
import type { SeasonFacts, StepButton } from "./step.rules.ts";

export const mayOpenPapers = (season: Season, viewer: Viewer | undefined): boolean =>
  season.allianceId !== undefined || findDeskSeat(viewer) !== undefined;

export const toSignPath = ({ season }: SeasonFacts): string => `${routes.toSign()}?season=${season.id}`;

export const decisionsPath = ({ season }: SeasonFacts): string => `${routes.decisions()}?season=${season.id}`;

const dispatchPath = ({ season }: SeasonFacts): string =>
  `${routes.submissions()}?alliance=${season.allianceId ?? nationalAllianceId}&season=${season.id}`;

/** The board, narrowed to the season. Only the desk may open it, and it lists no province's own season. */
export const boardHref = ({ season, viewer }: SeasonFacts, filter = ""): string | undefined =>
  season.allianceId === undefined && findDeskSeat(viewer) ? `${routes.desk()}?season=${season.id}${filter}` : undefined;

export function findStageHref(stage: Stop, facts: SeasonFacts): string | undefined {
  const { season, viewer } = facts;
  if (stage === "dispatch" && mayOpenPapers(season, viewer)) return dispatchPath(facts);
  if (season.allianceId !== undefined) {
    if (stage === "cluster-vote") return blocsPath(season);
    return stage === "revision" ? undefined : `${seasonPath(season)}#dossiers`;
  }
  const own = stage === "decision" && findViewerSeat(viewer, ["chairman"]) ? toSignPath(facts) : undefined;
  return boardHref(facts, `&stage=${stage === "revision" ? "returned" : stage}`) ?? own;
}

export function findStageButton(stage: Stop, facts: SeasonFacts): StepButton | undefined {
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
