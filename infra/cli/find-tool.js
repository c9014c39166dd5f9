import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Returns the script of an installed package's command, or undefined if `name` is no such package.
 * `node_modules/.bin` cannot serve: on Windows it holds no scripts, and two packages offer `tsc`.
 * @param {string} root
 * @param {string} name
 * @returns {string | undefined}
 */
export function findTool(root, name) {
  const folder = join(root, "node_modules", name);
  if (!/^[a-z][\w-]*$/u.test(name) || !existsSync(folder)) return undefined;
  /** @type {unknown} */
  const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const bin = typeof manifest === "object" && manifest !== null && "bin" in manifest ? manifest.bin : undefined;
  /** @type {unknown[]} */
  const [script] = typeof bin === "object" && bin !== null ? Object.values(bin) : [bin];
  return typeof script === "string" ? join(folder, script) : undefined;
}
