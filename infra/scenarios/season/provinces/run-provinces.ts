import { type CompletedScene, createScenarioContext } from "../../demo/scenario.ts";
import { allianceUsers } from "../clusters.ts";
import { rejectOnAbort } from "../run-season.ts";
import { inventHolders, loadRegistry, nationalSeats } from "../season-registry.ts";
import { startSeasonHost } from "../start-season-host.ts";
import { bacGiang } from "./bac-giang.ts";
import { type ComparedCase, listMismatches, type ProvinceCase } from "./figures.ts";
import { kienGiang } from "./kien-giang.ts";
import { lamDong } from "./lam-dong.ts";
import { allianceIdOf, provinces } from "./reviewer-steps.ts";
import { secondDeskOfficer, staffUnit, stateAwards } from "./state-awards.ts";

/** In the order of their scenes, because the clock never moves back. */
export const provinceCases: readonly ProvinceCase[] = [lamDong, bacGiang, kienGiang, stateAwards];

type ProvincesRun = {
  readonly cases: readonly ProvinceCase[];
  readonly dataDir: string;
  readonly onReady: (url: string) => void;
  readonly onScene: (scene: CompletedScene) => void;
  readonly signal: AbortSignal;
};

type ProvincesResult = {
  readonly exact: boolean;
  readonly cases: readonly ComparedCase[];
  /** One sentence per mismatch or unfinished workflow. */
  readonly faults: readonly string[];
};

const from = "2021-01-01";

/** The seats that an administrator would appoint. Reviewers add their provinces' units themselves. */
const registry = {
  organisations: [
    {
      id: staffUnit.id,
      kind: "unit",
      name: staffUnit.name,
      province: "Hà Nội",
      from,
      sample: true,
    },
  ],
  ...inventHolders(
    [
      ...nationalSeats,
      { email: secondDeskOfficer, role: "desk", organisationId: "lien-minh-htx-viet-nam" },
      { email: staffUnit.officer, role: "officer", organisationId: staffUnit.id },
      ...provinces.map((province) => ({
        email: allianceUsers({ province }).reviewer,
        role: "reviewer",
        organisationId: allianceIdOf(province),
      })),
    ],
    from,
  ),
};

/**
 * Plays the cases on one host. Their figures are read only after the last one, so that a case that changed another's
 * records is noticed.
 */
export async function runProvinces(run: ProvincesRun): Promise<ProvincesResult> {
  const clockStart = "2021-01-04T08:00:00+07:00";
  await using host = await startSeasonHost({ dataDir: run.dataDir, clockStart });
  run.onReady(host.url);
  const progress = { isCompleted: () => false, markCompleted: run.onScene };
  const play = async (): Promise<ProvincesResult> => {
    await loadRegistry(host.url, registry);
    const scenario = createScenarioContext(host.url, progress);
    const played = [];
    for (const { title, play: playCase } of run.cases) played.push({ title, read: await playCase(scenario) });
    const { failed } = await host.count();
    const cases: ComparedCase[] = [];
    for (const { title, read } of played) cases.push({ title, figures: await read() });
    const faults = [...listMismatches(cases), ...failed.map((one) => `execution ${one}`)];
    return { exact: faults.length === 0, cases, faults };
  };
  return await Promise.race([play(), host.failure, rejectOnAbort(run.signal)]);
}
