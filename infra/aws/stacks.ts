import { CfnOutput, Stack, type App, type StackProps } from "aws-cdk-lib";
import { AnyPrincipal, Effect, PolicyStatement, type IRole } from "aws-cdk-lib/aws-iam";
import type { Key } from "aws-cdk-lib/aws-kms";
import type { Construct } from "constructs";
import { manifest } from "../../functions/manifest.ts";
import type { Env } from "../../schemas/env.ts";
import { Alarms } from "./constructs/alarms.ts";
import { Buckets } from "./constructs/buckets.ts";
import { DataMigration } from "./constructs/data-migration.ts";
import { Happenings } from "./constructs/happenings.ts";
import { Keys } from "./constructs/keys.ts";
import { Machines } from "./constructs/machines.ts";
import { MalwareScan } from "./constructs/malware-scan.ts";
import { ProductFunctions } from "./constructs/product-functions.ts";
import { RegistryLoad } from "./constructs/registry-load.ts";
import { Tables } from "./constructs/tables.ts";
import { Website } from "./constructs/website.ts";
import { MailStack, senderOf } from "./mail-stack.ts";
import { placesOf, type Parts, type Places } from "./places.ts";
import type { Settings } from "./settings.ts";

/**
 * Puts both stacks into an app. What does not stand yet is not protected: a first attempt that fails has to be
 * cleared away before the second.
 */
export const addStacks = (app: App, settings: Settings, bundlesFolder: string, stands = true) => {
  const mail = new MailStack(app, "suy-ton-mail", {
    domain: settings.domain,
    description: "Suy Ton: the domain that mails come from",
  });
  const product = new SuyTonStack(app, "suy-ton", {
    settings,
    bundlesFolder,
    stands,
    description: "Suy Ton: award nominations of the Vietnam Cooperative Alliance",
    terminationProtection: stands,
  });
  product.addStackDependency(mail);
  return { mail, product };
};

/** What one deployment is made from. */
interface SuyTonStackProps extends StackProps {
  readonly settings: Settings;
  /** Holds one folder of bundled code per function, named as in the manifest. */
  readonly bundlesFolder: string;
  /** Whether there is something to protect. */
  readonly stands: boolean;
}

/** Everything on AWS. */
class SuyTonStack extends Stack {
  constructor(
    scope: Construct,
    id: string,
    { settings, bundlesFolder, stands, ...props }: SuyTonStackProps,
  ) {
    super(scope, id, props);
    // CDK lets a function wait for its role by name as well as by use: that is harmless.
    this.templateOptions.metadata = { "cfn-lint": { config: { ignore_checks: ["W3005"] } } };
    const sender = senderOf(this, settings);

    const website = new Website(this, "Website");
    const publicUrl = settings.publicUrl ?? website.api.apiEndpoint;
    const keys = new Keys(this, "Keys");
    const tables = new Tables(this, "Tables", { key: keys.records, stands });
    const buckets = new Buckets(this, "Buckets", { key: keys.records, publicUrl });
    const places = placesOf({ keys, tables, buckets, sender });

    const functions = new ProductFunctions(this, "Functions", {
      manifest,
      bundlesFolder,
      places,
      settings: environmentOf({ tables, buckets, places, publicUrl, settings }),
    });
    reserveKey(keys.ballots, opening, functions.holding("open ballots"));
    reserveKey(keys.stamps, ["kms:Sign"], functions.holding("stamp ballots"));
    reserveKey(keys.access, ["kms:Sign"], functions.holding("stamp access"));
    reserveKey(keys.checkpoints, ["kms:Sign"], functions.holding("sign checkpoints"));
    reserveKey(keys.decisions, ["kms:Sign"], functions.holding("sign decisions"));

    const machines = new Machines(this, "Machines", { functions });
    const happenings = new Happenings(this, "Happenings", {
      bucketName: buckets.dossiers.bucketName,
    });
    new MalwareScan(this, "MalwareScan", {
      bucket: buckets.dossiers,
      prefix: "incoming/",
      key: keys.records,
    });
    for (const [name, made] of functions.all) {
      website.route(name, made);
      happenings.bring(name, made);
    }
    const migration = new DataMigration(this, "Migration", functions.named("MigrateData").lambda);
    // No function of the previous release may still write the old format.
    migration.node.addDependency(functions);
    const registry = new RegistryLoad(this, "Registry", {
      loader: functions.named("LoadRegistry").lambda,
      firstAdministrator: settings.adminEmail,
    });
    registry.node.addDependency(migration);
    new Alarms(this, "Alarms", {
      email: settings.alarmEmail,
      key: keys.records,
      website,
      functions: functions.all,
      machines: machines.all,
      failed: happenings.failed,
      bucketName: buckets.dossiers.bucketName,
    });

    this.#say("PublicUrl", publicUrl, "Where people reach the pages");
    this.#say("RegistryLoaded", registry.result, "What loading the registry answered");
    this.#say(
      "DataMigrated",
      migration.result,
      "The data format before and after the last migration",
    );
  }

  #say(id: string, value: string, description: string): void {
    new CfnOutput(this, id, { value, description });
  }
}

type Sources = Pick<Parts, "tables" | "buckets"> & {
  readonly places: Places;
  readonly publicUrl: string;
  readonly settings: Pick<Settings, "helpLine" | "sealMode" | "tsaUrl">;
};

/** Every setting of the functions, once; each is given only those that the manifest lists for it. */
const environmentOf = (sources: Sources): Env => {
  const { tables, buckets, places, publicUrl, settings } = sources;
  return {
    TABLE_NAME: tables.work.tableName,
    BALLOT_TABLE_NAME: tables.ballots.tableName,
    DOSSIER_BUCKET: buckets.dossiers.bucketName,
    DECISION_BUCKET: buckets.decisions.bucketName,
    NOMINATION_MACHINE_ARN: places.machines.nomination,
    SESSION_MACHINE_ARN: places.machines.session,
    DECISION_MACHINE_ARN: places.machines.decision,
    MAIL_FROM: `${places.sender.name} <${places.sender.address}>`,
    HELP_LINE: settings.helpLine,
    PUBLIC_URL: publicUrl,
    STORE_ORIGIN: `https://${buckets.dossiers.bucketRegionalDomainName}`,
    BALLOT_KEY_ID: places.keys.ballots,
    STAMP_KEY_ID: places.keys.stamps,
    ACCESS_KEY_ID: places.keys.access,
    CHECKPOINT_KEY_ID: places.keys.checkpoints,
    SIGNING_KEY_ID: places.keys.decisions,
    SEAL_MODE: settings.sealMode ?? "mock", // Until the Alliance brings its own seal and certificate.
    TSA_URL: settings.tsaUrl ?? "",
    DEMO_PEOPLE: "",
  };
};

/** Every way by which a ballot box's private key could come out of the key that wraps it. */
const opening = ["kms:Decrypt", "kms:ReEncryptFrom", "kms:GenerateDataKeyPair", "kms:CreateGrant"];

/**
 * Lets these roles alone use a key in these ways. A denial in the key's own policy also holds against
 * administrators, who would have to change the key first, and that is seen.
 */
const reserveKey = (key: Key, actions: readonly string[], roles: readonly IRole[]): void => {
  key.addToResourcePolicy(
    new PolicyStatement({
      sid: "TheseRolesOnly",
      effect: Effect.DENY,
      principals: [new AnyPrincipal()],
      actions: [...actions],
      resources: ["*"], // In a key's policy this is the key itself.
      conditions: { ArnNotEquals: { "aws:PrincipalArn": roles.map(({ roleArn }) => roleArn) } },
    }),
  );
};
