import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { operator } from "#infra/local/access.ts";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import { startS3 } from "#infra/local/emulators/s3/start-s3.ts";
import type { ExternalCode } from "#infra/local/host/functions/function-runner.ts";
import { startHost } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { createFaultProxies, forwardRequest } from "#infra/scenarios/faults/fault-proxies.ts";
import { trialStackName } from "#schemas/runtime/trial.ts";
import { aReadyAccount, startFakeAccount } from "#test/infra/fake-account.ts";
import { runTrialCommand } from "#test/infra/trial/run-trial-command.ts";
import { readAccount } from "../iam/account.ts";

/** A Sunday. The first run crosses midnight and New Year. */
const clockStart = Date.parse("2028-12-31T23:59:30+07:00");

/** Imitates an account in which `template` is deployed: a host on `code`, the mail bucket and CloudFormation. */
export async function startTrialAccount(folder: string, template: string, code: ExternalCode) {
  await using cleanup = new AsyncDisposableStack();
  const { functions } = readAccount(template);
  const mailBucket = functions.get("SignIn")!.variables["TRIAL_MAIL_BUCKET"]!;
  const proxies = cleanup.adopt(createFaultProxies(), ({ close }) => close());
  const mailUrl = Promise.withResolvers<string>();
  const host = await startHost({
    dataDir: join(folder, "data"),
    port: 0,
    clockStart,
    env: { DEMO: "0", INDEX_LAG_MS: "1000", SCAN_LAG_MS: "3000" },
    code: {
      ...code,
      load: (options) => {
        const { variables } = functions.get(options.name)!;
        const { INSTALLATION_ID = "" } = variables;
        return code.load({ ...options, env: { ...variables, ...options.env, INSTALLATION_ID } });
      },
    },
    overrideEndpoints: async (endpoints) => {
      const s3 = await startLoopbackServer(async (request, response) => {
        const target = request.url!.startsWith(`/${mailBucket}/`) ? await mailUrl.promise : endpoints.s3;
        await forwardRequest(target, request, await buffer(request), response);
      });
      cleanup.defer(s3.close);
      return proxies.start({ ...endpoints, s3: s3.url });
    },
  });
  cleanup.defer(host.close);
  mkdirSync(join(folder, "mail"));
  const mail = await startS3({
    folder: join(folder, "mail"),
    clock: host.clock,
    // The manifest has no grant for this bucket. The template's policies judge these calls.
    access: { ...host.access, findCaller: (name) => ({ name, grants: "everything" }) },
    buckets: { dossiers: { name: mailBucket }, decisions: { name: "unused" } },
  });
  cleanup.defer(mail.close);
  mailUrl.resolve(mail.url);
  await loadBaseRegistry(host);

  const aws = aReadyAccount();
  aws.stacks[trialStackName] = "CREATE_COMPLETE";
  aws.outputs = { PublicUrl: host.url, MailBucket: mailBucket, WorkTable: localConfig.tables.work };
  aws.identities["suyton.example"] = { verified: true };
  const { Resources } = JSON.parse(template) as { Resources: Record<string, { Type: string }> };
  aws.resources = Object.entries(Resources).map(([id, { Type }]) => ({
    id,
    type: Type,
    physicalId: id.replace(/^Functions(\w+)Function[0-9A-F]{8}$/u, "$1"),
  }));
  const server = cleanup.use(await startFakeAccount(() => aws));
  const { accessKeyId, secretAccessKey } = host.access.credentialsFor(operator);
  aws.invokeUrl = host.url;
  const env = {
    ...server.env,
    AWS_ENDPOINT_URL_DYNAMODB: host.endpoints.dynamodb,
    AWS_ENDPOINT_URL_S3: mail.url,
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    CLOCK_OFFSET_MS: String(host.clock.offset()),
    NODE_OPTIONS: `--import=${import.meta.resolve("./operator-machine.ts")}`,
  };
  const resources = cleanup.move();
  return {
    host,
    proxies,
    run: (...args: string[]) => runTrialCommand(folder, env, args),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
