import { provide } from "#functions/platform/inject.ts";
import { dynamoWebSessions } from "../dynamodb/dynamo-web-sessions.ts";
import { dynamoLinks, storeLink } from "../dynamodb/messaging/dynamo-links.ts";
import { systemClock, systemRandom } from "../system.ts";
import { workTable, accessVerifier, accessSigning } from "./table-and-keys.ts";

export const links = provide("links", () => dynamoLinks(workTable(), () => accessVerifier()()));

export const issueLink = provide(
  "issueLink",
  () => (link) => storeLink(workTable(), { clock: systemClock, random: systemRandom, sign: accessSigning.sign }, link),
);

export const webSessions = provide("webSessions", () =>
  dynamoWebSessions(workTable(), systemClock, systemRandom, accessSigning),
);
