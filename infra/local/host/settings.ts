import { devNull } from "node:os";
import type { FunctionSpec } from "#functions/manifest.ts";
import { fontsFolder } from "#infra/installation.ts";
import { type Env, HelpLine, OperatorSettings, TrustedProxies } from "#schemas/runtime/env.ts";
import type { ExternalS3 } from "#schemas/runtime/external-s3.ts";
import { type Access, operator } from "../access.ts";
import { type IndexLag, spreadDelays } from "../emulators/dynamodb/index-lag.ts";
import type { DelayEvent } from "../emulators/s3/event-notifier.ts";
import { StartFailure } from "../errors.ts";
import type { VirtualClock } from "./clock.ts";
import { localConfig } from "./local-config.ts";
import type { MachineArns } from "./machines.ts";

type EnvironmentSources = {
  readonly functions: Readonly<Record<string, FunctionSpec>>;
  readonly access: Access;
  readonly endpoints: Endpoints;
  readonly externalS3?: ExternalS3 | undefined;
  readonly machines: MachineArns;
  readonly publicUrl: string;
  /** In server mode, the site has another address and serves the files too. */
  readonly serverMode?:
    | { readonly publicUrl: string; readonly mailFrom: string; readonly mailDailyLimit: Env["MAIL_DAILY_LIMIT"] }
    | undefined;
  /** Whether browsers reach the file store at `publicUrl`, so that the site needs one port. */
  readonly servesFiles?: boolean;
  readonly seal: Pick<Env, "SEAL_MODE" | "TSA_URL">;
  readonly helpLine: Env["HELP_LINE"];
  readonly operatorSettings: OperatorSettings;
  readonly ownAlliance?: Env["OWN_ALLIANCE"];
  readonly trustedProxies?: Env["TRUSTED_PROXIES"];
  readonly demoPeople: Env["DEMO_PEOPLE"];
};

/**
 * Returns a function that builds a Lambda function's whole environment: its manifest variables, its credentials and the
 * service endpoints. Nothing is inherited from the host.
 */
export const createEnvBuilder =
  ({ functions, access, ...sources }: EnvironmentSources) =>
  (name: string): Readonly<Record<string, string>> => {
    const all = allVariables(sources);
    const { env = [], memory = 512 } = functions[name] ?? {};
    const { accessKeyId, secretAccessKey } = access.credentialsFor(name);
    return {
      ...Object.fromEntries(env.map((key) => [key, all[key]])),
      ...Object.fromEntries(serviceNames.map((service) => [endpointVariables[service], sources.endpoints[service]])),
      ...(sources.externalS3 && { EXTERNAL_S3: JSON.stringify(sources.externalS3) }),
      // The SDK would otherwise apply the user's `~/.aws/config`, such as FIPS endpoints, to the emulators.
      AWS_CONFIG_FILE: devNull,
      AWS_REGION: localConfig.region,
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: secretAccessKey,
      AWS_LAMBDA_FUNCTION_NAME: name,
      AWS_LAMBDA_FUNCTION_MEMORY_SIZE: String(memory),
    };
  };

const allVariables = ({
  endpoints,
  machines,
  publicUrl,
  serverMode,
  servesFiles = false,
  seal,
  helpLine,
  operatorSettings,
  ownAlliance = "",
  trustedProxies = "",
  demoPeople,
}: Omit<EnvironmentSources, "functions" | "access">): Env => ({
  TABLE_NAME: localConfig.tables.work,
  INSTALLATION_ID: "embedded",
  BALLOT_TABLE_NAME: localConfig.tables.ballots,
  DOSSIER_BUCKET: localConfig.buckets.dossiers,
  DECISION_BUCKET: localConfig.buckets.decisions,
  NOMINATION_MACHINE_ARN: machines.nomination,
  SESSION_MACHINE_ARN: machines.session,
  DECISION_MACHINE_ARN: machines.decision,
  MAIL_FROM: serverMode?.mailFrom ?? localConfig.mailFrom,
  MAIL_DAILY_LIMIT: serverMode?.mailDailyLimit ?? "0",
  HELP_LINE: helpLine,
  ...operatorSettings,
  OWN_ALLIANCE: ownAlliance,
  PUBLIC_URL: serverMode?.publicUrl ?? publicUrl,
  STORE_ORIGIN: serverMode?.publicUrl ?? (servesFiles ? publicUrl : new URL(endpoints.s3).origin),
  BALLOT_KEY_ID: localConfig.keys.ballots,
  STAMP_KEY_ID: localConfig.keys.stamps,
  ACCESS_KEY_ID: localConfig.keys.access,
  CHECKPOINT_KEY_ID: localConfig.keys.checkpoints,
  SIGNING_KEY_ID: localConfig.keys.decisions,
  FONTS_FOLDER: fontsFolder,
  ...seal,
  TRUSTED_PROXIES: trustedProxies,
  DEMO_PEOPLE: demoPeople,
});

