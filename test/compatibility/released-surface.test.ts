// @module-tag premerge

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import * as z from "zod";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { checkSettings, readRawSettings } from "#infra/aws/settings.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { LinkPurpose } from "#schemas/auth/link.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { importClosure } from "./import-closure.ts";
import { released } from "./released.ts";
import { schemaFacts } from "./schema-facts.ts";

const root = join(import.meta.dirname, "../..");

const codeReachedFrom = (file: string): string => [...importClosure(join(root, file)).values()].join("\n");

describe("released commands", () => {
  const { scripts } = z
    .object({ scripts: z.record(z.string(), z.string()) })
    .parse(JSON.parse(readFileSync(join(root, "package.json"), "utf8")));
  const codeOfScript = (name: string): string =>
    (scripts[name]?.match(/\S+\.ts\b/gu) ?? []).map(codeReachedFrom).join("\n");

  it.each(Object.entries(released.commands))("npm run %s exists with its flags", (name, flags) => {
    expect(scripts).toHaveProperty([name]);
    const code = flags.length === 0 ? "" : codeOfScript(name);
    // A flag is either compared as a literal or declared as a `parseArgs` option.
    const isRead = (flag: string) => new RegExp(`"--${flag}"|\\b${flag}"?: \\{\\s*type:`).test(code);
    expect(flags.filter((flag) => !isRead(flag))).toEqual([]);
  });

  it("npm start reads every released variable", () => {
    const code = codeOfScript("start");
    // A variable is either looked up, or destructured with a default.
    const isRead = (name: string) => new RegExp(`["'.]${name}\\b|\\b${name} = `).test(code);
    expect(released.hostVariables.filter((name) => !isRead(name))).toEqual([]);
  });
});

describe("released deployment settings", () => {
  const required: Readonly<Record<string, string>> = {
    domain: "suyton.example",
    mailFrom: "Suy Tôn <khong-tra-loi@suyton.example>",
    helpLine: "024 0000 0000",
    alarmEmail: "canh-bao@suyton.example",
  };
  const all: Readonly<Record<string, string>> = {
    ...required,
    adminEmail: "quan-tri@suyton.example",
    publicUrl: "https://suyton.example",
    sealMode: "configured",
    tsaUrl: "https://tsa.example",
  };

  it.each([required, all])("are accepted as CDK context", (settings) => {
    expect(checkSettings(readRawSettings((key) => settings[key], {}))).toMatchObject({ settings });
  });

  it("are accepted as environment variables", () => {
    const environment = Object.fromEntries(
      Object.entries(released.deploymentSettings).map(([key, variable]) => [variable, all[key]]),
    );
    const given = readRawSettings(() => undefined, environment);
    expect(checkSettings(given)).toMatchObject({ settings: all });
  });
});

describe("released routes", () => {
  const routes = Object.values<FunctionSpec>(manifest).flatMap(expandRoutes);
  /** A path parameter may be renamed without any client noticing. */
  const shapeOf = (path: string) => path.replaceAll(/\{\w+(\+?)\}/gu, "{$1}");
  const handlerOf = (route: string): string | undefined => {
    const [method = "", path = ""] = route.split(" ");
    return routes.find((one) => [method, "ANY"].includes(one.method) && shapeOf(one.path) === shapeOf(path))?.file;
  };
  /**
   * A field name appears as a string literal or as a key of a schema or form. A name that contains an id appears as
   * a template or a prefix.
   */
  const patternOf = (field: string): RegExp => {
    if (field.startsWith("*")) return new RegExp(`\\}${field.slice(1)}\``);
    if (!field.endsWith("*")) return new RegExp(`"${field}"|\\b${field}: (z|field)\\.`);
    const prefix = field.slice(0, -2);
    return new RegExp(`\`${prefix}-\\$\\{|"${prefix}-?"`);
  };

  /** The table now offers everybody, as `?ticked=all` did. */
  const isNowDefault = (route: string, field: string) =>
    route === "GET /review/{link}/{nomination}" && field === "ticked";

  it.each(Object.entries(released.routes))("%s has a handler that reads its fields", (route, fields) => {
    const handler = handlerOf(route);
    if (handler === undefined) throw new Error(`The manifest has no route ${route}`);
    const code = fields.length === 0 ? "" : codeReachedFrom(handler);
    expect(fields.filter((field) => !patternOf(field).test(code) && !isNowDefault(route, field))).toEqual([]);
  });

  it.each(released.linkPurposes)("an emailed /%s link can be stored and opened", (purpose) => {
    expect(LinkPurpose.options).toContain(purpose);
    expect(handlerOf(`GET /${purpose}/{link}`)).toBeDefined();
  });
});

describe("a released registry file", () => {
  const facts = schemaFacts(z.toJSONSchema(RegistryFile, { io: "input", unrepresentable: "any" }), "input", "registry");

  it("keeps every field, type and value", () => {
    expect(released.registryFileFacts.filter((fact) => !facts.includes(fact))).toEqual([]);
  });

  it("requires no new field", () => {
    const fieldsIn = (list: readonly string[]) => list.flatMap((fact) => /^(.*) exists$/u.exec(fact)?.[1] ?? []);
    const known = new Set(["registry", ...fieldsIn(released.registryFileFacts)]);
    const parentOf = (field: string) => field.replace(/(\[\])?\.\w+$/u, "");
    const newlyRequired = fieldsIn(facts).filter(
      (field) => !known.has(field) && known.has(parentOf(field)) && !facts.includes(`${field} may be omitted`),
    );
    expect(newlyRequired).toEqual([]);
  });
});
