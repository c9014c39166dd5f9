import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { App, type Stack } from "aws-cdk-lib";
import { manifest } from "#functions/manifest.ts";
import { addRealStacks } from "#infra/aws/real-stacks.ts";
import { sampleSettings, type Settings, type UpgradeContext } from "#infra/aws/settings.ts";
import { addStacks } from "#infra/aws/stacks.ts";
import { addTrialStacks } from "#infra/aws/trial/trial-stacks.ts";

/** A resource of a CloudFormation template. */
export type TemplateResource = {
  readonly id: string;
  readonly type: string;
  readonly properties: Readonly<Record<string, unknown>>;
  readonly dependsOn: readonly string[];
  readonly retainedOnDeletion: boolean;
  /** Retained even when the deployment that created it fails. */
  readonly retainedOnFailure: boolean;
};

type Template = {
  readonly Resources: Readonly<
    Record<
      string,
      {
        Type: string;
        Properties?: Readonly<Record<string, unknown>>;
        DeletionPolicy?: string;
        DependsOn?: readonly string[];
      }
    >
  >;
  readonly Outputs: Readonly<Record<string, { Value: unknown }>>;
};

const cdk = JSON.parse(readFileSync(new URL("../../../cdk.json", import.meta.url), "utf8")) as {
  context: Record<string, unknown>;
};

type Options = {
  readonly settings?: Partial<Settings>;
  /** Whether the stack is already deployed, which turns on deletion protection. */
  readonly isDeployed?: boolean;
  readonly isTrial?: boolean;
  readonly maxMemory?: number;
  readonly upgrade?: UpgradeContext;
  /** Takes everything from the values of `-c` and from variables, as the CDK app does. */
  readonly command?: Readonly<Record<"context" | "environment", Readonly<Record<string, string | undefined>>>>;
  /** Modifies the app before synthesis. */
  readonly prepare?: (app: App, product: Stack) => void;
};

let withDefaults: ReturnType<typeof synthesise> | undefined;

/**
 * Synthesises the stacks with stub function code and without the default validation rules. Tests
 * that pass no options share one result, because a synthesis takes seconds.
 */
export const synthesiseStacks = (options?: Options) =>
  options ? synthesise(options) : (withDefaults ??= synthesise({}));

const addChosenStacks = (app: App, bundles: string, options: Options) => {
  const { settings, isDeployed, isTrial, maxMemory, upgrade, command } = options;
  if (command) return addRealStacks(app, bundles, command.environment);
  if (isTrial) return addTrialStacks(app, bundles, { domain: settings?.domain, maxMemory });
  return addStacks(app, { ...sampleSettings, ...settings }, bundles, isDeployed, upgrade);
};

const synthesise = (options: Options) => {
  const folder = mkdtempSync(join(tmpdir(), "suy-ton-synth-"));
  // The CDK's template validator takes most of the time. `npm run synth` and the rehearsal run it.
  process.env["CDK_VALIDATION"] = "false";
  try {
    const bundles = join(folder, "bundles");
    for (const name of Object.keys(manifest)) {
      mkdirSync(join(bundles, name), { recursive: true });
      writeFileSync(join(bundles, name, "index.js"), "exports.handler = () => undefined;\n");
    }
    const app = new App({
      outdir: join(folder, "out"),
      context: {
        ...cdk.context,
        ...options.command?.context,
        // As the CDK command does. It names the file of a nested stack's template.
        "aws:cdk:enable-asset-metadata": true,
      },
    });
    const stacks = addChosenStacks(app, bundles, options);
    options.prepare?.(app, stacks.product);
    const { directory } = app.synth();
    const files = Object.fromEntries(
      readdirSync(directory)
        .filter((file) => file.endsWith(".template.json"))
        .map((file) => [file, readFileSync(join(directory, file), "utf8")]),
    );
    const templates = Object.values(files).map((text) => JSON.parse(text) as Template);
    return {
      /** The text of each template, nested ones included, by file name. */
      files,
      /** Resource count per template. CloudFormation allows 500. */
      counts: templates.map(({ Resources }) => Object.keys(Resources).length),
      resources: templates.flatMap(resourcesOf),
      outputs: Object.assign({}, ...templates.map(({ Outputs }) => Outputs)) as Template["Outputs"],
    };
  } finally {
    delete process.env["CDK_VALIDATION"];
    rmSync(folder, { recursive: true, force: true });
  }
};

const resourcesOf = ({ Resources }: Template): TemplateResource[] =>
  Object.entries(Resources).map(([id, { Type, Properties = {}, DeletionPolicy, DependsOn = [] }]) => ({
    id: stripHashSuffix(id),
    type: Type,
    properties: Properties,
    dependsOn: DependsOn.map(stripHashSuffix),
    retainedOnFailure: DeletionPolicy === "Retain",
    retainedOnDeletion: DeletionPolicy === "Retain" || DeletionPolicy === "RetainExceptOnCreate",
  }));

/** Strips CDK's hash suffix from a logical id. */
const stripHashSuffix = (id: string) => id.replace(/[0-9A-F]{8}$/u, "");

/** Flattens a template value to one line, writing references like `<TablesWork>`. */
export const formatTemplateValue = (value: unknown): string => {
  if (typeof value === "string") return value;
  if (Array.isArray(value)) return value.map(formatTemplateValue).join("");
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if ("Ref" in value) return `<${stripHashSuffix(value.Ref as string)}>`;
  if ("Fn::GetAtt" in value) return `<${stripHashSuffix((value["Fn::GetAtt"] as [string])[0])}>`;
  if ("Fn::Join" in value) return formatTemplateValue((value["Fn::Join"] as [string, unknown])[1]);
  return JSON.stringify(value);
};
