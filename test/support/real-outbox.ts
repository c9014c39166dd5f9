import { buffer } from "node:stream/consumers";
import { vi } from "vitest";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordSigner } from "#functions/adapters/kms/kms-record-signing.ts";
import { sesMailer } from "#functions/adapters/ses/ses-mailer.ts";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { StoredFixture } from "./stored-fixture.ts";

type SesRequest = { EmailTags: [{ Value: string }]; Destination: { ToAddresses: [string] } };

export type RealOutbox = Awaited<ReturnType<typeof startRealOutbox>>;

/** Starts the real mailer on a fixture's table. It decides what is a repeat, what stays queued and which bounces count. */
export async function startRealOutbox(fixture: StoredFixture, dailyLimit = 0) {
  const sent: { id: string; to: string; body: string }[] = [];
  /** While `isDown`, the mail service accepts nothing. */
  const service = { isDown: false };
  const ses = await startLoopbackServer(async (request, response) => {
    const body = String(await buffer(request));
    if (service.isDown) {
      response.writeHead(400, { "x-amzn-ErrorType": "SendingPausedException" }).end("{}");
      return;
    }
    const { EmailTags, Destination } = JSON.parse(body) as SesRequest;
    sent.push({ id: EmailTags[0].Value, to: /[\w.-]+@[\w.-]+/.exec(Destination.ToAddresses[0])![0], body });
    response.end("{}");
  });
  vi.stubEnv("AWS_ENDPOINT_URL_SESV2", ses.url);

  return {
    ports: createMailPorts(fixture, dailyLimit),
    sent,
    service,
    close: () => {
      vi.unstubAllEnvs();
      return ses.close();
    },
  };
}

/** The real mailer and its records. It sends to the SES endpoint in the environment. */
export function createMailPorts(
  fixture: StoredFixture,
  dailyLimit: number,
  table = dynamoWorkTable(localConfig.tables.work),
) {
  const mailer = sesMailer(
    table,
    { ...fixture, sign: kmsRecordSigner(localConfig.keys.access) },
    {
      from: "Suy Tôn <suy-ton@vca.example>",
      helpLine: "024",
      privacyUrl: "https://suyton.example/privacy",
      dailyLimit,
    },
  );
  return { mailer, mailRecords: dynamoMailRecords(table) };
}
