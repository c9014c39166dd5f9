import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { basename, delimiter, dirname } from "node:path";
import { waitOrKill } from "../program/signals.js";

const terminalIntervalMs = 1_000;
const logIntervalMs = 30_000;

/**
 * npm prints only errors, and its spinner on a terminal. Nothing reaches stdout, where a command may print JSON.
 * @param {readonly string[]} args
 * @param {string} folder
 * @param {string} [chosenNode] runs npm, in place of the Node that the user's npm runs on
 * @returns {[string, string[], import("node:child_process").SpawnOptions]}
 */
function buildNpmCall(args, folder, chosenNode) {
  // A script inherits the flags of the npm that runs it, such as those of `npm pack --dry-run`.
  const all = [...args, "--prefix=.", "--no-global", "--no-dry-run", "--loglevel=error", "--no-fund", "--no-audit"];
  /** @type {import("node:child_process").SpawnOptions} */
  const options = { cwd: folder, stdio: ["ignore", "ignore", "inherit"] };
  const { npm_execpath: npm = "", npm_node_execpath: usualNode = process.execPath } = process.env;
  const node = chosenNode ?? usualNode;
  if (basename(npm) === "npm-cli.js" && existsSync(node)) return [node, [npm, ...all], options];

  // Outside an npm script, only a shell finds `npm.cmd` on Windows. No argument needs quoting. Elsewhere, `exec` makes
  // npm itself the child, so that killing the child ends it.
  const command = process.platform === "win32" ? "npm" : "exec npm";
  const PATH = [chosenNode && dirname(chosenNode), process.env["PATH"]].filter(Boolean).join(delimiter);
  return [[command, ...all].join(" "), [], { ...options, shell: true, env: { ...process.env, PATH } }];
}

/**
 * Resolves to whether npm succeeded. A stop signal kills npm, which would otherwise first unpack every package, and
 * then remove them again.
 * @param {readonly string[]} args
 * @param {string} folder
 * @param {string} [node] runs npm
 */
export async function runNpmQuietly(args, folder, node) {
  const child = spawn(...buildNpmCall(args, folder, node));
  await waitOrKill(child);
  return child.exitCode === 0;
}

/**
 * Shows the elapsed time on one line of a terminal, or now and then in a log. Resolves to whether npm succeeded.
 * @param {readonly string[]} args
 * @param {string} folder
 * @param {string} [node] runs npm
 */
export async function runNpmWithProgress(args, folder, node) {
  const startedAt = Date.now();
  const { isTTY } = process.stderr;
  const report = () => {
    const line = `  still installing after ${Math.round((Date.now() - startedAt) / 1000)} s`;
    process.stderr.write(isTTY ? `${line}\r` : `${line}\n`);
  };
  const timer = setInterval(report, isTTY ? terminalIntervalMs : logIntervalMs);
  try {
    return await runNpmQuietly([...args, "--no-progress"], folder, node);
  } finally {
    clearInterval(timer);
    if (isTTY) process.stderr.clearLine(0);
  }
}
