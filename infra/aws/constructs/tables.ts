import type { RemovalPolicy } from "aws-cdk-lib";
import { AttributeType, BillingMode, Table, TableEncryption } from "aws-cdk-lib/aws-dynamodb";
import type { IKey } from "aws-cdk-lib/aws-kms";
import { Construct } from "constructs";
import { ballotTable, workTable } from "#schemas/runtime/tables.ts";
import { acknowledge } from "../acknowledge.ts";

type Keys = { readonly partitionKey: string; readonly sortKey: string };

interface TablesProps {
  readonly key: IKey;
  /** Whether deletion protection is on. */
  readonly isProtected: boolean;
  readonly removalPolicy: RemovalPolicy;
  readonly restoredTable: string | undefined;
}

/** The DynamoDB work table and ballot table, built from the definitions shared with the local host. */
export class Tables extends Construct {
  /** The work table in use. The stack keeps its own beside a restored one, so no data is deleted. */
  readonly work: Pick<Table, "tableArn" | "tableName">;
  readonly ballots: Table;

  constructor(scope: Construct, id: string, { key, isProtected, removalPolicy, restoredTable }: TablesProps) {
    super(scope, id);

    const defaults = {
      billingMode: BillingMode.PAY_PER_REQUEST,
      encryption: TableEncryption.CUSTOMER_MANAGED,
      encryptionKey: key,
      deletionProtection: isProtected,
      removalPolicy,
    };

    const own = new Table(this, "Work", {
      ...defaults,
      ...keySchema(workTable),
      pointInTimeRecoverySpecification: { pointInTimeRecoveryEnabled: true },
      timeToLiveAttribute: workTable.timeToLive,
    });
    for (const { name, ...keys } of workTable.indexes) {
      own.addGlobalSecondaryIndex({ indexName: name, ...keySchema(keys) });
    }
    this.work = restoredTable === undefined ? own : Table.fromTableName(this, "Restored", restoredTable);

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
