import { playTayNguyen } from "#infra/scenarios/demo/play-tay-nguyen.ts";
import { createScenarioContext } from "#infra/scenarios/demo/scenario.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { measureFirstVisit } from "./first-visit.ts";
import { measurePagesDuringVote, measureReviewPage } from "./pages.ts";
import type { Figure } from "./support/figure.ts";
import { measureTransitions } from "./transitions.ts";

/** Measurements to take after given scenes, while the emailed links still await an answer. */
const measureAfterScene: Readonly<Record<string, (home: string) => Promise<Figure[]>>> = {
  "2022-10-03T08:30": measureReviewPage,
  "2022-10-10T08:00": measurePagesDuringVote,
};

/**
 * Plays the Tây Nguyên flag season from upload to decision and measures its state transitions,
 * duration and pages.
 */
export const measureSeason = async (): Promise<Figure[]> => {
  await using host = await startSeasonHost();
  const visit = await measureFirstVisit(host.url);
  const pages: Figure[] = [];
  let milliseconds = 0;
  const { scene } = createScenarioContext(host.url);
  const { nominations } = await playTayNguyen({
    baseUrl: host.url,
    scene: async (at, what, act) => {
      await scene(at, what, async () => {
        const begun = performance.now();
        await act();
        milliseconds += performance.now() - begun;
      });
      const measure = measureAfterScene[at];
      if (measure) pages.push(...(await measure(host.url)));
    },
  });
  await host.settled();

  return [
    ...(await measureTransitions(host, nominations)),
    {
      subject: "a flag season",
      figure: "the whole play",
      isHeadline: true,
      value: milliseconds / 1000,
      unit: "s",
    },
    ...pages,
    ...visit,
  ];
};
