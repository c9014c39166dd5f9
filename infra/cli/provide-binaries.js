import { existsSync, mkdirSync, rmSync } from "node:fs";
import { findBinary, installPrefix, platformPackages, thisPlatform } from "../program/platform-packages.js";
import { runNpmQuietly } from "./npm.js";

/** @typedef {{ readonly platform: string, readonly nodeVersion: string, readonly nodePath: string }} Machine */

const oldestNodeMajor = 26;

/** @type {Machine} */
const thisMachine = {
  platform: thisPlatform,
  nodeVersion: process.versions.node,
  nodePath: process.execPath,
};

/**
 * Returns the path of the machine's Node if it is new enough, or else of the pinned one.
 * @param {string} workFolder
 * @param {Machine} [machine]
 * @returns {Promise<string>}
 */
export async function provideNode(workFolder, { platform, nodeVersion, nodePath } = thisMachine) {
  // Earlier releases ran on a Node in node_modules, which the launcher's `npm ci` has just deleted.
  if (Number.parseInt(nodeVersion, 10) >= oldestNodeMajor && existsSync(nodePath)) return nodePath;
  const pinned = platformPackages(platform)?.node;
  const binary = pinned && (await findOrInstall(pinned, workFolder));
  if (binary !== undefined) return binary;
  throw new Error(
    `this is Node ${nodeVersion}, and no newer one could be installed for ${platform}: install Node ${oldestNodeMajor} or later from https://nodejs.org`,
  );
}

/**
 * Installs the embedded database if it is missing. A failure is not fatal here: many commands need
 * no database, and the host says what to do without one.
 * @param {string} workFolder
 * @param {Machine} [machine]
 */
export async function provideDatabase(workFolder, { platform } = thisMachine) {
  const pinned = platformPackages(platform)?.database;
  if (pinned && !process.env["AWS_ENDPOINT_URL_DYNAMODB"]) await findOrInstall(pinned, workFolder);
}

/**
 * @param {import("../program/platform-packages.js").PlatformPackage} wanted
 * @param {string} workFolder
 */
async function findOrInstall(wanted, workFolder) {
  const installed = findBinary(wanted, workFolder);
  if (installed !== undefined) return installed;
  const spec = `${wanted.name}@${wanted.version}`;
  process.stderr.write(`Installing ${spec} …\n`);
  const prefix = installPrefix(wanted, workFolder);
  mkdirSync(prefix, { recursive: true });
  let isInstalled = false;
  try {
    isInstalled = await runNpmQuietly(["install", spec, "--no-save", "--ignore-scripts"], prefix);
  } finally {
    // The next start would take a half-written binary for an installed one.
    if (!isInstalled) rmSync(prefix, { recursive: true, force: true });
  }
  return findBinary(wanted, workFolder);
}
