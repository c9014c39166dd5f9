import { readGuard } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SubmitCount } from "#functions/ports/nominations/nominations.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { workingDaysToClearLastDay } from "#schemas/rules/ended-unit.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { buildLastDayMail } from "./last-day.mails.ts";
import { listNominationsInProgress } from "./managed-provinces.ts";

export type LastDayDeps = Pick<Deps, "clock" | "hasher" | "nominations" | "publicUrl" | "registry">;

/** What entering, moving or clearing a unit's last day touches. */
type LastDayEffects = {
  /** Empty if the last day stays as it is. */
  readonly dossiers: readonly Nomination[];
  readonly dossiersKeptUntil: LocalDate | undefined;
  readonly seenSubmitCount?: SubmitCount | undefined;
};

export async function loadLastDayEffects(
  deps: LastDayDeps,
  existing: Organisation | undefined,
  { id, until }: Organisation,
): Promise<LastDayEffects> {
  if (until === existing?.until) return { dossiers: [], dossiersKeptUntil: existing?.dossiersKeptUntil };
  if (until === undefined) return { dossiers: await listNominationsInProgress(deps, id), dossiersKeptUntil: undefined };

  // The count is read before the list, so that the write fails on any submission that the list misses.
  const seenSubmitCount = await readGuard(() => deps.nominations.getSubmitCount(id));
  const dossiers = await listNominationsInProgress(deps, id);

  const keptUntil = toLocalDate(dueAfterWorkingDays(deps.clock.now(), workingDaysToClearLastDay));
  return { dossiers, dossiersKeptUntil: dossiers.length > 0 ? keptUntil : undefined, seenSubmitCount };
}

/** The officers know best whether the day is right, so they hear of it before a dossier is lost. */
export async function buildLastDayMails(
  { clock, hasher, publicUrl, registry }: LastDayDeps,
  unit: Organisation,
  dossiers: readonly Nomination[],
): Promise<Mail[]> {
  if (dossiers.length === 0) return [];

  const now = clock.now();
  const officers = await registry.listSeatHolders({ role: "officer", organisationId: unit.id }, toLocalDate(now));
  const occasion = hasher(JSON.stringify([unit.id, unit.until, now])).slice(0, 16);
  return officers.map(({ person }) => buildLastDayMail(person, { unit, dossiers, occasion, publicUrl }));
}
