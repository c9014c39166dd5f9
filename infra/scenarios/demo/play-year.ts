import type { Host } from "#infra/local/host/host-types.ts";
import { demoUsers } from "./demo-users.ts";
import { readDemoNominees } from "./nominees.ts";
import { playTayNguyen, type TayNguyenResult } from "./play-tay-nguyen.ts";
import { createScenarioContext, type ScenarioContext, type SceneProgress } from "./scenario.ts";
import { uploadScoringScale } from "./score.ts";
import { openRegistration, pledgeByMail, signPledgeAsOfficer } from "./steps/register.ts";

/** When the demo year starts, in epoch milliseconds: Monday 10 January 2022, 08:30 in Vietnam. */
export const demoYearStartMs = Date.parse("2022-01-10T01:30:00Z");

/** Every alliance has pledged by then, and nothing waits until the season opens. */
const idle = { from: Date.parse("2022-01-18T08:00+07:00"), to: Date.parse("2022-09-30T08:00+07:00") };

/** Moves the clock over the idle months if they lie before `nextMs`. Their daily sweeps would take half of a run. */
async function skipIdleMonths(host: Pick<Host, "clock" | "settled">, nextMs: number): Promise<void> {
  const { clock } = host;
  if (nextMs < idle.to || clock.now() >= idle.to) return;
  // A step in progress would seem to take the skipped time.
  await host.settled();
  await clock.advance(Math.max(idle.from - clock.now(), 0));
  await host.settled();
  await clock.advance(idle.to - clock.now(), { isIdle: true });
}

/** Creates a scenario context that skips the idle months of 2022. */
export function createDemoContext(host: Host, progress?: SceneProgress): ScenarioContext {
  const { baseUrl, scene } = createScenarioContext(host.url, progress);
  return {
    baseUrl,
    scene: async (at, what, act) => {
      await skipIdleMonths(host, Date.parse(`${at}+07:00`));
      await scene(at, what, act);
    },
  };
}

/** The target for each criterion of the cluster's scale. */
const targets = ["10", "20", "6", "100", "3", "2"];

/** Simulates the demo year of the five Central Highlands provinces: registration in January, then the flag season. */
export async function playDemoYear(scenario: ScenarioContext): Promise<TayNguyenResult> {
  const { baseUrl, scene } = scenario;
  await scene("2022-01-10T08:30", "the desk opens the registration for the year", () => openRegistration(baseUrl));
  await scene("2022-01-12T09:00", "the cluster says by what it scores", () => uploadScoringScale(baseUrl, 2022));
  await scene("2022-01-17T14:00", "alliances and cooperatives register and pledge", async () => {
    for (const voter of Object.values(demoUsers.voters)) await pledgeByMail(baseUrl, voter, 2022, targets);
    const cooperatives = readDemoNominees().filter(({ kind }) => kind === "cooperative");
    for (const cooperative of cooperatives) await signPledgeAsOfficer(baseUrl, cooperative, targets);
  });
  return playTayNguyen(scenario);
}
