import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { basename } from "node:path";

const terminalIntervalMs = 1_000;
const logIntervalMs = 30_000;

/**
 * npm prints only errors, and its spinner on a terminal. Nothing reaches stdout, where a command may print JSON.
 * @param {readonly string[]} args
 * @param {string} folder
 * @returns {[string, string[], import("node:child_process").SpawnOptions]}
 */
function buildNpmCall(args, folder) {
  const all = [...args, "--prefix=.", "--no-global", "--loglevel=error", "--no-fund", "--no-audit"];
  /** @type {import("node:child_process").SpawnOptions} */
  const options = { cwd: folder, stdio: ["ignore", "ignore", "inherit"] };
  const { npm_execpath: npm = "", npm_node_execpath: node = process.execPath } = process.env;
  // Outside an npm script, only a shell finds `npm.cmd` on Windows. No argument needs quoting.
  return basename(npm) === "npm-cli.js" && existsSync(node)
    ? [node, [npm, ...all], options]
    : [["npm", ...all].join(" "), [], { ...options, shell: true }];
}

/**
 * Returns whether npm succeeded.
 * @param {readonly string[]} args
 * @param {string} folder
 */
export function runNpmQuietly(args, folder) {
  return spawnSync(...buildNpmCall(args, folder)).status === 0;
}

/**
 * Shows the elapsed time on one line of a terminal, or now and then in a log. Resolves to whether npm succeeded.
 * @param {readonly string[]} args
 * @param {string} folder
 */
export async function runNpmWithProgress(args, folder) {
  const startedAt = Date.now();
  const child = spawn(...buildNpmCall([...args, "--no-progress"], folder));
  const { isTTY } = process.stderr;
  const report = () => {
    const line = `  still installing after ${Math.round((Date.now() - startedAt) / 1000)} s`;
    process.stderr.write(isTTY ? `${line}\r` : `${line}\n`);
  };
  const timer = setInterval(report, isTTY ? terminalIntervalMs : logIntervalMs);
  try {
    await once(child, "exit");
    return child.exitCode === 0;
  } finally {
    clearInterval(timer);
    if (isTTY) process.stderr.clearLine(0);
  }
}
