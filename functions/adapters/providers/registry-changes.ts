import { provide } from "#functions/platform/inject.ts";
import { dynamoAwardRegister } from "../dynamodb/awards/dynamo-award-register.ts";
import { dynamoEarlierAwards } from "../dynamodb/awards/dynamo-earlier-awards.ts";
import { dynamoImportedAwards } from "../dynamodb/awards/dynamo-imported-awards.ts";
import { dynamoRegistrySheets } from "../dynamodb/registry/dynamo-registry-sheets.ts";
import { dynamoSeatChanges } from "../dynamodb/seats/dynamo-seat-changes.ts";
import { systemClock } from "../system.ts";
import { workTable, accessVerifier } from "./table-and-keys.ts";

/** Provides the awards from registry files, checked against their signatures. */
export const importedAwards = provide("importedAwards", () =>
  dynamoImportedAwards(workTable(), () => accessVerifier()()),
);

export const registrySheets = provide("registrySheets", () => dynamoRegistrySheets(workTable(), systemClock));

export const seatChanges = provide("seatChanges", () => dynamoSeatChanges(workTable()));

export const awardRegister = provide("awardRegister", () => dynamoAwardRegister(workTable()));

export const earlierAwards = provide("earlierAwards", () => dynamoEarlierAwards(workTable(), systemClock));

/** Provides the parser for uploaded spreadsheets. */
export const readTable = provide("readTable", () => async (file, search) => {
  const { readSpreadsheet } = await import("../spreadsheets/read-table.ts");
  return readSpreadsheet(file, search);
});
