import { build } from "esbuild";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { manifest } from "../../functions/manifest.ts";
import { bundlingOptions } from "../../schemas/runtime/bundling.ts";
import { bundleFunctions } from "./bundled-functions.ts";
import type { Figure } from "./figure.ts";
import { median } from "./percentile.ts";

const subject = "bundles";
const root = join(import.meta.dirname, "../..");
const loads = 9;

/** Measures the number and size of the Lambda bundles, and the cold load time of the median one. */
export const measureBundles = async (): Promise<Figure[]> => {
  using bundled = await bundleFunctions();
  const files = bundled.files
    .map((file) => ({ ...file, kilobytes: statSync(file.path).size / 1000 }))
    .sort((one, other) => one.kilobytes - other.kilobytes);
  const usual = files[Math.floor(files.length / 2)];
  const largest = files.at(-1);
  if (!usual || !largest) throw new Error("there are no bundles");
  const total = files.reduce((sum, { kilobytes }) => sum + kilobytes, 0);

  return [
    { subject, figure: "functions", value: files.length, unit: "count" },
    { subject, figure: "all together", value: total / 1000, unit: "MB" },
    { subject, figure: `largest (${largest.name})`, value: largest.kilobytes, unit: "KB" },
    { subject, figure: `median (${usual.name})`, value: usual.kilobytes, unit: "KB" },
    { subject, figure: "loading the median, fresh process", ...medianLoadTime(usual.path) },
    ...(await compareWithClient(files)),
  ];
};

/**
 * Measures each page function's cold load time relative to the DynamoDB client alone, in CPU time
 * so that other processes do not skew it. The not-found page is the baseline: it loads only the
 * platform code, schemas and keys.
 */
const compareWithClient = async (
  files: readonly { readonly name: string; readonly path: string }[],
): Promise<Figure[]> => {
  const folder = mkdtempSync(join(tmpdir(), "client-"));
  const client = join(folder, "client.js");
  const least = join(folder, "least.js");
  try {
    const contents = `import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
      export const handler = () => new DynamoDBClient({});`;
    const stdin = { contents, resolveDir: import.meta.dirname };
    const smallest = manifest.ReadPages.routes["GET /{path+}"];
    await Promise.all([
      build({ ...bundlingOptions, stdin, outfile: client }),
      build({ ...bundlingOptions, entryPoints: [smallest], absWorkingDir: root, outfile: least }),
    ]);
    const beside = (path: string) => {
      const turns = Array.from(
        { length: loads },
        () => [measureLoadMs(path), measureLoadMs(client)] as const,
      );
      return median(turns.map(([own]) => own)) / median(turns.map(([, alone]) => alone));
    };
    const figure = (what: string) => `loading ${what}, beside the database's client alone`;
    const pages = new Map<string, object>(Object.entries(manifest));
    return [
      { subject, figure: figure("the smallest page"), value: beside(least), unit: "×" },
      ...files
        .filter(({ name }) => "routes" in (pages.get(name) ?? {}) && name !== "ServeAssets")
        .map(({ name, path }): Figure => ({
          subject,
          figure: figure(name),
          value: beside(path),
          unit: "×",
        })),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
};

const program = `const begun = process.cpuUsage();
require(process.argv[1]);
const { user, system } = process.cpuUsage(begun);
process.stdout.write(String((user + system) / 1000));
process.exit();`;

const measureLoadMs = (path: string): number =>
  Number(execFileSync(process.execPath, ["-e", program, path], { encoding: "utf8", env: {} }));

const medianLoadTime = (path: string) =>
  ({
    value: median(Array.from({ length: loads }, () => measureLoadMs(path))),
    unit: "ms",
  }) as const;
