import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { DeploymentPlan, DeploymentRequest } from "#functions/serving/deployment-step.ts";
import { currentDataFormat, MigrateDataInput } from "#schemas/runtime/data-format.ts";

/** A revision is `format.migrationCount`. */
const formatOf = (revision: string | undefined): number =>
  revision === undefined ? currentDataFormat : Number.parseInt(revision, 10);

/**
 * Translates CloudFormation's request into the migration's input. The request, unlike the table, cannot be forged with
 * write access to the data, so it alone shows which release ran before.
 */
export function planDeployment(request: DeploymentRequest): DeploymentPlan | undefined {
  const { type, id } = request;
  const input = MigrateDataInput.parse(request.input);
  const format = formatOf(request.revision);
  const previousFormat = formatOf(request.previousRevision);
  if (type === "Delete") {
    // CloudFormation deletes a replaced resource only when the update can no longer roll back.
    const isReplaced = format < currentDataFormat;
    return isReplaced ? { input: { ...input, deployment: { action: "commit", id } } } : undefined;
  }

  // Lambda may run a function's old code for a minute after its update. Success would leave the data unmigrated.
  if (format > currentDataFormat) {
    throw new IllegalMove(`Lambda still ran the previous release, which lacks data format ${format}: deploy again`);
  }

  if (type === "Create") return { input: { ...input, deployment: { action: "create", id } } };
  if (previousFormat > format) return { input: { ...input, deployment: { action: "roll-back", id } } };
  return {
    input: {
      ...input,
      previousFormat,
      trustImportedAwards: previousFormat < 4,
      deployment: { action: "update", id },
    },
    replacesResource: previousFormat < currentDataFormat,
  };
}