export function readPort(env: Readonly<Record<string, string | undefined>>): number {
  const text = env["PORT"] ?? "3000";
  const port = Number(text);
  if (/^\d{1,5}$/.test(text) && port <= 65535) return port;
  throw new StartFailure(`PORT is "${text}": it must be a whole number from 0 to 65535`);
}

/** Reads and validates `HELP_LINE`, defaulting to a sample number. */
export function readHelpLine(env: Readonly<Record<string, string | undefined>>): Env["HELP_LINE"] {
  const text = env["HELP_LINE"] ?? "";
  const parsed = HelpLine.safeParse(text === "" ? localConfig.helpLine : text);
  if (parsed.success) return parsed.data;
  throw new StartFailure(`HELP_LINE is "${text}": it ${parsed.error.issues[0]?.message ?? ""}`);
}

export function readOperatorSettings(env: Readonly<Record<string, string | undefined>>): OperatorSettings {
  const { success, data, error } = OperatorSettings.safeParse(
    Object.fromEntries(OperatorSettings.keyof().options.map((name) => [name, env[name] ?? ""])),
  );
  if (success) return data;
  throw new StartFailure(error.issues.map(({ path, message }) => `${path.join(".")} ${message}`).join("; "));
}

export function readTrustedProxies(env: Readonly<Record<string, string | undefined>>): Env["TRUSTED_PROXIES"] {
  const text = env["TRUSTED_PROXIES"] ?? "";
  const { error } = TrustedProxies.safeParse(text);
  if (!error) return text;
  throw new StartFailure(`TRUSTED_PROXIES is "${text}": it ${error.issues[0]?.message ?? ""}`);
}

function readLagMs(env: Readonly<Record<string, string | undefined>>, name: string): number {
  const text = env[name] ?? "";
  if (/^\d{0,9}$/u.test(text)) return Number(text);
  throw new StartFailure(`${name} is "${text}": it must be a whole number of milliseconds, of at most 9 digits`);
}

export function readIndexLag(
  env: Readonly<Record<string, string | undefined>>,
  now: IndexLag["now"],
): IndexLag | undefined {
  const lagMs = readLagMs(env, "INDEX_LAG_MS");
  return lagMs === 0 ? undefined : { now, nextDelayMs: spreadDelays(lagMs) };
}

export function readScanLag(
  env: Readonly<Record<string, string | undefined>>,
  clock: Pick<VirtualClock, "at" | "now">,
): DelayEvent | undefined {
  const lagMs = readLagMs(env, "SCAN_LAG_MS");
  return lagMs === 0 ? undefined : (deliver) => clock.at(clock.now() + lagMs, deliver);
}

/** Without keys in the environment it uses the operator's, which suit an S3 that checks none. */
export function readExternalS3(
  env: Readonly<Record<string, string | undefined>>,
  access: Access,
): ExternalS3 | undefined {
  const endpoint = env[endpointVariables.s3];
  if (!endpoint) return undefined;
  const {
    AWS_ACCESS_KEY_ID: accessKeyId,
    AWS_SECRET_ACCESS_KEY: secretAccessKey,
    AWS_SESSION_TOKEN: sessionToken,
    AWS_REGION: region = "",
  } = env;
  return {
    endpoint,
    region: region === "" ? localConfig.region : region,
    forcePathStyle: true,
    credentials:
      accessKeyId && secretAccessKey
        ? { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) }
        : access.credentialsFor(operator),
  };
}

const serviceNames = ["dynamodb", "s3", "states", "ses", "kms"] as const;

/** An AWS service that the embedded host emulates. */
export type ServiceName = (typeof serviceNames)[number];

/** The endpoint URL of each service. */
export type Endpoints = Readonly<Record<ServiceName, string>>;

/** The AWS SDK's environment variable for overriding each service's endpoint. */
export const endpointVariables: Readonly<Record<ServiceName, string>> = {
  dynamodb: "AWS_ENDPOINT_URL_DYNAMODB",
  s3: "AWS_ENDPOINT_URL_S3",
  states: "AWS_ENDPOINT_URL_SFN",
  ses: "AWS_ENDPOINT_URL_SESV2",
  kms: "AWS_ENDPOINT_URL_KMS",
};
