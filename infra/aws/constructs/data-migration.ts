import type { IFunction } from "aws-cdk-lib/aws-lambda";
import type { Construct } from "constructs";
import { productVersion } from "#infra/program/product-version.ts";
import { currentDataFormat, type MigrateDataInput, migrations } from "#schemas/runtime/data-format.ts";
import { DeploymentStep } from "./deployment-step.ts";

/*
 * The table's marker names the new format only when CloudFormation's cleanup deletes the replaced `MigrationRun`. It
 * waits because the old release answers a rollback's request, and fails if it finds a later format.
 */

/** The stack that a deployment updates, as far as it matters for the migration. */
export type MigrationSource = {
  /** The work table was restored from a backup, so the stack's own history says nothing about its format. */
  readonly isTableAttached?: boolean;
  /** The data format of a deployed stack that has no migration step. */
  readonly previousFormat?: 1 | 2 | undefined;
};

/** The properties of the custom resource. `planDeployment` derives the rest from the revisions. */
export function buildMigrationInputs({ isTableAttached = false, previousFormat }: MigrationSource) {
  const input: MigrateDataInput = { version: productVersion, firstUpgrade: false };
  // The stacks of formats 1 and 2 had no migration step, so they create it. A new stack's table is empty.
  const inputOnCreate: MigrateDataInput = isTableAttached
    ? input
    : { ...input, firstUpgrade: previousFormat !== 2, trustImportedAwards: true, previousFormat };
  return { input, inputOnCreate, revision: `${currentDataFormat}.${migrations.length}` };
}

/** Migrates the work table whenever a deployment brings another version, format or migration. */
export class DataMigration extends DeploymentStep {
  constructor(scope: Construct, id: string, handler: IFunction, source: MigrationSource = {}) {
    super(scope, id, { handler, ...buildMigrationInputs(source) });
  }
}
