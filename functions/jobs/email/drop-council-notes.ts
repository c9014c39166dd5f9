import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/** Takes the council's day out of a delayed email, if a last day that it names has passed or the meeting has moved. */
export async function dropOutdatedCouncilNotes(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  mail: Mail,
): Promise<Mail> {
  const { councilNotes, ...others } = mail;
  if (!councilNotes) return mail;

  const today = toLocalDate(clock.now());
  const areCurrent = await Promise.all(
    councilNotes.days.map(
      async ({ seasonId, meets, lastDay }) =>
        today <= lastDay && (await registry.findSeason(seasonId))?.councilMeets === meets,
    ),
  );
  return areCurrent.every(Boolean) ? mail : { ...others, ...councilNotes.bodyWithout };
}
