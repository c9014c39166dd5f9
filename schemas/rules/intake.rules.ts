import type { LocalDate } from "../primitives.ts";
import type { Season } from "../registry/registry.ts";
import { endOfDay, toLocalDate } from "../values/dates.ts";
import { dueAfterWorkingDays } from "../values/working-days.ts";

/** The time that a province's office has to type the paper dossiers that came by the season's last day. */
export const workingDaysToTypePapers = 10;

/** Returns the last day on which a new dossier can enter a season. */
export const endOfIntake = ({ allianceId, closes }: Pick<Season, "allianceId" | "closes">): LocalDate =>
  allianceId === undefined ? closes : toLocalDate(dueAfterWorkingDays(endOfDay(closes), workingDaysToTypePapers));
