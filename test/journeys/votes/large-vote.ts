import { SFNClient, StartExecutionCommand } from "@aws-sdk/client-sfn";
import { dynamoSessions } from "#functions/adapters/dynamodb/dynamo-sessions.ts";
import { dynamoNominations } from "#functions/adapters/dynamodb/nominations/dynamo-nominations.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { machineArn, localConfig } from "#infra/local/host/local-config.ts";
import type { Session } from "#schemas/votes/session.ts";
import { seedNominationAtCouncil } from "#test/functions/audit/new-nomination.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";
import { operatorClientConfig, type SeasonHost } from "../support/season-host.ts";

export const sessionId = anId("s", 1);

/** The subject of the email that confirms a ballot starts with this. */
export const receiptSubject = "Đã nhận phiếu";

/** A voter's emailed link, and the completed form that casts the ballot. */
export type Ballot = { readonly url: string; readonly form: URLSearchParams };

type VoteSize = { readonly voters: number; readonly nominees: number };

/** Opens a vote of any size. It writes straight to the table, to skip the dossiers' paths. */
export const openLargeVote = async (host: SeasonHost, { voters, nominees }: VoteSize): Promise<Ballot[]> => {
  const electorate = Array.from({ length: voters }, (_, index) => ({
    ...aVoter(index + 1),
    organisationId: "lien-minh-htx-viet-nam",
    role: "council-member" as const,
  }));
  await host.invoke("LoadRegistry", {
    people: electorate.map(({ personId, name, email }) => ({ id: personId, name, email })),
    roles: electorate.map(({ personId, role, organisationId }) => ({
      role,
      organisationId,
      personId,
      from: "2021-01-01",
    })),
  });
  const candidates = Array.from({ length: nominees }, (_, index) => aCandidate(index + 1, { visit: 1 }));
  await withWorkTable(host, async (table) => {
    const nominations = dynamoNominations(table);
    for (let number = 1; number <= nominees; number += 1) await seedNominationAtCouncil({ nominations }, number);
    const opensAt = "2022-10-01T01:00:00.000Z";
    await dynamoSessions(table).save(aSession({}, { id: sessionId, opensAt, candidates, electorate }));
  });
  const client = new SFNClient(operatorClientConfig(host, "states"));
  await client.send(
    new StartExecutionCommand({
      stateMachineArn: machineArn("session"),
      name: sessionId,
      input: JSON.stringify({ sessionId, round: 1, secondsToAnswer: 3_600 }),
    }),
  );
  client.destroy();
  await host.settled();
  // On a slow machine, the workflow's step leaves the last invitations to `SendMail`.
  await host.advanceTime(120_000);

  const mails = (await host.mailbox?.list()) ?? [];
  const tokens = new Set(mails.flatMap(({ text }) => /\/ballot\/([\w-]{43})/u.exec(text)?.[1] ?? []));
  if (tokens.size !== voters) throw new Error(`${tokens.size} of ${voters} voters were invited`);
  return [...tokens].map((token, voter) => ({
    url: `${host.url}/ballot/${token}`,
    form: new URLSearchParams([
      ["nonce", createCsrfToken(token)],
      ["step", "cast"],
      ...candidates.map(({ nominationId }, index): [string, string] => [
        `choice-${nominationId}`,
        (voter + index) % 7 === 0 ? "disagree" : "agree",
      ]),
    ]),
  }));
};

/** Reads the vote's session from the host's table. */
export const loadLargeVote = (host: SeasonHost): Promise<Session | undefined> =>
  withWorkTable(host, (table) => dynamoSessions(table).find(sessionId));

/** The adapters take their endpoint and credentials from the environment. */
const withWorkTable = async <Result>(
  host: SeasonHost,
  use: (table: ReturnType<typeof dynamoWorkTable>) => Promise<Result>,
): Promise<Result> => {
  const { endpoint, region, credentials } = operatorClientConfig(host, "dynamodb");
  const settings = {
    AWS_REGION: region,
    AWS_ACCESS_KEY_ID: credentials.accessKeyId,
    AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
    AWS_ENDPOINT_URL_DYNAMODB: endpoint,
  };
  const before = { ...process.env };
  Object.assign(process.env, settings);
  try {
    return await use(dynamoWorkTable(localConfig.tables.work));
  } finally {
    for (const name of Object.keys(settings)) Reflect.deleteProperty(process.env, name);
    Object.assign(process.env, before);
  }
};
