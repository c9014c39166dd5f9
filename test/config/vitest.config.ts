import { globSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join, sep } from "node:path";
import { defineConfig, mergeConfig } from "vitest/config";
import type { Plugin, ViteUserConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { codeRoot as root, fontsFolder } from "#infra/installation.ts";
import { findChromium } from "#test/browser/find-chromium.ts";
import { compileCacheFolder } from "#test/support/child-env.ts";
import { ProgressReporter } from "./progress-reporter.ts";
import { requestCachePlugin } from "./request-cache-plugin.ts";
import { dropUserSettings } from "./user-settings.ts";

dropUserSettings(process.env);

/** Vite and glob patterns need forward slashes on Windows too. */
const toSlashes = (path: string) => path.replaceAll(sep, "/");

/** Gives the adapters the embedded host's in-process client, which is faster than the SDK over HTTP. */
const embeddedDatabasePlugin: Plugin = {
  name: "in-process-database",
  enforce: "pre",
  resolveId: (id, importer = "") =>
    /^@aws-sdk\/(client|lib)-dynamodb$/u.test(id) && importer.includes("/functions/adapters/")
      ? toSlashes(join(root, "infra/local/emulators/dynamodb/in-process-client.ts"))
      : undefined,
};

/**
 * Returns the test files that a run leaves out. `--mode=quick` runs the files without the comment
 * `// @module-tag full`, `--mode=full` runs those with it, and any other mode runs every file.
 * Vitest's own `--tags-filter` would still import every file and report its tests as skipped.
 */
function filesLeftOut(mode: string): string[] {
  if (mode !== "quick" && mode !== "full") return [];
  const isFull = (file: string) => /^\/\/ @module-tag full$/mu.test(readFileSync(join(root, file), "utf8"));
  return globSync("test/**/*.test.{ts,tsx}", { cwd: root })
    .filter((file) => isFull(file) !== (mode === "full"))
    .map(toSlashes);
}

type Project = {
  readonly name: string;
  readonly include?: readonly string[];
  readonly exclude?: readonly string[];
  readonly usesAwsSdk?: boolean;
  readonly options?: ViteUserConfig["test"];
};

const hasBrowser = findChromium() !== undefined;
if (!hasBrowser) {
  process.stderr.write(
    "No Chromium: the tests that need a browser are LEFT OUT. Install chromium, or set CHROMIUM to its path.\n",
  );
}

const projects: readonly Project[] = [
  { name: "architecture" },
  { name: "compatibility" },
  { name: "functions" },
  // Runs every store test a second time, on the AWS SDK that ships. Both clients must pass.
  {
    name: "aws-sdk",
    include: ["test/**/*.{store,sdk}.test.ts"],
    exclude: [],
    usesAwsSdk: true,
    options: { env: { TEST_DYNAMODB_CLIENT: "aws-sdk" } },
  },
  { name: "workflows" },
  { name: "infra" },
  { name: "local" },
  { name: "journeys", options: { globalSetup: ["test/browser/season-folder.ts"] } },
  {
    name: "browser",
    // These three need only HTTP, not a browser.
    exclude: hasBrowser ? [] : ["test/browser/!(every-link|papers|programs).test.ts"],
    options: { globalSetup: ["test/browser/season-folder.ts", "test/browser/shared-season.ts"] },
  },
];

/** Runs the S3 adapters' tests on an S3 that we did not write. Only `--mode=minio` has it. */
const minioProject: Project = {
  name: "minio",
  include: ["test/local/s3/{decision-archive,dossier-files,locked-texts,*.minio}.test.ts"],
  exclude: [],
  options: { env: { TEST_S3: "minio" } },
};

/** The projects with files that take a minute. One that started last would leave a core idle. */
const slowProjects = new Set(["browser", "infra", "journeys", "local"]);

class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isSlow = ({ project }: TestSpecification) => slowProjects.has(project.name);
    return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))];
  }
}

/** A worker runs a whole host, and may start a database and a browser beside it. */
const bytesPerWorker = 2 * 1024 ** 3;

/**
 * Each wait for a page, an email or a state has its own limit, which fails a test that makes no progress. This
 * one only ends a hang outside those waits, so it must outlast the longest journey on an overloaded machine.
 */
const hangTimeoutMs = 30 * 60_000;

const common = {
  root,
  oxc: { jsx: { runtime: "automatic", importSource: "hono/jsx" } },
  test: {
    tags: [{ name: "full", description: "Runs in `npm run test:full` instead of `npm test`" }],
    // Tests hold no long-lived module state, so files share loaded modules.
    isolate: false,
    env: {
      FONTS_FOLDER: fontsFolder,
      NODE_COMPILE_CACHE: compileCacheFolder,
    },
    setupFiles: ["test/config/route-output.ts", "test/config/restore-globals.ts"],
    hookTimeout: hangTimeoutMs,
    testTimeout: hangTimeoutMs,
    maxWorkers: Math.max(1, Math.min(availableParallelism(), Math.floor(process.availableMemory() / bytesPerWorker))),
    // Workers run whole hosts. Fewer collections save about 5% of their CPU time.
    execArgv: ["--min-semi-space-size=64", "--max-semi-space-size=64", "--heap-growing-percent=200"],
    expect: { poll: { timeout: 60_000 } },
  },
} satisfies ViteUserConfig;

/**
 * A project that extends the root and adds no Vite option shares the root's server, so that a
 * module is transformed once for all of them.
 */
function configureProject(project: Project, leftOut: readonly string[]) {
  const {
    name,
    include = [`test/${name}/**/*.test.{ts,tsx}`],
    exclude = ["**/*.{minio,sdk}.test.ts"],
    usesAwsSdk = false,
    options,
  } = project;
  const test = {
    name,
    include: [...include],
    exclude: [...exclude, ...leftOut],
    ...options,
  };
  return usesAwsSdk ? mergeConfig(common, { extends: false, test }) : { extends: true, test };
}

export default defineConfig(({ mode }) => {
  const leftOut = filesLeftOut(mode);
  return mergeConfig(common, {
    plugins: [embeddedDatabasePlugin, requestCachePlugin],
    test: {
      projects: (mode === "minio" ? [minioProject] : projects).map((project) => configureProject(project, leftOut)),
      reporters: ["minimal", new ProgressReporter()],
      sequence: { sequencer: SlowFirstSequencer },
    },
  });
});
