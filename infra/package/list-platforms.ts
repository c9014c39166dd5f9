/*
 * Usage: list-platforms.ts all | locked
 *
 * The packed package lists the binaries of all platforms as optional dependencies. A checkout lists
 * only those of its lockfile, or `npm ci` would refuse to run. `npm pack` switches there and back.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { codeRoot } from "#infra/installation.ts";
import { listOptionalDependencies, lockedPlatform, supportedPlatforms } from "#infra/program/platform-packages.js";

const platforms = z.enum(["all", "locked"]).parse(process.argv[2]) === "all" ? supportedPlatforms : [lockedPlatform];
const path = join(codeRoot, "package.json");
const manifest = z.record(z.string(), z.unknown()).parse(JSON.parse(readFileSync(path, "utf8")));
const listed = { ...manifest, optionalDependencies: listOptionalDependencies(platforms) };
writeFileSync(path, `${JSON.stringify(listed, null, 2)}\n`);
