/*
 * npm silently skips an optional package whose `engines` exclude the Node that runs npm. Below Node 20.19 and 22.12,
 * that leaves rolldown and the linters without their binaries. JavaScript, because the launcher imports it on Node 20.
 */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @typedef {object} LockedPackage
 * @property {boolean} [optional]
 * @property {object} [engines]
 * @property {readonly string[]} [os]
 * @property {readonly string[]} [cpu]
 */

/**
 * Returns the folders, relative to the checkout, of this machine's locked binaries that npm has not installed.
 * @param {string} root
 * @returns {string[]}
 */
export function listSkippedBinaries(root) {
  const wanted = Object.entries(readLockedPackages(join(root, "package-lock.json")))
    .filter(([, locked]) => isSkippableBinary(locked))
    .map(([folder]) => folder);

  // npm writes this file last, so it lacks a package that an interrupted install left half unpacked.
  const recorded = readLockedPackages(join(root, "node_modules/.package-lock.json"));
  const installed = wanted.filter((folder) => folder in recorded && existsSync(join(root, folder)));
  const present = new Set(installed.map(dropLibc));
  return wanted.filter((folder) => !present.has(dropLibc(folder)));
}

/**
 * @param {string} lockfile
 * @returns {Readonly<Record<string, LockedPackage>>}
 */
function readLockedPackages(lockfile) {
  if (!existsSync(lockfile)) return {};
  /** @type {unknown} */
  const lock = JSON.parse(readFileSync(lockfile, "utf8"));
  const packages = lock instanceof Object && "packages" in lock ? lock.packages : undefined;
  return packages instanceof Object ? Object.fromEntries(Object.entries(packages)) : {};
}

/** @param {LockedPackage} locked */
function isSkippableBinary({ optional = false, engines, os = [], cpu = [] }) {
  return optional && engines !== undefined && os.includes(process.platform) && cpu.includes(process.arch);
}

/**
 * A Linux binary comes in one package for glibc and one for musl, and npm chooses between them.
 * @param {string} folder
 */
function dropLibc(folder) {
  return folder.replace(/-(?:gnu|musl)\w*$/u, "");
}
