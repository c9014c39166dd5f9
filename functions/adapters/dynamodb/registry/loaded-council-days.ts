import * as z from "zod";
import { InvalidInput, StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import { Season } from "#schemas/registry/registry.ts";
import { isAllowedCouncilDay, withCouncilDay } from "#schemas/rules/council-day.rules.ts";
import { keys } from "../keys.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import type { WorkTable } from "../work-table.ts";
import { emptyRegistryFile } from "./edited-rows.ts";
import { buildRegistryWrites } from "./registry-writes.ts";

const SeasonRow = Season.extend({ keptHere: z.boolean().optional() });

/**
 * Gives a data file's seasons the council's day that is stored. A file without the field thus keeps the day, and
 * `saveLoadedCouncilDays` can write another day together with its log event.
 */
export async function keepCouncilDays(table: WorkTable, seasons: readonly Season[]): Promise<Season[]> {
  const storedById = await loadUneditedSeasons(table, seasons);
  return seasons.map((season) => {
    const stored = storedById.get(season.id);
    if (!stored) return season;

    const { councilMeets, councilDayChange } = stored;
    const { councilMeets: day = councilMeets, ...others } = season;
    if (day !== undefined && !isAllowedCouncilDay(day, season))
      throw new InvalidInput(
        `The council of season "${season.id}" meets on ${day}, which does not fit the days in the registry file: give "councilMeets" too`,
      );

    return { ...others, ...(councilMeets && { councilMeets }), ...(councilDayChange && { councilDayChange }) };
  });
}

export async function saveLoadedCouncilDays(table: WorkTable, seasons: readonly Season[], at: Instant): Promise<void> {
  const dated = seasons.filter(({ councilMeets }) => councilMeets !== undefined);
  const storedById = await loadUneditedSeasons(table, dated);
  for (const { id, councilMeets: day } of dated) {
    const stored = storedById.get(id);
    if (stored && day !== undefined && day !== stored.councilMeets)
      await writeWithSeatLog(table, () => buildChange(table, id, day, at));
  }
}

async function buildChange(table: WorkTable, id: string, day: LocalDate, at: Instant) {
  const before = await table.get(SeasonRow, keys.season(id));
  if (!before || before.keptHere) throw new StaleWrite(`Season ${id} was edited while a registry file was loaded`);

  const facts = {
    name: before.name,
    season: id,
    councilMeetsBefore: before.councilMeets ?? "",
    councilMeetsAfter: day,
  };
  return {
    event: { kind: "corrected", at, actor: { kind: "system" }, facts } as const,
    writes: buildRegistryWrites({ ...emptyRegistryFile, seasons: [withCouncilDay(before, day, { at })] }),
  };
}

/** A data file does not overwrite a season that was edited in the web UI. */
async function loadUneditedSeasons(table: WorkTable, seasons: readonly Season[]): Promise<Map<string, Season>> {
  const ids = new Set(seasons.map(({ id }) => id));
  const stored = await table.getMany(SeasonRow, [...ids].map(keys.season));
  return new Map(stored.filter(({ keptHere }) => !keptHere).map((season) => [season.id, season]));
}
