import type { AttributeValue } from "@aws-sdk/client-dynamodb";
import { unmarshall } from "@aws-sdk/util-dynamodb";
import { createAwsCaller } from "#infra/local/aws-call.ts";
import type { SendDynamodbRequest } from "#infra/local/emulators/dynamodb/authorizer.ts";
import type { Host } from "#infra/local/host/host.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoringScale } from "#schemas/nominations/scale.ts";
import type { Stall, StageRecord } from "#schemas/nominations/stage.ts";
import type { EnteredCalendar } from "#schemas/registry/calendar.ts";
import type * as registry from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import type { OwnAlliance } from "#schemas/runtime/env.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session } from "#schemas/votes/session.ts";

export type Stored = {
  calendar: EnteredCalendar;
  cluster: registry.Cluster;
  /** Each counter is a further attribute. */
  counters: { SK: string; version: number };
  decision: Decision;
  earlierAward: EarlierAward;
  event: NominationEvent;
  file: DossierFile;
  link: Link;
  mail: MailRecord;
  meeting: BlocMeeting;
  nomination: Nomination;
  opinion: WrittenOpinion;
  organisation: registry.Organisation;
  /** Absent until an administrator has chosen a province or the whole country. */
  ownAlliance: { alliance?: OwnAlliance };
  pastAward: registry.PastAward;
  person: registry.Person;
  proposal: Proposal;
  replacement: ReplacementProgress;
  role: registry.PersonRole;
  scale: ScoringScale;
  season: registry.Season;
  session: Session;
  /** A session's voters, nominees or results. */
  part: { PK: string; of: string; round?: number; things: string };
  stage: StageRecord;
  stall: { stall?: Stall };
  submission: ProvinceSubmission;
};
export type Kind = keyof Stored;

/** Matches the partition key, a space and the sort key. */
const keyPatterns: Record<Kind, RegExp> = {
  calendar: /^DAYS-OFF /,
  cluster: /^CLUSTER#\S+ YEAR#/,
  counters: /^OPEN-COUNTS /,
  decision: /^DECISION#\S+ DECISION$/,
  earlierAward: /^ORG#\S+ AWARD-ENTRY#/,
  event: /^NOMINATION#\S+ EVENT#/,
  file: /^NOMINATION#\S+ FILE#/,
  link: /^LINK#\S+ LINK$/,
  mail: /^MAIL#\S+ MAIL$/,
  meeting: /^BLOC-MEETING#\S+ MEETING$/,
  nomination: /^NOMINATION#\S+ NOMINATION$/,
  opinion: / \S*OPINION#/,
  organisation: /^ORG#\S+ ORG$/,
  ownAlliance: /^OWN-ALLIANCE /,
  part: /^SESSION#\S+ SESSION#/,
  pastAward: /^ORG#\S+ AWARD#/,
  person: /^PERSON#\S+ PERSON$/,
  proposal: /^SEAT-PROPOSAL#\S+ SEAT-PROPOSAL$/,
  replacement: /^DECISION#\S+ REPLACEMENT$/,
  role: /^SEAT#/,
  scale: /^SCALES#/,
  season: /^SEASON#\S+ SEASON$/,
  session: /^SESSION#\S+ SESSION$/,
  stage: /^NOMINATION#\S+ STAGE#/,
  stall: /^NOMINATION#\S+ STALL$/,
  submission: /^SUBMISSION#\S+ SUBMISSION$/,
};
const kinds = Object.keys(keyPatterns) as Kind[];

export type Change = {
  [K in Kind]: { kind: K; before: Stored[K] | undefined; after: Stored[K] };
}[Kind];

type Item = Record<string, AttributeValue>;
type Write = { TableName?: string; Item?: Item; Key?: Item; TransactItems?: object[] };

const idOf = ({ PK, SK }: Item) => `${PK?.S} ${SK?.S}`;

export type Records = ReturnType<typeof createRecords>;

/** A copy of the stored records. It reads again only the items that the functions have written. */
export function createRecords() {
  const tables = new Map(kinds.map((kind) => [kind, new Map<string, unknown>()]));
  const written = new Map<string, { kind: Kind; table: string; key: Item }>();
  const fileNames = new Set<string>();
  const noteWrite = (write: Write) => {
    for (const part of write.TransactItems ?? []) Object.values(part).forEach(noteWrite);
    const item = write.Item ?? write.Key;
    const table = write.TableName;
    if (!item || table === undefined) return;
    const kind = kinds.find((candidate) => keyPatterns[candidate].test(idOf(item)));
    if (kind) written.set(idOf(item), { kind, table, key: { PK: item["PK"]!, SK: item["SK"]! } });
  };
  /** In key order, which does not depend on the order of concurrent writes. */
  const all = <K extends Kind>(kind: K) =>
    [...tables.get(kind)!].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, record]) => record as Stored[K]);

  const joinParts = (session: Session): Session => {
    const listOf = (name: string, round?: number) =>
      all("part")
        .filter((part) => part.PK.endsWith(session.id) && part.of === name && part.round === round)
        .flatMap(({ things }) => JSON.parse(things) as never[]);
    if (listOf("electorate").length === 0)
      throw new Error(`The voters of ${session.id} are not stored where the explorer reads them`);
    return {
      ...session,
      electorate: listOf("electorate"),
      candidates: listOf("candidates"),
      results: session.results.map((result) => ({
        ...result,
        candidates: listOf("results", result.round),
      })),
    };
  };

  return {
    all,
    /** Whether any write has contained the name of this file from `makeFile`. */
    mentionsFile: (name: string) => fileNames.has(name),
    find: <K extends Kind>(kind: K, id: string | undefined) =>
      ([...tables.get(kind)!.values()] as Stored[K][]).find((record) => "id" in record && record.id === id),
    watch:
      (send: SendDynamodbRequest): SendDynamodbRequest =>
      async (operation, input) => {
        const response = await send(operation, input);
        if (/Get|Query|Scan/.test(operation)) return response;
        noteWrite(input as Write);
        for (const [name] of JSON.stringify(input).matchAll(/tep-\d+\.\w+/g)) fileNames.add(name);
        return response;
      },
    refresh: async ({ endpoints, access }: Host): Promise<Change[]> => {
      const service = { url: endpoints.dynamodb, name: "dynamodb", target: "DynamoDB_20120810" };
      const call = createAwsCaller(service, access);
      const pending = [...written].sort(([one], [other]) => (one < other ? -1 : 1));
      // A session is joined with its parts, so they come first.
      pending.sort(([, one], [, other]) => Number(other.kind === "part") - Number(one.kind === "part"));
      written.clear();
      const changes: Change[] = [];
      while (pending.length > 0) {
        const batch = pending.splice(0, 100);
        const RequestItems: Record<string, { Keys: Item[]; ConsistentRead: true }> = {};
        for (const [, { table, key }] of batch)
          (RequestItems[table] ??= { Keys: [], ConsistentRead: true }).Keys.push(key);
        const { Responses } = (await call("BatchGetItem", {
          RequestItems,
        })) as { Responses: Record<string, Item[]> };
        const found = new Map(
          Object.values(Responses)
            .flat()
            .map((item) => [idOf(item), unmarshall(item)]),
        );
        for (const [id, { kind }] of batch) {
          const table = tables.get(kind)!;
          const [before, item] = [table.get(id), found.get(id)];
          const after = item && kind === "session" ? joinParts(item as Session) : item;
          if (after) table.set(id, after);
          else table.delete(id);
          if (after) changes.push({ kind, before, after } as Change);
        }
      }
      return changes;
    },
  };
}
