import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { createSubmittedNomination, type NominationOptions } from "../support/create-nomination.ts";
import type { SeasonHost } from "../support/season-host.ts";

export const giaLaiSeason = aProvincialSeason({
  id: "lien-minh-htx-gia-lai-2022",
  allianceId: "lien-minh-htx-gia-lai",
});

export const loadProvincialSeason = (host: SeasonHost) => host.invoke("LoadRegistry", { seasons: [giaLaiSeason] });

/** Nominates someone in Gia Lai's own season and appraises them, so that they wait to be sent. */
export async function createProvincialNomination(host: SeasonHost, options: NominationOptions) {
  const defaults = { season: giaLaiSeason.id, award: "MERIT_PROVINCE" } as const;
  const nomination = await createSubmittedNomination(host, { ...defaults, ...options });
  await reviewByMail(host.url, demoUsers.reviewerIn["Gia Lai"], nomination.name, {
    answer: "approve",
  });
  await host.settled();
  return nomination;
}
