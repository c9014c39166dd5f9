import type { IFunction } from "aws-cdk-lib/aws-lambda";
import type { Construct } from "constructs";
import {
  currentDataFormat,
  type MigrateDataInput,
  migrations,
} from "../../../schemas/runtime/data-format.ts";
import { productVersion } from "../../product-version.ts";
import { DeploymentStep } from "./deployment-step.ts";

const migrationInput = (firstUpgrade: boolean): MigrateDataInput => ({
  version: productVersion,
  firstUpgrade,
});

/** Migrates the work table whenever a deployment brings another version, format or migration. */
export class DataMigration extends DeploymentStep {
  constructor(scope: Construct, id: string, handler: IFunction) {
    super(scope, id, {
      handler,
      input: migrationInput(false),
      inputOnCreate: migrationInput(true),
      revision: `${currentDataFormat}.${migrations.length}`,
    });
  }
}
