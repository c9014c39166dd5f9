import { aboutNomination, currentStageName } from "#functions/nominations/dossier/dossier-work.rules.ts";
import { isKeptBack } from "#functions/nominations/stages/waiting.rules.ts";
import { findStageTurn } from "#functions/nominations/turn/turn.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { endsBeforeCouncil } from "#schemas/rules/council-day.rules.ts";
import { findCouncilOutlook, findMeetingDay } from "#schemas/rules/in-time.rules.ts";
import type { CouncilOutlook } from "#schemas/values/council-outlook.ts";
import { endOfDay, toLocalDate } from "#schemas/values/dates.ts";
import { workingDayStart } from "#schemas/values/working-days.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import type { Obligation } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { awaitIntake, linkTo } from "../open/opening-work.rules.ts";
import { listOpenableBodies, nextSessionPath } from "../session-body.rules.ts";

type SecondVoteTask = Obligation<"secondClusterSession" | "secondCouncilSession">;

/** A dossier that a running vote does not list, although nothing keeps it from a vote. */
type LeftOutDossier = DossierRecord & { readonly season: Season; readonly leftOutOf: SessionSummary };

/**
 * Asks for a second vote on a dossier that would otherwise miss the council's meeting. This is not the stage's own
 * work, which stays paused, so nobody is late for it and no deadline moves.
 */
export function secondVoteWork(dossier: DossierRecord, now: Instant): SecondVoteTask[] {
  const leftOut = findLeftOut(dossier, now);
  if (!leftOut) return [];
  return leftOut.leftOutOf.body === "council" ? askDesk(leftOut, now) : askLeader(leftOut, now);
}

export function findLeftOut(dossier: DossierRecord, now: Instant): LeftOutDossier | undefined {
  const { nomination, season } = dossier;
  if (!season || currentStageName(dossier) === undefined || nomination.wait?.voteObstacle) return undefined;

  const turn = findStageTurn(dossier, now);
  const leftOutOf = turn?.waitsFor === "next-vote" ? turn.leftOutOf : undefined;
  return leftOutOf && !isKeptBack(leftOutOf, nomination) ? { ...dossier, season, leftOutOf } : undefined;
}

function askDesk(dossier: LeftOutDossier, now: Instant): SecondVoteTask[] {
  const { nomination, season, leftOutOf } = dossier;
  const day = findMeetingDay(season, leftOutOf, now);
  if (day === undefined) return [];

  const { published } = nomination;
  if (published && !endsBeforeCouncil(toLocalDate(published.until), day)) return [];

  const days = { lastDay: day, remindAt: workingDayStart(endOfDay(day), -1) };
  return [{ ...aboutSecondVote(dossier, days), kind: "secondCouncilSession" }];
}

function askLeader(dossier: LeftOutDossier, now: Instant): SecondVoteTask[] {
  const { nomination, season, leftOutOf, vote } = dossier;
  const council = findCouncilOutlook({ nomination, season, turn: { leftOutOf } }, now);
  const cluster = vote?.hasFreeFlag ? vote.cluster : undefined;
  if (!cluster || council?.state !== "at-risk") return [];

  const task: SecondVoteTask = {
    ...aboutSecondVote(dossier, council),
    kind: "secondClusterSession",
    council,
    mayAct: (viewer: Viewer) => listOpenableBodies(viewer, [cluster]).length > 0,
  };
  return [awaitIntake(task, season, now)];
}

function aboutSecondVote(
  { nomination, season, leftOutOf }: LeftOutDossier,
  { lastDay, remindAt }: Pick<CouncilOutlook, "lastDay" | "remindAt">,
) {
  const { holder, since } = nomination;
  const listedAt = leftOutOf.calledAt ?? leftOutOf.opensAt;
  const askedAt = since > listedAt ? since : listedAt;
  return {
    ...aboutNomination(nomination),
    ...linkTo(nextSessionPath(leftOutOf), season.name),
    responsible: holder ? [holder] : [],
    deadline: { due: endOfDay(lastDay), askedAt, reminders: remindAt > askedAt ? [remindAt] : [] },
  };
}
