import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { describeError } from "../errors.ts";
import { runFaults, type InjectedFault } from "./run-faults.ts";

const usage = "usage: npm run faults -- [--times N] [--seed N] [--json]";

const parseOptions = () => {
  const { values } = parseArgs({
    options: {
      times: { type: "string", default: "200" },
      seed: { type: "string", default: String(Date.now() % 100_000) },
      json: { type: "boolean", default: false },
    },
  });
  const [times, seed] = [Number(values.times), Number(values.seed)];
  if (!Number.isInteger(times) || times < 1 || !Number.isInteger(seed)) throw new Error(usage);
  return { times, seed, json: values.json };
};

/** Runs seasons under fault injection. Returns exit code 0 if nothing was lost or duplicated. */
const playFaults = async (): Promise<number> => {
  const { times, seed, json } = parseOptions();
  const folder = mkdtempSync(join(tmpdir(), "suy-ton-faults-"));
  // With --json, stdout holds only the result, so progress goes to stderr.
  const print = json ? console.error : console.log;
  print(
    `The flag season of Tây Nguyên, with ${times} injected faults (--seed ${seed}), in ${folder}\n`,
  );
  const troubles: InjectedFault[] = [];
  const onFault = (injected: InjectedFault) => {
    troubles.push(injected);
    const { service, what, seconds } = injected;
    const duration = seconds > 0 ? ` for ${seconds} s` : "";
    print(`${String(troubles.length).padStart(4)}  ${service} ${what}${duration}`);
  };
  const { seasons, faults } = await runFaults({ folder, times, seed, onFault });
  if (json) console.log(JSON.stringify({ seed, seasons, troubles, faults }));
  for (const fault of faults) console.error(`suy-ton: ${fault}`);
  if (faults.length > 0) return 1;
  rmSync(folder, { recursive: true });
  print(
    `\n${seasons} seasons finished; every record was verified, and nothing was lost or duplicated.`,
  );
  return 0;
};

try {
  process.exitCode = await playFaults();
} catch (error) {
  console.error(`suy-ton: ${describeError(error)}`);
  process.exitCode = 2;
}
