import { availableParallelism, loadavg } from "node:os";
import { measureBallots } from "./ballots.ts";
import { measureBallotsOverHttp } from "./ballots-over-http.ts";
import { measureBundles } from "./bundles.ts";
import { measureBurst, measureBurstWithRestart } from "./burst.ts";
import { isWithinTarget, type Figure } from "./figure.ts";
import { measureHomePages } from "./home-pages.ts";
import { measureHostStart } from "./host-start.ts";
import { measureRegistryImport } from "./lists.ts";
import { measurePageReads } from "./pages-at-any-size.ts";
import { measurePdfs } from "./papers.ts";
import { measureSeason } from "./season.ts";
import { measureStatesEngine } from "./states-engine.ts";
import { formatTable } from "./table.ts";
import { measureTableReading } from "./tables.ts";
import { measureUploadInspection } from "./uploads.ts";

const subjects = {
  hostStart: measureHostStart,
  season: measureSeason,
  ballots: measureBallots,
  ballotsOverHttp: measureBallotsOverHttp,
  burst: measureBurst,
  burstRestart: measureBurstWithRestart,
  papers: measurePdfs,
  uploads: measureUploadInspection,
  tables: measureTableReading,
  lists: measureRegistryImport,
  pagesAtAnySize: measurePageReads,
  home: measureHomePages,
  statesEngine: measureStatesEngine,
  bundles: measureBundles,
} as const;

/**
 * Runs the benchmarks in sequence, or those named as arguments. A figure that misses its target does
 * not fail the run.
 */
const bench = async (): Promise<void> => {
  const begun = performance.now();
  const load = [loadNow()];
  const figures: Figure[] = [];
  const chosen = process.argv.filter((argument) => Object.hasOwn(subjects, argument));
  for (const [name, measure] of Object.entries(subjects)) {
    if (chosen.length > 0 && !chosen.includes(name)) continue;
    console.error(`measuring ${name} …`);
    try {
      figures.push(...(await measure()));
    } catch (error) {
      console.error(`${name} could not be measured:`, error);
      process.exitCode = 1;
    }
  }
  load.push(loadNow());
  const cores = availableParallelism();
  const seconds = Math.round((performance.now() - begun) / 1000);
  const machine = { node: process.version, platform: process.platform, cores, load };

  if (process.argv.includes("--json")) {
    const judged = figures.map((figure) => ({ ...figure, within: isWithinTarget(figure) }));
    console.log(JSON.stringify({ machine, seconds, figures: judged }, null, 2));
    return;
  }
  console.log(`${formatTable(figures)}\n`);
  console.log(
    `Node ${process.version}, ${cores} cores, load ${load.join(" at the start, ")} at the end, ${seconds} s.`,
  );
};

const loadNow = () => Number((loadavg()[0] ?? 0).toFixed(1));

// Exits properly, so that the listeners for `exit` stop the spawned hosts.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));
await bench();
