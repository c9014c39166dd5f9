import { provide } from "../../platform/inject.ts";
import { dynamoOpinionScans } from "../dynamodb/ballots/dynamo-opinion-scans.ts";
import { dynamoSessions } from "../dynamodb/dynamo-sessions.ts";
import { workTable } from "./table-and-keys.ts";

/** Provides the voting session store. */
export const sessions = provide("sessions", () => dynamoSessions(workTable()));

/** Provides the store for scans of written opinions. */
export const opinionScans = provide("opinionScans", () => dynamoOpinionScans(workTable()));
