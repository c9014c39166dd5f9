import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import { getStageRule } from "#schemas/catalogue/stages.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { SeatHolder } from "#schemas/registry/registry.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { addDays } from "#schemas/values/dates.ts";

type Progress = Pick<Nomination, "current" | "route">;

/**
 * Whether a dossier has passed a vote or reached the council. The council's result does not matter, because the desk
 * could otherwise avoid one by holding the dossier or cancelling the session.
 */
export function isChosen({ route, current }: Progress): boolean {
  const isAtCouncil = route[current]?.name === "council-vote";
  const passedStages = route.slice(0, current);
  return isAtCouncil || passedStages.some(({ name }) => getStageRule(name).kind === "vote");
}

/** Judging is the purpose of the appraisal, so the desk needs no second person there, even for a cluster's choice. */
export function isProtectedByVote(nomination: Progress): boolean {
  const isAtAppraisal = nomination.route[nomination.current]?.name === "appraisal";
  return isChosen(nomination) && !isAtAppraisal;
}

/**
 * Whether one person in this role may reject or withdraw a dossier. Whether they may act on it at all is not checked.
 * With `personId`, the dossier's writer counts as a reviewer.
 */
export function mayEndAlone(
  nomination: Pick<Nomination, "allianceId" | "award" | "writing"> & Progress,
  role: string,
  personId?: string,
): boolean {
  if (role === "officer") return !isChosen(nomination);
  if (isProtectedByVote(nomination)) return false;

  const isWriter = personId !== undefined && personId === nomination.writing?.personId;
  return role === "reviewer" || isWriter || !isProvincial(nomination);
}

/**
 * Returns the first day on which an officer may withdraw a chosen dossier. One reviewer can create an officer or change
 * her address, so a new one must wait. A stand-in's affiliation has no end, and does not count.
 */
export function findEstablishedDay({ person, role }: SeatHolder, events: readonly NominationEvent[]): LocalDate {
  const submitter = events.find(({ kind }) => kind === "submitted")?.actor;
  const hasSubmitted = submitter?.kind === "person" && submitter.personId === person.id;
  const seatEstablishedOn = hasSubmitted ? role.from : addDays(role.from, seatRules.coolingOffDays);

  const daysAfterTies = (person.ties ?? []).flatMap(({ until }) => (until === undefined ? [] : addDays(until, 1)));
  return daysAfterTies.reduce((latest, day) => (latest > day ? latest : day), seatEstablishedOn);
}
