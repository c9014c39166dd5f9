import { SFNClient, StartExecutionCommand } from "@aws-sdk/client-sfn";
import { dynamoNominations } from "../../functions/adapters/dynamodb/dynamo-nominations.ts";
import { dynamoSessions } from "../../functions/adapters/dynamodb/dynamo-sessions.ts";
import { dynamoWorkTable } from "../../functions/adapters/dynamodb/work-table.ts";
import { createCsrfToken } from "../../functions/platform/authentication.ts";
import { pollUntil } from "../../infra/local/demo/browser.ts";
import { machineArn, localConfig } from "../../infra/local/local-config.ts";
import { seedNominationAtCouncil } from "../functions/audit/new-nomination.ts";
import { operatorClientConfig, startSeasonHost, type SeasonHost } from "../journeys/season-host.ts";
import { aCandidate, anId, aSession, aVoter } from "../support/a-session.ts";
import type { Figure } from "./figure.ts";
import { median, percentile } from "./percentile.ts";

const subject = "ballots over HTTP";
const voters = 30;
const nominees = 60;
const sessionId = anId("s", 1);

/** Measures 30 voters casting ballots on 60 nominees concurrently, each through an emailed link. */
export const measureBallotsOverHttp = async (): Promise<Figure[]> => {
  await using host = await startSeasonHost();
  await openVote(host);
  const links = await pollUntil("thirty links", async () => {
    const found = (await host.mailbox?.list())?.flatMap(({ text }) => {
      const [, path, token = ""] = /(\/ballot\/([\w-]{43}))/.exec(text) ?? [];
      return path === undefined ? [] : [{ url: host.url + path, nonce: createCsrfToken(token) }];
    });
    return found?.length === voters ? found : undefined;
  });
  // Opens every ballot page first, so that the casts hit warm functions.
  const pages: number[] = [];
  for (const { url } of links) pages.push(await timedFetch(url));

  const begun = performance.now();
  const casts = await Promise.all(
    links.map(({ url, nonce }, at) =>
      timedFetch(url, { method: "POST", body: ballotForm(at, nonce) }),
    ),
  );
  const cast = performance.now() - begun;
  await pollUntil("the count", async () => {
    const head = (await host.items("work")).find(
      ({ PK, SK }) => PK === `SESSION#${sessionId}` && SK === "SESSION",
    );
    return head?.["state"] !== "open" ? true : undefined;
  });
  const tallyMs = performance.now() - begun - cast;
  const figure = (name: string, value: number, unit: Figure["unit"]): Figure => ({
    subject,
    figure: name,
    value,
    unit,
  });
  return [
    figure("the page of 60 nominees, p50", median(pages), "ms"),
    figure("a cast, 30 at once, p50", median(casts), "ms"),
    figure("a cast, 30 at once, p95", percentile(casts, 0.95), "ms"),
    figure("all 30 cast, from the first byte", cast / 1000, "s"),
    figure("from the last ballot to the saved count", tallyMs / 1000, "s"),
  ];
};

const ballotForm = (voter: number, nonce: string) =>
  new URLSearchParams([
    ["nonce", nonce],
    ["step", "cast"],
    ...Array.from({ length: nominees }, (_, at): [string, string] => [
      `choice-${anId("n", at + 1)}`,
      (voter + at) % 7 === 0 ? "disagree" : "agree",
    ]),
  ]);

const timedFetch = async (url: string, init?: RequestInit): Promise<number> => {
  const begun = performance.now();
  const response = await fetch(url, { ...init, redirect: "manual" });
  const text = await response.text();
  if (response.status >= 400) throw new Error(`${response.status}: ${text.slice(0, 2_000)}`);
  return performance.now() - begun;
};

const members = Array.from({ length: voters }, (_, at) => {
  const voter = { ...aVoter(at + 1), organisationId: "lien-minh-htx-viet-nam" };
  return { voter: { ...voter, role: "council-member" as const }, id: voter.personId };
});

/**
 * Opens a voting session by writing straight to the table, since creating 60 dossiers is not being
 * measured.
 */
const openVote = async (host: SeasonHost): Promise<void> => {
  await host.invoke("LoadRegistry", {
    people: members.map(({ id, voter: { name, email } }) => ({ id, name, email })),
    roles: members.map(({ id, voter: { role, organisationId } }) => ({
      role,
      organisationId,
      personId: id,
      from: "2021-01-01",
    })),
  });
  const before = { ...process.env };
  const { endpoint, region, credentials } = operatorClientConfig(host, "dynamodb");
  Object.assign(process.env, {
    AWS_REGION: region,
    AWS_ACCESS_KEY_ID: credentials.accessKeyId,
    AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
    AWS_ENDPOINT_URL_DYNAMODB: endpoint,
  });
  try {
    const table = dynamoWorkTable(localConfig.tables.work);
    const nominations = dynamoNominations(table);
    for (let number = 1; number <= nominees; number += 1) {
      await seedNominationAtCouncil({ nominations }, number);
    }
    const candidates = Array.from({ length: nominees }, (_, at) =>
      aCandidate(at + 1, { visit: 1 }),
    );
    await dynamoSessions(table).save(
      aSession(
        {},
        {
          id: sessionId,
          opensAt: "2022-10-01T01:00:00.000Z",
          candidates,
          electorate: members.map(({ voter }) => voter),
        },
      ),
    );
  } finally {
    process.env = before;
  }
  const client = new SFNClient(operatorClientConfig(host, "states"));
  await client.send(
    new StartExecutionCommand({
      stateMachineArn: machineArn("session"),
      name: sessionId,
      input: JSON.stringify({ sessionId, round: 1, secondsToAnswer: 3_600 }),
    }),
  );
  client.destroy();
};
