import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { codeRoot } from "../installation.ts";

/** The version in package.json. */
export const productVersion: string = z
  .object({ version: z.string() })
  .parse(JSON.parse(readFileSync(join(codeRoot, "package.json"), "utf8"))).version;
