import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import { findOverseerSeat, type UnitScope } from "#functions/who-may-act/earlier-awards/confirmer.rules.ts";
import { earlierAwardWork } from "#functions/who-may-act/earlier-awards/earlier-award-work.rules.ts";
import { escalateEntry } from "#functions/who-may-act/earlier-awards/escalate-entry.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Person, PersonRole, Seat } from "#schemas/registry/registry.ts";
import type { Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { prepareCorrection, spreadCorrectedNumber } from "./correction/confirm-correction.ts";
import { findEntrySeat, summariseEntry } from "./earlier-award.rules.ts";
import { earlierAwardMail } from "./earlier-awards.mails.ts";
import { findRecordedDuplicate, loadUnitScopes, markIfInRegistryFile } from "./load-entries.ts";
import { findNextInLine } from "./paper-lines.ts";
import { markVoidedGrant } from "./void-grant.ts";

export type RecordDeps = Pick<
  Deps,
  "clock" | "earlierAwards" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry" | "stalls" | "submissions"
>;

export const confirmation = { action: "confirm", state: "confirmed", recordedAs: "answered" } as const;

export const moves = [
  { action: "send", state: "waiting", recordedAs: "sent" },
  confirmation,
  { action: "refuse", state: "refused", recordedAs: "answered" },
  { action: "withdraw", state: "withdrawn", recordedAs: "withdrawn" },
] as const;
export type Move = (typeof moves)[number];

/** An entry, and the person who acts on it in one of her seats. */
export type HandledEntry = {
  readonly entry: EarlierAward;
  readonly scope: UnitScope;
  readonly viewer: Judge;
  readonly seat: PersonRole;
};

/** Saves an entry's next state with all that follows from it. The caller has checked that the move is allowed. */
export async function recordMove(
  deps: RecordDeps,
  { entry, scope, viewer, seat }: HandledEntry,
  { action, state, recordedAs }: Move,
  explanation?: { readonly reason: string },
): Promise<void> {
  const act = { by: viewer.person, at: deps.clock.now(), ...explanation };
  const mark = action === "confirm" && (await markIfInRegistryFile(deps, entry));
  const moved = { ...entry, ...mark, state, [recordedAs]: act };
  const actor = actorFromSeat(findOverseerSeat(viewer, scope, entry) ?? seat);
  const correction = await prepareCorrection(deps, moved, actor);
  const next = { ...(correction?.entry ?? moved), state };

  const recipients = await (action === "send" ? listConfirmers(deps, scope, next) : listAuthors(deps, scope, next));
  const mails = recipients
    .filter(({ id }) => id !== viewer.person.id)
    .map((to) => earlierAwardMail(next, scope.unit, to, deps.publicUrl));
  const nextInLine = correction?.nextInLine ?? (await findNextInLine(deps, entry));

  await deps.earlierAwards.save(next, {
    actor,
    correction: correction?.effects,
    facts: { name: summariseEntry(next, scope.unit), organisation: entry.organisationId, ...explanation },
    mails,
    nextInLine,
    precondition: async () => {
      if (action === "confirm" && (await isDuplicate(deps, entry)))
        throw new StaleWrite(`The award of entry ${entry.id} was just recorded`);
    },
  });

  await escalateEntry(deps, scope, next);
  if (nextInLine) await escalateNextInLine(deps, nextInLine);
  await markVoidedGrant(deps, next);
  await spreadCorrectedNumber(deps, next);
  await deps.mailer.send(...mails, ...(correction?.effects.dossier?.mails ?? []));
  if ([entry.state, state].includes("confirmed")) await refreshUnitConcerns(deps, [entry.organisationId]);
}

/** A paper's last waiting line is often the reviewer's own, which only the desk may confirm. */
async function escalateNextInLine(deps: RecordDeps, entry: EarlierAward): Promise<void> {
  const scope = (await loadUnitScopes(deps, [entry])).get(entry.organisationId);
  if (scope) await escalateEntry(deps, scope, entry);
}

export async function isDuplicate(deps: RecordDeps, entry: EarlierAward): Promise<boolean> {
  return (await findRecordedDuplicate(deps, entry)) !== undefined;
}

async function listConfirmers(deps: RecordDeps, scope: UnitScope, entry: EarlierAward): Promise<Person[]> {
  const [work] = earlierAwardWork({ ...scope, entry }, deps.clock.now());
  return work ? (await loadAsked(deps, work)).responsible.map(({ person }) => person) : [];
}

/** Loads the people who entered and sent an entry. If they have left, their successors hear that it is lost. */
async function listAuthors(deps: RecordDeps, scope: UnitScope, entry: EarlierAward): Promise<Person[]> {
  const { entered, sent = entered, source, corrects, listed } = entry;
  const mayOpen = (viewer: Viewer) => findEntrySeat(viewer, scope) !== undefined;
  const authors = await loadPeopleWho(deps, [entered.by.id, sent.by.id], mayOpen);
  if (authors.length > 0 || !isVoided(entry)) return authors;
  // The office records a grantor's answer, its corrections and its old register. A unit declares its own awards.
  const seat: Seat =
    (source ?? corrects ?? listed) && scope.allianceId !== undefined
      ? { role: "reviewer", organisationId: scope.allianceId }
      : { role: "officer", organisationId: scope.unit.id };
  return (await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now()))).map(({ person }) => person);
}
