import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { signedInBrowser } from "../browser.ts";
import { demoUsers } from "../demo-users.ts";
import type { ScenarioContext } from "../scenario.ts";
import { hasField, submitSampleDossier } from "../steps/province.ts";
import { reviewByMail } from "../steps/reviews.ts";

const Identified = z.object({ id: z.string() });
const registry = z
  .object({
    organisations: z.array(z.object({ name: z.string() })),
    people: z.array(z.object({ email: z.string() })),
    clusters: z.tuple([Identified.extend({ allianceId: z.string() })]),
    seasons: z.tuple([Identified]),
  })
  .parse(JSON.parse(readFileSync(join(import.meta.dirname, "data/registry.json"), "utf8")));

/** The file lists each unit's officer at the unit's position. The first unit leads the bloc. */
const members = registry.organisations.map(({ name }, index) => ({
  name,
  officer: registry.people[index]?.email ?? "",
}));

export const demoProvince = {
  alliance: registry.clusters[0].allianceId,
  bloc: registry.clusters[0].id,
  season: registry.seasons[0].id,
  reviewer: demoUsers.reviewerIn["Đắk Lắk"],
  leader: members[0]?.officer ?? "",
  members,
  nominees: members.slice(1, 3),
};

/** Brings two flag dossiers before the bloc, whose leader can then open a vote or record a meeting. */
export function seedBlocInProgress({ baseUrl, scene }: ScenarioContext, at: string): Promise<void> {
  const { season, bloc, reviewer, leader, nominees } = demoProvince;
  const isBeforeBloc = async (id: string) => {
    const browser = await signedInBrowser(baseUrl, leader);
    const { forms } = await browser.open(`/meetings/new?season=${season}&cluster=${bloc}`);
    return forms.some(hasField(`rank-${id}`));
  };
  return scene(at, "two dossiers reach a bloc of Đắk Lắk", async () => {
    await Promise.all(
      nominees.map(async (nominee) => {
        const id = await submitSampleDossier(baseUrl, season, "FLAG_PROVINCE", nominee);
        const approval = { answer: "approve", score: "90" } as const;
        await reviewByMail(baseUrl, reviewer, nominee.name, approval, () => isBeforeBloc(id));
      }),
    );
  });
}
