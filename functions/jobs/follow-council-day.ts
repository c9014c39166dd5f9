import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { findStageTurn, isTurnOverdue, selectTurnFacts } from "#functions/nominations/turn/turn.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { clearedDelayMail } from "#functions/seasons/edit/season-changes.mails.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { moveToCouncilDay } from "#schemas/rules/council-day.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { administratorSeat } from "#schemas/work/obligation.ts";
import { sendNewMails } from "./reminders/send-new-mails.ts";

type FollowDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** Moves the deadline of a council's vote after the season's day for it was entered, moved or cleared. Idempotent. */
export async function followCouncilDay(
  deps: FollowDeps,
  before: Nomination,
  sessions: readonly SessionSummary[],
): Promise<Nomination> {
  const { id, visit, state, seasonId, route, current, wait } = before;
  if (state !== "in-stage" || route[current]?.name !== "council-vote") return before;

  const season = await deps.registry.findSeason(seasonId);
  if (!season || season.councilMeets === wait?.council?.day) return before;

  const stage = await deps.nominations.findStage(id, visit);
  if (stage?.kind !== "vote" || stage.answer) return before;

  const now = deps.clock.now();
  const after = moveToCouncilDay({ ...before, due: stage.due }, season, now);
  const isLate = (one: Nomination) =>
    isTurnOverdue(findStageTurn(selectTurnFacts(one, { sessions, decisions: [] }), now));

  // The email comes first, because a repeat would not find the delay after the write.
  if (isLate(before) && !isLate(after)) await notifyAdministrators(deps, season);
  return saveEdit(deps, { before, after, events: [], stage });
}

/** Each administrator gets one email for a change, however many dossiers it clears. */
async function notifyAdministrators(deps: FollowDeps, season: Season): Promise<void> {
  const { clock, hasher, publicUrl, registry } = deps;
  const { at, personId } = season.councilDayChange ?? {};
  const [administrators, [author]] = await Promise.all([
    registry.listSeatHolders(administratorSeat, toLocalDate(clock.now())),
    registry.findPeople(personId === undefined ? [] : [personId]),
  ]);

  const id = `council-day-${hasher(`${season.id} ${season.councilMeets} ${at}`).slice(0, 16)}`;
  const mails = administrators.map(({ person: to }) => clearedDelayMail(id, { season, author, to, publicUrl }));
  await sendNewMails(deps, mails);
}
