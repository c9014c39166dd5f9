import { demoUsers } from "./demo-users.ts";
import { readDemoNominees } from "./nominees.ts";
import { playTayNguyen, type TayNguyenResult } from "./play-tay-nguyen.ts";
import type { ScenarioContext } from "./scenario.ts";
import { uploadScoringScale } from "./score.ts";
import { openRegistration, pledgeByMail, signPledgeAsOfficer } from "./steps/register.ts";

/** When the demo year starts, in epoch milliseconds: Monday 10 January 2022, 08:30 in Vietnam. */
export const demoYearStartMs = Date.parse("2022-01-10T01:30:00Z");

/** The target for each criterion of the cluster's scale. */
const targets = ["10", "20", "6", "100", "3", "2"];

/**
 * Simulates the demo year of the five Central Highlands provinces: registration in January, then
 * the flag season.
 */
export const playDemoYear = async (scenario: ScenarioContext): Promise<TayNguyenResult> => {
  const { baseUrl, scene } = scenario;
  await scene("2022-01-10T08:30", "the desk opens the registration for the year", () => openRegistration(baseUrl));
  await scene("2022-01-12T09:00", "the cluster says by what it scores", () => uploadScoringScale(baseUrl, 2022));
  await scene("2022-01-17T14:00", "alliances and cooperatives register and pledge", async () => {
    for (const voter of Object.values(demoUsers.voters)) await pledgeByMail(baseUrl, voter, 2022, targets);
    const cooperatives = readDemoNominees().filter(({ kind }) => kind === "cooperative");
    for (const cooperative of cooperatives) await signPledgeAsOfficer(baseUrl, cooperative, targets);
  });
  return playTayNguyen(scenario);
};
