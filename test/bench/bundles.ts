import { execFileSync } from "node:child_process";
import { globSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { bundleForLambda } from "#infra/aws/lambda-bundles.ts";
import { bundleFunctions } from "./support/bundled-functions.ts";
import type { Figure } from "./support/figure.ts";
import { median } from "./support/percentile.ts";

const subject = "bundles";
const loads = 9;
const targetRatio = 2.5;

type Bundled = { readonly name: string; readonly path: string };

/** Measures the number and size of the Lambda bundles, and the cold load time of the median one. */
export const measureBundles = async (): Promise<Figure[]> => {
  using bundled = await bundleFunctions();
  const files = bundled.files
    .map((file) => ({ ...file, kilobytes: sumCodeKilobytes(dirname(file.path)) }))
    .sort((one, other) => one.kilobytes - other.kilobytes);
  const usual = files[Math.floor(files.length / 2)];
  const largest = files.at(-1);
  if (!usual || !largest) throw new Error("there are no bundles");
  const total = files.reduce((sum, { kilobytes }) => sum + kilobytes, 0);

  return [
    { subject, figure: "functions", value: files.length, unit: "count" },
    { subject, figure: "all together", value: total / 1000, unit: "MB" },
    { subject, figure: `largest (${largest.name})`, value: largest.kilobytes, unit: "KB" },
    {
      subject,
      figure: `median (${usual.name})`,
      value: usual.kilobytes,
      unit: "KB",
      isHeadline: true,
    },
    { subject, figure: "loading the median, fresh process", ...medianLoadTime(usual.path) },
    ...(await compareWithClient(files, join(bundled.folder, "client"))),
  ];
};

const sumCodeKilobytes = (folder: string): number =>
  globSync("**/*.js", { cwd: folder }).reduce((sum, file) => sum + statSync(join(folder, file)).size / 1000, 0);

/**
 * Measures the cold load time of each page function, with its first page, relative to the DynamoDB
 * client bundled alone in the same way. In CPU time, so that other processes do not skew it.
 */
async function compareWithClient(files: readonly Bundled[], folder: string): Promise<Figure[]> {
  await bundleForLambda(join(import.meta.dirname, "client-alone.ts"), folder);
  const client = join(folder, "index.js");
  const specs = new Map<string, FunctionSpec>(Object.entries(manifest));
  const figures = files
    .filter(({ name }) => specs.get(name)?.routes !== undefined && name !== "ServeAssets")
    .map(({ name, path }): Figure => {
      const turns = Array.from({ length: loads }, () => measureLoadMs(path) / measureLoadMs(client));
      const figure = `loading ${name}, beside the database's client alone`;
      return { subject, figure, value: median(turns), unit: "×" };
    });
  const figure = "loading a page function, beside the database's client alone, median";
  const value = median(figures.map((each) => each.value));
  return [{ subject, figure, value, unit: "×", aim: targetRatio, isHeadline: true }, ...figures];
}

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
