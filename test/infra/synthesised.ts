import { App, type Stack } from "aws-cdk-lib";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { manifest } from "../../functions/manifest.ts";
import { sampleSettings, type Settings } from "../../infra/aws/settings.ts";
import { addStacks } from "../../infra/aws/stacks.ts";

/** One resource of a template. */
export type Resource = {
  readonly id: string;
  readonly type: string;
  readonly properties: Readonly<Record<string, unknown>>;
  readonly dependsOn: readonly string[];
  readonly keptOnDeletion: boolean;
  /** Kept even when it was made by a deployment that then failed. */
  readonly leftByFailure: boolean;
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

const cdk = JSON.parse(readFileSync(new URL("../../cdk.json", import.meta.url), "utf8")) as {
  context: Record<string, unknown>;
};

type Options = {
  readonly settings?: Partial<Settings>;
  /** Whether there is something to protect already. */
  readonly stands?: boolean;
  /** Does something to the app before it is synthesised. */
  readonly prepare?: (app: App, product: Stack) => void;
};

/** Both stacks as CloudFormation gets them; functions are left empty, rules are left out. */
export const synthesised = ({ settings, stands, prepare }: Options = {}) => {
  const folder = mkdtempSync(join(tmpdir(), "suy-ton-synth-"));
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
        "@aws-cdk/core:validateAgainstDefaultRules": false,
      },
    });
    const stacks = addStacks(app, { ...sampleSettings, ...settings }, bundles, stands);
    prepare?.(app, stacks.product);
    const assembly = app.synth();
    const templateOf = (stack: string) => assembly.getStackByName(stack).template as Template;
    const templates = [templateOf("suy-ton"), templateOf("suy-ton-mail")];
    return {
      /** Resources of each template, of which CloudFormation takes 500. */
      counts: templates.map(({ Resources }) => Object.keys(Resources).length),
      resources: templates.flatMap(resourcesOf),
      outputs: Object.assign({}, ...templates.map(({ Outputs }) => Outputs)) as Template["Outputs"],
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};

const resourcesOf = ({ Resources }: Template): Resource[] =>
  Object.entries(Resources).map(
    ([id, { Type, Properties = {}, DeletionPolicy, DependsOn = [] }]) => ({
      id: nameOf(id),
      type: Type,
      properties: Properties,
      dependsOn: DependsOn.map(nameOf),
      leftByFailure: DeletionPolicy === "Retain",
      keptOnDeletion: DeletionPolicy === "Retain" || DeletionPolicy === "RetainExceptOnCreate",
    }),
  );

/** A logical id without the digits that CDK adds to it. */
const nameOf = (id: string) => id.replace(/[0-9A-F]{8}$/u, "");

/** A value of a template in one line; `<TablesWork>` is a reference. */
export const inWords = (value: unknown): string => {
  if (typeof value === "string") return value;
  if (Array.isArray(value)) return value.map(inWords).join("");
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if ("Ref" in value) return `<${nameOf(value.Ref as string)}>`;
  if ("Fn::GetAtt" in value) return `<${nameOf((value["Fn::GetAtt"] as [string])[0])}>`;
  if ("Fn::Join" in value) return inWords((value["Fn::Join"] as [string, unknown])[1]);
  return JSON.stringify(value);
};
