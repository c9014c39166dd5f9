import { setTimeout as sleep } from "node:timers/promises";
import * as z from "zod";
import { describeError } from "#infra/local/errors.ts";
import { closeBrowsers } from "../demo/browser.ts";
import { playTayNguyen } from "../demo/play-tay-nguyen.ts";
import { createScenarioContext } from "../demo/scenario.ts";
import { openSceneProgress } from "../demo/scenarios.ts";
import { loadBaseRegistry, loadDemoRegistry } from "../demo/start-demo.ts";
import { startDisruptedHost } from "./disrupted-host.ts";
import { PlannedDisruption, type SeasonMessage, type DisruptionKind } from "./disruption.ts";
import { hostKilled } from "./disruptions/host-disruptions.ts";
import { getKind } from "./plan-disruptions.ts";

/*
 * Runs the Tây Nguyên flag season with the planned disruptions, one at a time. Simulated users retry failed pages. It
 * is a separate process so that it can be killed; KILLED then names that disruption.
 */

const { DATA_DIR: dataDir = "", PLAN: planJson = "[]", KILLED: killedId = "" } = process.env;
const planned = z.array(PlannedDisruption).parse(JSON.parse(planJson));
const killed = planned.find(({ id }) => String(id) === killedId);
const disrupted = await startDisruptedHost(dataDir);

const notifyParent = (message: SeasonMessage) => process.stdout.write(`${JSON.stringify(message)}\n`);

const listDisruptions = (timing: DisruptionKind["timing"], at?: string) =>
  planned.filter(
    (disruption) =>
      disruption !== killed &&
      getKind(disruption.kind).timing === timing &&
      (at === undefined || disruption.scene === at),
  );

async function play({ id, kind, seconds }: PlannedDisruption, playScene = () => Promise.resolve()) {
  try {
    const namedBy = await getKind(kind).play({ disrupted, seconds, playScene });
    notifyParent({ event: "played", id, namedBy: [...namedBy] });
  } catch (error) {
    notifyParent({ event: "played", id, namedBy: [], problem: describeError(error) });
  }
}

/** Asks the parent for the SIGKILL, and so never returns. */
async function awaitKill({ id }: PlannedDisruption) {
  notifyParent({ event: "kill", id });
  await Promise.withResolvers().promise;
}

async function playBeforeScene(disruption: PlannedDisruption) {
  const { untilKill } = getKind(disruption.kind);
  if (!untilKill) return play(disruption);
  await untilKill(disrupted);
  return awaitKill(disruption);
}

const sceneTimeoutMs = 600_000;

async function actUntilDone(act: () => Promise<void>): Promise<void> {
  const deadline = Date.now() + sceneTimeoutMs;
  for (;;) {
    closeBrowsers();
    try {
      await act();
      await disrupted.host.settled();
      return;
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(200);
    }
  }
}

/** How long users wait for an email or a workflow before the next sweep is brought forward. */
const patienceMs = 10_000;

/** Plays a scene while its faults hit it. A fault that the scene outruns is played after it. */
async function actDuringFaults(act: () => Promise<void>, faults: readonly PlannedDisruption[]) {
  const acting = actUntilDone(act).then(() => true);
  const endsWithin = (ms: number) => Promise.race([acting, sleep(ms, false, { ref: false })]);
  for (const fault of faults) {
    const start = disrupted.requestCount() + fault.afterRequests;
    // The scene may be waiting for something that the previous fault has delayed.
    const latestStart = Date.now() + patienceMs;
    while (disrupted.requestCount() < start && Date.now() < latestStart) {
      if (await endsWithin(10)) break;
    }
    if (getKind(fault.kind) === hostKilled) await awaitKill(fault);
    await play(fault);
  }
  while (!(await endsWithin(patienceMs))) await disrupted.recover();
}

if (killed) await play(killed);
await loadBaseRegistry(disrupted.host);
await loadDemoRegistry(disrupted.host);
if (!killed) for (const { kind } of planned) await getKind(kind).prepare?.(disrupted);

// A restarted host takes its previous port, so the address holds for the whole season.
const { baseUrl, scene } = createScenarioContext(disrupted.host.url, openSceneProgress(dataDir));
await playTayNguyen({
  baseUrl,
  scene: (at, what, act) =>
    scene(at, what, async () => {
      await disrupted.host.settled();
      for (const disruption of listDisruptions("before", at)) await playBeforeScene(disruption);
      const [around] = listDisruptions("around", at);
      const faults = listDisruptions("during", at);
      if (around) await play(around, () => actUntilDone(act));
      else await actDuringFaults(act, faults);
      if (around || faults.length > 0 || killed?.scene === at) await disrupted.recover();
    }),
});
// To the next morning: both scheduled sweeps and checkpoints run, and reviewers are at work again.
await disrupted.host.clock.advance(24 * 3_600_000);
await disrupted.host.settled();
for (const disruption of listDisruptions("last")) await play(disruption);
await disrupted.close();
notifyParent({ event: "finished" });
