// @module-tag long

import { expect, it } from "vitest";
import { parseFunctionName } from "#infra/local/emulators/states/invoke.ts";
import { startHost } from "#infra/local/host/host.ts";
import { demoStartMs, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { playTrial } from "#infra/scenarios/trial/play-trial.ts";
import { createStepRunner } from "#infra/scenarios/trial/run-step.ts";
import { planTrial } from "#infra/scenarios/trial/trial-registry.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { connectToLocalTrial } from "../support/local-trial.ts";

const brokenState = { payload: null, error: { errorType: "TypeError", errorMessage: "Injected fault" } };

it("fails the trial if the nomination's last state is broken, and names its function", async () => {
  await using cleanup = new AsyncDisposableStack();
  const folder = cleanup.use(await createTempFolder());
  const host = await startHost({
    dataDir: folder.path,
    port: 0,
    clockStart: demoStartMs,
    env: {},
    wrapTaskCaller: (callTask) => async (name, payload) =>
      parseFunctionName(name) === "CloseNomination" ? brokenState : callTask(name, payload),
  });
  cleanup.defer(host.close);
  await loadBaseRegistry(host);
  const trial = connectToLocalTrial(host);
  const plan = planTrial("123456", new Date(demoStartMs).toISOString());

  const played = playTrial({ trial, plan, step: createStepRunner(trial, () => undefined) }, { closingMs: 1_000 });

  await expect(played).rejects.toThrow(/^The step "Close the dossier" failed: Timed out.*Function CloseNomination/su);
});
