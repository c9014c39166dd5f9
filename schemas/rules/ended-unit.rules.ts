import type { Nomination } from "../nominations/nomination.ts";
import type { LocalDate } from "../primitives.ts";
import type { Organisation } from "../registry/registry.ts";

/** The `endingReason` of a returned dossier that nobody could resubmit. It is stored, and so must not change. */
export const endedUnitReason = "Đơn vị đã ngừng hoạt động";

export const hasEndedWithUnit = ({ ending, endingReason }: Pick<Nomination, "ending" | "endingReason">): boolean =>
  ending === "lapsed" && endingReason === endedUnitReason;

/** An alliance ends only by a merger of provinces, which moves all its dossiers. */
export const hasUnitEnded = ({ kind, until }: Pick<Organisation, "kind" | "until">, today: LocalDate): boolean =>
  kind !== "provincial-alliance" && until !== undefined && until < today;

/** The time in which a mistaken last day can be cleared before it costs a returned dossier. */
export const workingDaysToClearLastDay = 3;

/** Whether a unit's returned dossiers now pass to its successor, or end. */
export const hasLostDossiers = (
  unit: Pick<Organisation, "dossiersKeptUntil" | "kind" | "until">,
  today: LocalDate,
): boolean => hasUnitEnded(unit, today) && (unit.dossiersKeptUntil ?? "") < today;
