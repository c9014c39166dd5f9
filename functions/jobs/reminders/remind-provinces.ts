import type { Deps } from "#functions/ports/deps.ts";
import { buildSeasonPicture } from "#functions/reports/season/season.rules.ts";
import {
  describeSilentProvinces,
  isTimeToRemind,
  listNamesToCall,
  type SilentProvince,
} from "#functions/reports/season/silent-provinces.rules.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { isWorkingHour } from "#schemas/values/working-days.ts";
import type { SweepSteps } from "../sweep-steps.ts";
import { provinceReminderMail } from "./province-reminder.mails.ts";
import { sendNewMails } from "./send-new-mails.ts";

type ProvinceDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "publicUrl" | "registry" | "reportSums">;

/** Reminds the reviewers of the provinces that the desk would have to call, once for a national season's last day. */
export async function remindProvinces(deps: ProvinceDeps, { attemptEach }: SweepSteps): Promise<void> {
  const now = deps.clock.now();
  if (!isWorkingHour(now)) return;

  const ending = (await deps.registry.listSeasons()).filter((season) => isTimeToRemind(season, now));
  await attemptEach("Remind provinces", ending, (season) => remindOfSeason(deps, season));
}

async function remindOfSeason(deps: ProvinceDeps, season: Season): Promise<number> {
  const { clock, hasher, publicUrl } = deps;
  const today = toLocalDate(clock.now());
  const mails = (await loadProvincesToCall(deps, season)).flatMap(({ province, reviewers }) => {
    const id = `no-dossier-${hasher(`${season.id} ${season.closes} ${province}`).slice(0, 16)}`;
    return reviewers.map((to) => provinceReminderMail(id, to, { season, province, today, publicUrl }));
  });
  return sendNewMails(deps, mails);
}

async function loadProvincesToCall(
  { clock, registry, reportSums }: ProvinceDeps,
  season: Season,
): Promise<SilentProvince[]> {
  const today = toLocalDate(clock.now());
  const [alliances, reviewers, sums] = await Promise.all([
    registry.listAlliances(),
    registry.listHoldersByRole("reviewer", today),
    reportSums.listNominationSums(season.id),
  ]);

  const { places } = buildSeasonPicture({ seasons: [season], alliances, sums, counts: [], today });
  return describeSilentProvinces(listNamesToCall(places), { alliances, reviewers, drafts: [], today });
}
