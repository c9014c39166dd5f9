import { pollUntil } from "#infra/scenarios/demo/browser.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { openLargeVote, sessionId } from "#test/journeys/votes/large-vote.ts";
import type { Figure } from "./support/figure.ts";
import { median, percentile } from "./support/percentile.ts";

const subject = "ballots over HTTP";
const voters = 30;
const nominees = 60;

/** Measures 30 voters casting ballots on 60 nominees concurrently, each through an emailed link. */
export const measureBallotsOverHttp = async (): Promise<Figure[]> => {
  await using host = await startSeasonHost();
  const ballots = await openLargeVote(host, { voters, nominees });
  // Opens every ballot page first, so that the casts hit warm functions.
  const pages: number[] = [];
  for (const { url } of ballots) pages.push(await timedFetch(url));

  const begun = performance.now();
  const casts = await Promise.all(ballots.map(({ url, form }) => timedFetch(url, { method: "POST", body: form })));
  const cast = performance.now() - begun;
  await pollUntil("the count", async () => {
    const head = (await host.items("work")).find(({ PK, SK }) => PK === `SESSION#${sessionId}` && SK === "SESSION");
    return head?.["state"] !== "open" ? true : undefined;
  });
  const tallyMs = performance.now() - begun - cast;
  const figure = (name: string, value: number, unit: Figure["unit"]): Figure => ({
    subject,
    figure: name,
    isHeadline: true,
    value,
    unit,
  });
  return [
    figure("the page of 60 nominees, p50", median(pages), "ms"),
    figure("a cast, 30 at once, p50", median(casts), "ms"),
    figure("a cast, 30 at once, p95", percentile(casts, 0.95), "ms"),
    figure("all 30 cast, from the first byte", cast / 1000, "s"),
    figure("from the last ballot to the saved count", tallyMs / 1000, "s"),
  ];
};

const timedFetch = async (url: string, init?: RequestInit): Promise<number> => {
  const begun = performance.now();
  const response = await fetch(url, { ...init, redirect: "manual" });
  const text = await response.text();
  if (response.status >= 400) throw new Error(`${response.status}: ${text.slice(0, 2_000)}`);
  return performance.now() - begun;
};
