import assert from "node:assert/strict";
import { mkdirSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { smallestMemoryMb } from "#infra/aws/settings.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { trialStackName } from "#schemas/runtime/trial.ts";
import { readDeployedRoutes } from "#test/infra/stack/deployed-routes.ts";
import { readDeployedFunctions, synthesise } from "../assembly.ts";
import { createCoverage } from "../coverage.ts";
import { createFunctionProcesses } from "../function-processes.ts";
import { createAccessCheck } from "../iam/access-check.ts";
import { readAccount } from "../iam/account.ts";
import { startTrialAccount } from "./trial-account.ts";

const domain = "suyton.example";

/** S3 comes last, because a function pauses its emails after one could not be written. */
const refusals = [
  ["states", "Start the workflow", "EditNominations"],
  ["dynamodb", "Load the season", "LoadRegistry"],
  ["kms", "Sign in by emailed code", "SignIn"],
  ["s3", "Sign in by emailed code", "SignIn"],
] as const;

/** Runs the trial command against the trial's own template, and reports each fault. */
export async function rehearseTrial(folder: string, report: (fault: string) => void): Promise<void> {
  mkdirSync(folder);
  const assembly = join(folder, "cdk.out");
  synthesise(assembly, { stage: "trial", domain, maxMemory: String(smallestMemoryMb) });
  const template = readFileSync(join(assembly, `${trialStackName}.template.json`), "utf8");
  const functions = readDeployedFunctions(assembly, folder, trialStackName);
  const routes = await readDeployedRoutes((name) => readFile(join(assembly, name), "utf8"), trialStackName);
  const coverage = createCoverage(functions, routes);
  const access = createAccessCheck(readAccount(template));
  await using account = await startTrialAccount(folder, template, createFunctionProcesses(functions, coverage, access));
  const expectRun = async (args: string[], expectedStatus: number, expected: RegExp) => {
    const { status, output } = await account.run(...args);
    assert.ok(
      status === expectedStatus && expected.test(output),
      `Expected ${expected}, but the trial exited with ${status}:\n${output}`,
    );
  };

  try {
    await expectRun(["-c", `domain=${domain}`], 0, /^ok .* SES reports a bounce$/mu);
    for (let run = 2; run <= 5; run += 1)
      await expectRun([], 0, /with a key\n(?:ok .* Run \w+\n){5}SES was not tried/u);
    assert.match(readFileSync(join(folder, "out/trial/decision.pdf"), "latin1"), /^%PDF-/u);
    await expectRun(["mail", "desk@trial.example"], 0, /sign-in\/code\?code=\d{4}-\d{4}/u);
    const sent = await fetchEmailsTo(account.host.url, "");
    assert.deepEqual(new Set(sent.map(({ to }) => /@([\w.]+)/u.exec(to)?.[1])), new Set(["simulator.amazonses.com"]));
  } finally {
    // Before the refusals, whose errors are intended.
    const { faults, largestProcessMb } = coverage.summarise();
    for (const fault of faults) report(fault);
    console.error(`The trial's largest process took ${largestProcessMb} of ${smallestMemoryMb} MB.`);
  }
  for (const [service, step, name] of refusals) {
    const error = service === "s3" ? "AccessDenied" : "AccessDeniedException";
    using refusal = new DisposableStack();
    refusal.use(account.proxies.beginFault(service, () => ({ status: 403, error })));
    await expectRun([], 1, new RegExp(`"${step}" failed.*\\n  Function ${name}, log group Functions${name}Log`, "u"));
  }
  for (const problem of (await access.evaluate()).problems) report(problem);
}
