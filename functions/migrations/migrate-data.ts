import {
  currentDataFormat,
  type FormatMarker,
  MigrateDataInput,
  MigrateDataOutput,
  newerFormatMessage,
  pendingMigrations,
} from "../../schemas/runtime/data-format.ts";
import * as providers from "../adapters/providers.ts";
import { deploymentStep } from "../platform/deployment-step.ts";
import { type DepsFrom, inject } from "../platform/inject.ts";
import { IllegalMove } from "../platform/pure/errors.ts";
import { step } from "../platform/step.ts";

const dependencies = [providers.dataFormat];

/**
 * Migrates the work table to the current data format. After an interruption it resumes at the
 * unfinished migration.
 */
export const migrateData =
  ({ dataFormat: store }: DepsFrom<typeof dependencies>) =>
  async ({ version, ...options }: MigrateDataInput): Promise<MigrateDataOutput> => {
    const stored = await store.readMarker();
    if (stored && stored.format > currentDataFormat) {
      throw new IllegalMove(newerFormatMessage("The table", stored));
    }
    let marker: FormatMarker = {
      format: stored?.format ?? (await store.detectFormat()) ?? currentDataFormat,
      writtenBy: version,
      completed: stored?.completed ?? [],
    };
    const pending = pendingMigrations(marker).filter((migration) => migration.scope === "table");
    // The migrations change the evidence that `detectFormat` relies on, so its result is stored first.
    if (!stored && pending.length > 0) await store.writeMarker(marker);
    for (const { name } of pending) {
      await store.migrate(name, options);
      marker = {
        ...marker,
        completed: [...marker.completed, name],
      };
      await store.writeMarker(marker);
    }
    await store.writeMarker({
      format: currentDataFormat,
      writtenBy: version,
      completed: [],
    });
    return {
      from: marker.format,
      to: currentDataFormat,
      applied: pending.map(({ name }) => name),
    };
  };

export const handler = deploymentStep(
  step({
    name: "migrate-data",
    input: MigrateDataInput,
    output: MigrateDataOutput,
    run: inject(dependencies, migrateData),
  }),
);
