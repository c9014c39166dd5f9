import type { APIGatewayProxyEventV2 } from "aws-lambda";
import { afterEach, beforeEach, vi } from "vitest";
import { importRegistryFile } from "#functions/adapters/providers.ts";
import type { HttpHandler } from "#functions/serving/http/http-handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anHttpEvent, lambdaContext } from "#test/functions/platform/an-http-event.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { type DatabaseInterceptor, startEmbeddedStores } from "#test/support/embedded-stores.ts";

export const hoa = { id: "hoa", name: "Đinh Thị Hoa", email: "hoa@htx.example" };
export const officerTerm = { role: "officer", organisationId: "htx-a", personId: hoa.id, from: "2021-01-01" };

export const register = (roles: readonly object[], person = hoa) =>
  importRegistryFile.get()(RegistryFile.parse({ people: [person], roles }));

export function passHours(hours: number): void {
  vi.setSystemTime(Date.now() + hours * 3_600_000);
}

/** Gives each test the real providers on an embedded table, in which Hoa is an officer. It is 10 October 2022. */
export function useSignedInSite(intercept?: DatabaseInterceptor): void {
  let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
  beforeEach(async () => {
    stores = await startEmbeddedStores(intercept);
    Object.assign(process.env, {
      TABLE_NAME: stores.tableName,
      BALLOT_TABLE_NAME: stores.ballotTableName,
      ACCESS_KEY_ID: localConfig.keys.access,
      SIGNING_KEY_ID: "unused",
      CHECKPOINT_KEY_ID: "unused",
      DECISION_BUCKET: "unused",
      DOSSIER_BUCKET: "unused",
      NOMINATION_MACHINE_ARN: "unused",
      INSTALLATION_ID: "test",
      PUBLIC_URL: "http://localhost",
      STORE_ORIGIN: "http://localhost",
      SEAL_MODE: "mock",
      HELP_LINE: "024 0000 0000",
      MAIL_FROM: "suy-ton@example.org",
      MAIL_DAILY_LIMIT: "0",
      // A call to a service that is not embedded must not leave the machine.
      AWS_ENDPOINT_URL: stores.dynamodbUrl,
    });
    captureLog();
    vi.useFakeTimers({ now: Date.parse("2022-10-10T01:00:00Z"), toFake: ["Date"] });
    await register([officerTerm]);
  });
  afterEach(async () => {
    vi.useRealTimers();
    await stores.close();
  });
}

export const browserId = "b".repeat(43);

/** Builds a GET, or a POST if there is a form, from an English browser with this session cookie. */
export function aBrowserEvent(path: string, session: string, form?: Record<string, string>): APIGatewayProxyEventV2 {
  return anHttpEvent(form ? "POST" : "GET", path, {
    cookies: [`session=${session}`, `browser=${browserId}`, "language=en"],
    ...(form && {
      headers: { "content-type": "application/x-www-form-urlencoded" },
      body: new URLSearchParams(form).toString(),
    }),
  });
}

export const send = (handler: HttpHandler, ...request: Parameters<typeof aBrowserEvent>) =>
  handler(aBrowserEvent(...request), lambdaContext);
