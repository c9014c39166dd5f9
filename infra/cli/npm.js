import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { basename } from "node:path";

/**
 * Runs npm, which prints only errors and its progress bar. Nothing reaches stdout, where a command
 * may print JSON. Returns whether npm succeeded.
 * @param {readonly string[]} args
 * @param {string} folder
 */
export function runNpmQuietly(args, folder) {
  const all = [...args, "--prefix=.", "--no-global", "--loglevel=error", "--no-fund", "--no-audit"];
  /** @type {import("node:child_process").SpawnSyncOptions} */
  const options = { cwd: folder, stdio: ["ignore", "ignore", "inherit"] };
  const { npm_execpath: npm = "", npm_node_execpath: node = process.execPath } = process.env;
  // Outside an npm script, only a shell finds `npm.cmd` on Windows. No argument needs quoting.
  const { status } =
    basename(npm) === "npm-cli.js" && existsSync(node)
      ? spawnSync(node, [npm, ...all], options)
      : spawnSync(["npm", ...all].join(" "), { ...options, shell: true });
  return status === 0;
}
