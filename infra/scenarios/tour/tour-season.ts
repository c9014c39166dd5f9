import * as z from "zod";
import type { Host } from "#infra/local/host/host-types.ts";
import { dayBefore, toLocalDate } from "#schemas/values/dates.ts";
import { signedInBrowser, stableId } from "../demo/browser.ts";
import { demoUsers } from "../demo/demo-users.ts";
import { uploadScoringScale } from "../demo/score.ts";
import { postForm } from "../demo/steps/province.ts";
import { actors } from "./progress.ts";
import { tourAward, tourSeasonPrefix, type TourRun } from "./tour-run.ts";

const flagsPerCluster = 3;

/** The base registry has the cluster from 2019 on, but Gia Lai leads it only from 2020. */
const yearsWithoutCluster = Array.from({ length: 19 }, (_, index) => 2018 - index);

const demoYear = 2022;

/** A unit can win the flag only once a year, so each run takes a year of its own. */
const earlierYears = [2021, 2020, ...yearsWithoutCluster];

const Seasons = z.object({ items: z.array(z.object({ id: z.string(), year: z.int() })) });
const Nominations = z.object({ items: z.array(z.object({ award: z.string(), state: z.string() })) });
const Sessions = z.object({ items: z.array(z.object({ body: z.string() })) });

/** Returns the year of the run's season, or for a new run one in which its nominee can still win a flag. */
export async function findTourYear({ url }: Host, run: TourRun): Promise<number> {
  const { html } = await (await signedInBrowser(url, actors.submit)).open("/api/v1/seasons");
  const runs = Seasons.parse(JSON.parse(html)).items.filter(({ id }) => id.startsWith(tourSeasonPrefix));
  if (runs.length === 0 && !(await hasClusterVote(url)) && !(await hasSubmittedFlag(url))) return demoYear;
  const year =
    runs.find(({ id }) => id === run.seasonId)?.year ??
    earlierYears[runs.filter((one) => one.year !== demoYear).length];
  if (year === undefined) throw new Error(`All ${runs.length} tours of this demo are used: choose a new DATA_DIR`);
  return year;
}

/** A visitor or the `demo` command may have given the year's flags before the first tour. */
async function hasClusterVote(url: string): Promise<boolean> {
  const { html } = await (await signedInBrowser(url, demoUsers.desk)).open("/api/v1/sessions");
  return Sessions.parse(JSON.parse(html)).items.some(({ body }) => body === "cluster");
}

/** A visitor may have submitted the nominee's seeded draft before the first tour. */
async function hasSubmittedFlag(url: string): Promise<boolean> {
  const { html } = await (await signedInBrowser(url, actors.submit)).open("/api/v1/nominations");
  return Nominations.parse(JSON.parse(html)).items.some(({ award, state }) => award === tourAward && state !== "draft");
}

const today = (host: Host) => toLocalDate(new Date(host.clock.now()).toISOString());

/** Opens the run's season until tonight. Idempotent. */
export async function openTourSeason(host: Host, run: TourRun): Promise<void> {
  const year = await findTourYear(host, run);
  await host.invoke("LoadRegistry", {
    seasons: [buildSeason(run, year, today(host))],
    clusters: yearsWithoutCluster.includes(year) ? [buildCluster(year)] : [],
  });
  await uploadScoringScale(host.url, year);
  await confirmSamplePrize(host);
}

/** The product ships no confirmed prize for 2022, so the desk enters one. Saving the same rows again changes nothing. */
async function confirmSamplePrize({ url }: Host): Promise<void> {
  const desk = await signedInBrowser(url, demoUsers.desk);
  const rows = {
    "salary/salary-2019-07-01": {},
    [`multiple/${stableId("r", "tour")}`]: {
      awards: tourAward,
      collective: "8",
      from: "01/01/2022",
      until: "31/12/2023",
    },
  };
  const source = { note: "Mức mẫu của bản trình diễn", confirmed: "yes" };
  for (const [row, values] of Object.entries(rows))
    await postForm(desk, `/registry/law/${row}`, "from", { ...values, ...source });
}

/** Closes the run's season, so that other officers are not invited to it. A revision needs none. */
export async function closeTourSeason(host: Host, run: TourRun): Promise<void> {
  const season = buildSeason(run, await findTourYear(host, run), dayBefore(today(host)));
  await host.invoke("LoadRegistry", { seasons: [season] });
}

const buildSeason = (run: TourRun, year: number, closes: string) => ({
  id: run.seasonId,
  name: `Cờ thi đua năm ${year} (tham quan)`,
  kind: "annual",
  year,
  campaignId: "kinh-te-tap-the-2021-2025",
  opens: "2022-01-01",
  closes,
  awards: [tourAward],
  flagsPerCluster,
});

const buildCluster = (year: number) => ({
  id: "tay-nguyen",
  name: "Cụm thi đua Liên minh HTX 5 tỉnh Tây Nguyên",
  year,
  members: ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"].map((province) => `lien-minh-htx-${province}`),
  leader: "lien-minh-htx-gia-lai",
});
