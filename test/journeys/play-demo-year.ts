import type { TayNguyenResult } from "../../infra/scenarios/demo/play-tay-nguyen.ts";
import { playDemoYear } from "../../infra/scenarios/demo/play-year.ts";
import { createScenarioContext } from "../../infra/scenarios/demo/scenario.ts";
import type { SeasonHost } from "./season-host.ts";

/** Registration has closed by then, and nothing waits until the season opens. */
const idle = { from: "2022-03-01T08:00+07:00", to: "2022-09-30T08:00+07:00" };

/**
 * Plays the demo year without the daily sweeps of its idle months, which take half of its time. The
 * replays of the recorded releases run every day of the year.
 */
export function playDemoYearWithoutIdleMonths(host: SeasonHost): Promise<TayNguyenResult> {
  const { clock } = host;
  const { baseUrl, scene } = createScenarioContext(host.url);
  return playDemoYear({
    baseUrl,
    scene: async (at, what, act) => {
      if (at > idle.to && clock.now() < Date.parse(idle.from)) {
        await host.advanceTime(Date.parse(idle.from) - clock.now());
        await clock.advance(Date.parse(idle.to) - clock.now(), { isIdle: true });
      }
      await scene(at, what, act);
    },
  });
}
