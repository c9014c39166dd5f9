import { Stack } from "aws-cdk-lib";
import type { Env } from "#schemas/runtime/env.ts";
import type { ResourceArns, StackResources } from "./resource-arns.ts";
import { defaultSettings, type Settings } from "./settings.ts";

type EnvironmentSources = Pick<StackResources, "tables" | "buckets"> & {
  readonly resourceArns: ResourceArns;
  readonly publicUrl: string;
  readonly settings: Settings;
};

/** Builds all environment variables. Each function receives only those that its manifest entry lists. */
export function buildEnvironment(sources: EnvironmentSources): Env {
  const { tables, buckets, resourceArns, publicUrl, settings } = sources;
  const { account, region, stackName } = Stack.of(tables);
  return {
    TABLE_NAME: tables.work.tableName,
    INSTALLATION_ID: `${account}/${region}/${stackName}`,
    BALLOT_TABLE_NAME: tables.ballots.tableName,
    DOSSIER_BUCKET: buckets.dossiers.bucketName,
    DECISION_BUCKET: buckets.decisions.bucketName,
    NOMINATION_MACHINE_ARN: resourceArns.machines.nomination,
    SESSION_MACHINE_ARN: resourceArns.machines.session,
    DECISION_MACHINE_ARN: resourceArns.machines.decision,
    MAIL_FROM: `${resourceArns.sender.name} <${resourceArns.sender.address}>`,
    MAIL_DAILY_LIMIT: "0",
    HELP_LINE: settings.helpLine,
    OPERATOR_NAME: settings.operatorName ?? "",
    OPERATOR_CONTACT: settings.operatorContact ?? "",
    HOSTING_COUNTRY: settings.hostingCountry ?? "",
    PUBLIC_URL: publicUrl,
    STORE_ORIGIN: `https://${buckets.dossiers.bucketRegionalDomainName}`,
    BALLOT_KEY_ID: resourceArns.keys.ballots,
    STAMP_KEY_ID: resourceArns.keys.stamps,
    ACCESS_KEY_ID: resourceArns.keys.access,
    CHECKPOINT_KEY_ID: resourceArns.keys.checkpoints,
    SIGNING_KEY_ID: resourceArns.keys.decisions,
    FONTS_FOLDER: "/opt", // Where Lambda unpacks a layer.
    SEAL_MODE: settings.sealMode ?? defaultSettings.sealMode,
    TSA_URL: settings.tsaUrl ?? "",
    TRUSTED_PROXIES: settings.trustedProxies ?? "",
    DEMO_PEOPLE: "",
    OWN_ALLIANCE: "",
  };
}
