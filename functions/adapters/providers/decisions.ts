import { provide } from "../../platform/inject.ts";
import { dynamoDecisions } from "../dynamodb/dynamo-decisions.ts";
import { systemClock } from "../system.ts";
import { workTable } from "./table-and-keys.ts";

export const decisions = provide("decisions", () => dynamoDecisions(workTable(), systemClock));
