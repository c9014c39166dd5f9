import { defineConfig } from "vitest/config";
import type { Plugin } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { findChromium } from "../browser/find-chromium.ts";

const root = new URL("../..", import.meta.url).pathname;

/** Gives the adapters the embedded host's in-process client, which is faster than the SDK over HTTP. */
const nearDatabase: Plugin = {
  name: "near-database",
  enforce: "pre",
  resolveId: (id, importer = "") =>
    /^@aws-sdk\/(client|lib)-dynamodb$/u.test(id) && importer.includes("/functions/adapters/")
      ? `${root}infra/local/emulators/dynamodb/near-client.ts`
      : undefined,
};

// Limits only stop what hangs; how fast things are is for the bench to say.
const suite = (name: string, timeout = 60_000, more: object = {}) => ({
  extends: true as const,
  plugins: [nearDatabase],
  test: {
    name,
    include: [`test/${name}/**/*.test.{ts,tsx}`],
    testTimeout: timeout,
    hookTimeout: 120_000,
    ...more,
  },
});

/** Whole seasons come first: one that began last would run alone, with a core idle beside it. */
class SeasonsFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const isSeason = ({ project }: TestSpecification) => project.name === "journeys";
    return [...sorted.filter(isSeason), ...sorted.filter((file) => !isSeason(file))];
  }
}

/** Nothing of theirs lives in a module for long: they share what they load. */
const together = { isolate: false };

/** Runs every `*.store.test.ts` a second time, on the AWS SDK that ships. Both clients must pass. */
const storesOnAwsSdk = {
  ...suite("aws-sdk", 60_000, {
    ...together,
    include: ["test/**/*.store.test.ts"],
    env: {
      AWS_EC2_METADATA_DISABLED: "true",
      TEST_DYNAMODB_CLIENT: "aws-sdk",
    },
  }),
  plugins: [],
};

const hasBrowser = findChromium() !== undefined;
if (!hasBrowser) {
  process.stderr.write(
    "No Chromium: the tests that need a browser are LEFT OUT. Install chromium, or set CHROMIUM to its path.\n",
  );
}
export default defineConfig({
  root,
  oxc: { jsx: { runtime: "automatic", importSource: "hono/jsx" } },
  test: {
    projects: [
      suite("architecture", 60_000, together),
      suite("compatibility", 300_000, together),
      suite("functions", 60_000, together),
      storesOnAwsSdk,
      suite("workflows", 60_000, together),
      suite("infra", 120_000, together),
      suite("local", 120_000),
      suite("journeys", 300_000, together),
      suite("browser", 300_000, {
        globalSetup: ["test/browser/shared-season.ts"],
        // These ask the shared season over HTTP alone.
        exclude: hasBrowser ? [] : ["test/browser/!(every-link|papers|programs).test.ts"],
      }),
    ],
    maxWorkers: 2,
    sequence: { sequencer: SeasonsFirst },
    expect: { poll: { timeout: 60_000 } },
  },
});
