import { delimiter, dirname } from "node:path";
import { runChild } from "../program/signals.js";
import { provideDatabase, provideNode } from "./provide-binaries.js";

const commonOptions = [
  // The passkey library probes experimental Web Crypto algorithms.
  "--disable-warning=ExperimentalWarning",
  `--import=${new URL("stop-with-launcher.js", import.meta.url).href}`,
];

/**
 * Runs a script on a Node that is new enough, and resolves to its exit code.
 * @param {string} workFolder
 * @param {readonly string[]} args Node's options, the script and its arguments
 */
export async function runNode(workFolder, args) {
  // In cmd.exe, `set DEMO=0 && …` keeps the space before `&&`.
  for (const [name, value = ""] of Object.entries(process.env))
    if (value !== value.trim()) process.env[name] = value.trim();
  const node = await provideNode(workFolder);
  // A server warns of this, because system updates never reach the package's own Node.
  if (node !== process.execPath) process.env["SUY_TON_SYSTEM_NODE"] = process.versions.node;
  await provideDatabase(workFolder);
  // Set on `process.env`, which on Windows also finds a variable that is spelled `Path`.
  process.env["PATH"] = [dirname(node), process.env["PATH"]].filter(Boolean).join(delimiter);
  return runChild(node, [...commonOptions, ...args]);
}
