/**
 * The keys and indexes of the main DynamoDB table, shared by the CDK stack, the embedded host and the stores. `byPlace`
 * serves lists with one owner (an organisation's nominations, a year's awards), `byHolder` a seat's work by due date,
 * `byQueue` a season's nominations in a stage by waiting time, and `byDue` everything open by due date.
 */
export const workTable = {
  partitionKey: "PK",
  sortKey: "SK",
  timeToLive: "ttl",
  indexes: [
    { name: "byPlace", partitionKey: "placePK", sortKey: "placeSK" },
    { name: "byHolder", partitionKey: "holderPK", sortKey: "holderSK" },
    { name: "byQueue", partitionKey: "queuePK", sortKey: "queueSK" },
    { name: "byDue", partitionKey: "duePK", sortKey: "dueSK" },
  ],
} as const;

/**
 * The keys of the ballot table: voter markers, encrypted ballots and one counter per round. It has no index and no TTL.
 */
export const ballotTable = {
  partitionKey: "PK",
  sortKey: "SK",
  indexes: [],
} as const;

/** The name of an index of the work table. */
export type IndexName = (typeof workTable.indexes)[number]["name"];

/** Key of a row that every table of format 2 has, and no table of format 1. */
export const registryLayoutKey = {
  PK: "REGISTRY-LAYOUT",
  SK: "REGISTRY-LAYOUT",
} as const;

/** DynamoDB's limits on a key of a table or an index, in UTF-8 bytes. No key may be empty. */
export const maxKeyBytes = { partition: 2048, sort: 1024 } as const;

/**
 * The `Limit` of every scan. Without one, the embedded database reads all remaining rows for each page, so that a scan
 * takes quadratic time and blocks other requests.
 */
export const scanPageRows = 500;
