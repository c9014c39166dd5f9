import { RemovalPolicy } from "aws-cdk-lib";
import { AttributeType, BillingMode, Table, TableEncryption } from "aws-cdk-lib/aws-dynamodb";
import type { IKey } from "aws-cdk-lib/aws-kms";
import { Construct } from "constructs";
import { ballotTable, workTable } from "../../../schemas/runtime/tables.ts";
import { acknowledge } from "../acknowledge.ts";

type Keys = { readonly partitionKey: string; readonly sortKey: string };

/** The encryption key, and whether deletion protection is on. */
interface TablesProps {
  readonly key: IKey;
  readonly isProtected: boolean;
}

/**
 * The DynamoDB work table and ballot table, built from the definitions shared with the local host.
 */
export class Tables extends Construct {
  readonly work: Table;
  readonly ballots: Table;

  constructor(scope: Construct, id: string, { key, isProtected }: TablesProps) {
    super(scope, id);

    const defaults = {
      billingMode: BillingMode.PAY_PER_REQUEST,
      encryption: TableEncryption.CUSTOMER_MANAGED,
      encryptionKey: key,
      deletionProtection: isProtected,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    };
    this.work = new Table(this, "Work", {
      ...defaults,
      ...keySchema(workTable),
      pointInTimeRecoverySpecification: { pointInTimeRecoveryEnabled: true },
      timeToLiveAttribute: workTable.timeToLive,
    });
    for (const { name, ...keys } of workTable.indexes) {
      this.work.addGlobalSecondaryIndex({ indexName: name, ...keySchema(keys) });
    }
    this.ballots = new Table(this, "Ballots", { ...defaults, ...keySchema(ballotTable) });
    acknowledge(this.ballots, {
      "AwsSolutions-DDB3":
        "Copies of two moments would show which ballot came with which voter, so no history is kept.",
    });
  }
}

const keySchema = ({ partitionKey, sortKey }: Keys) => ({
  partitionKey: { name: partitionKey, type: AttributeType.STRING },
  sortKey: { name: sortKey, type: AttributeType.STRING },
});
