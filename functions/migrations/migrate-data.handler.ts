import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { log } from "#functions/platform/logger.ts";
import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { DataFormatStore, MigrationOptions } from "#functions/ports/migrations.ts";
import { deploymentStep } from "#functions/serving/deployment-step.ts";
import { step } from "#functions/serving/step.ts";
import {
  currentDataFormat,
  type FormatMarker,
  MigrateDataInput,
  MigrateDataOutput,
  newerFormatMessage,
  pendingMigrations,
} from "#schemas/runtime/data-format.ts";
import { planDeployment } from "./plan-deployment.ts";

const dependencies = [providers.dataFormat];

/** CloudFormation accepts a response of at most 4,096 bytes. */
const maxReturnedWarnings = 5;

/**
 * Migrates the work table to the current data format. A retry resumes at the unfinished page. A new deployment starts
 * again from the release that it replaces, which may have written rows since.
 */
export async function migrateData(
  { dataFormat: store }: DepsFrom<typeof dependencies>,
  input: MigrateDataInput,
): Promise<MigrateDataOutput> {
  const stored = await store.readMarker();
  const action = input.deployment?.action;
  const storedFormat = stored?.format ?? currentDataFormat;
  const unchanged = { from: storedFormat, to: storedFormat, applied: [] };
  // Failing here would leave the stack in UPDATE_ROLLBACK_FAILED.
  if (action === "roll-back") return unchanged;
  if (stored && stored.format > currentDataFormat) {
    throw new IllegalMove(newerFormatMessage("The table", stored));
  }
  if (action === "commit") {
    if (!stored || pendingMigrations(stored).length > 0) return unchanged;
    await store.writeMarker({ ...stored, format: currentDataFormat, completed: [] });
    return { ...unchanged, to: currentDataFormat };
  }

  const isResumed = stored !== undefined && stored.deploymentId === input.deployment?.id;
  let marker = isResumed ? { ...stored, writtenBy: input.version } : await beginRun(store, input, stored);
  const from = marker.format;
  const options = permittedSigning(input, marker);
  const pending = pendingMigrations(marker).filter((migration) => migration.scope === "table");
  const warnings: string[] = [];
  const warn = (text: string) => {
    log("warn", text, {});
    warnings.push(text);
  };
  for (const { name } of pending) {
    const { cursor, ...started } = marker;
    await store.migrate(name, options, {
      warn,
      position: cursor?.migration === name ? cursor : undefined,
      save: (position) => store.writeMarker({ ...started, cursor: { ...position, migration: name } }),
    });
    marker = { ...started, completed: [...started.completed, name] };
    await store.writeMarker(marker);
  }
  await store.writeMarker(finalMarker(input, marker));
  return {
    from,
    to: currentDataFormat,
    applied: pending.map(({ name }) => name),
    ...(warnings.length > 0 && {
      warnings: { count: warnings.length, first: warnings.slice(0, maxReturnedWarnings) },
    }),
  };
}

/** Decides which format to migrate from, and stores that before any row changes. */
async function beginRun(
  store: DataFormatStore,
  input: MigrateDataInput,
  stored: FormatMarker | undefined,
): Promise<FormatMarker> {
  const { version, deployment, previousFormat, trustImportedAwards } = input;
  const tableFormat = stored?.format ?? (await store.detectFormat());
  const marker = { format: currentDataFormat, writtenBy: version, completed: [] };
  if (tableFormat === undefined) return marker;

  // The stacks of formats 1 and 2 had no migration step, so their upgrade is a Create. Unless the deployment names one
  // of the two, the table tells them apart, as it did at the first attempt.
  const followsOldStack = deployment?.action === "create" && trustImportedAwards === true;
  const origin = followsOldStack
    ? (previousFormat ?? stored?.origin ?? (tableFormat <= 2 ? tableFormat : undefined))
    : undefined;
  const releaseFormat = followsOldStack ? (origin ?? 1) : (previousFormat ?? currentDataFormat);
  const format = Math.min(tableFormat, releaseFormat);
  const begun = { ...marker, format, origin, deploymentId: deployment?.id };
  if (format === currentDataFormat) return begun;
  // The migrations change the evidence that `detectFormat` relies on.
  await store.writeMarker({ ...begun, deploymentId: undefined });
  if (deployment) {
    await store.invalidateRegistryLayout();
    await store.writeMarker(begun);
  }
  return begun;
}

/** The table may withhold a permission that the deployment gave. It can never grant one. */
function permittedSigning(input: MigrateDataInput, { origin }: FormatMarker): MigrationOptions {
  const { firstUpgrade, trustImportedAwards = false, deployment } = input;
  if (deployment?.action !== "create") return { firstUpgrade, trustImportedAwards };
  return {
    firstUpgrade: firstUpgrade && origin === 1,
    trustImportedAwards: trustImportedAwards && origin !== undefined,
  };
}

/**
 * A rollback sends an Update to the previous release, which fails if the marker names a later format. So an update
 * keeps that release's format in the marker until it is committed.
 */
function finalMarker(
  { deployment, previousFormat = currentDataFormat }: MigrateDataInput,
  { writtenBy, origin }: FormatMarker,
): FormatMarker {
  const format = deployment?.action === "update" ? previousFormat : currentDataFormat;
  const completed = pendingMigrations({ format, completed: [] }).map(({ name }) => name);
  return { format, writtenBy, completed, origin };
}

export const handler = deploymentStep(
  step({
    name: "migrate-data",
    input: MigrateDataInput,
    output: MigrateDataOutput,
    runsDuringUpgrade: true,
    run: inject(dependencies, migrateData),
  }),
  { plan: planDeployment },
);
