import { DocumentMode } from "../../../schemas/documents/document.ts";
import { provide } from "../../platform/inject.ts";
import { readSetting } from "../../platform/setting.ts";
import { dynamoDecisions } from "../dynamodb/dynamo-decisions.ts";
import { systemClock } from "../system.ts";
import { workTable } from "./table-and-keys.ts";

export const decisions = provide("decisions", () => dynamoDecisions(workTable(), systemClock));

export const mode = provide("mode", () => DocumentMode.parse(readSetting("SEAL_MODE")));
