import type { IFunction } from "aws-cdk-lib/aws-lambda";
import type { Construct } from "constructs";
import {
  currentDataFormat,
  type MigrateDataInput,
  migrations,
} from "../../../schemas/runtime/data-format.ts";
import { productVersion } from "../../product-version.ts";
import { DeploymentStep } from "./deployment-step.ts";

const input: MigrateDataInput = { version: productVersion, firstUpgrade: false };
const inputAfterFormat3: MigrateDataInput = { ...input, trustImportedAwards: true };
/** The stacks of formats 1 and 2 had no migration step. */
const inputOnCreate: MigrateDataInput = { ...inputAfterFormat3, firstUpgrade: true };

/** The step's revision in the releases of format 3. */
const format3Revision = "3.9";

/** Migrates the work table whenever a deployment brings another version, format or migration. */
export class DataMigration extends DeploymentStep {
  constructor(scope: Construct, id: string, handler: IFunction) {
    super(scope, id, {
      handler,
      input,
      inputOnCreate,
      inputOnUpdateFrom: { [format3Revision]: inputAfterFormat3 },
      revision: `${currentDataFormat}.${migrations.length}`,
    });
  }
}
