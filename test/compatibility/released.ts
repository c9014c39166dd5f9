import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";

const read = (name: string): string => readFileSync(join(import.meta.dirname, name), "utf8");
const readLines = (name: string): readonly string[] => read(name).trimEnd().split("\n");

const Released = z.strictObject({
  /** npm scripts, each with its flags. */
  commands: z.record(z.string(), z.array(z.string())),
  hostVariables: z.array(z.string()),
  /** CDK context keys, each with the environment variable that may replace it. */
  deploymentSettings: z.record(z.string(), z.string()),
  /** An emailed link is `/{purpose}/{token}`. Other links in emails lead to one of the routes. */
  linkPurposes: z.array(z.string()),
  /** Routes, each with its query parameters (GET) or form fields (POST). `*` stands for an id. */
  routes: z.record(z.string(), z.array(z.string())),
});

/**
 * The public interface of all releases so far. Entries are added at each release and never removed.
 */
export const released = {
  ...Released.parse(JSON.parse(read("released.json"))),
  apiFacts: readLines("released-api.txt"),
  registryFileFacts: readLines("released-registry-file.txt"),
};
