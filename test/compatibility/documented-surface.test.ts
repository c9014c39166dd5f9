import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import * as z from "zod";
import { handler as apiHandler } from "#functions/api/handle-api-request.handler.ts";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { settingVariables } from "#infra/aws/settings.ts";
import { commands } from "#infra/cli/commands.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { LinkPurpose } from "#schemas/auth/link.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anHttpEvent, lambdaContext } from "#test/functions/platform/an-http-event.ts";
import { useSignedInSite } from "#test/functions/serving/signed-in-site.ts";
import { openApiFacts, schemaFacts } from "./schema-facts.ts";

const listPath = (name: string) => join(import.meta.dirname, "surface", `${name}.txt`);
const readList = (name: string) => readFileSync(listPath(name), "utf8").split("\n").filter(Boolean);

/** Fails for a listed fact that no longer holds, also with `-u`, which only adds the new ones. */
async function expectListKept(name: string, facts: readonly string[]): Promise<void> {
  const current = new Set(facts);
  const lost = readList(name).filter((fact) => !current.has(fact));
  expect(lost, "Write the step in infra/UPGRADING.md, and delete these lines by hand").toEqual([]);
  await expect(`${[...current].toSorted().join("\n")}\n`).toMatchFileSnapshot(listPath(name));
}

describe("the OpenAPI document", () => {
  useSignedInSite();

  it("keeps its operations, parameters and fields", async () => {
    const event = anHttpEvent("GET", "/api/v1/openapi.json");
    const { body = "" } = await apiHandler(event, lambdaContext);
    await expectListKept("api", openApiFacts(JSON.parse(body)));
  });
});

describe("the registry file", () => {
  const facts = schemaFacts(z.toJSONSchema(RegistryFile, { io: "input", unrepresentable: "any" }), "input", "registry");

  it("keeps its fields, and requires no new one", async () => {
    const fieldsIn = (list: readonly string[]) => list.flatMap((fact) => /^(.*) exists$/u.exec(fact)?.[1] ?? []);
    const known = new Set(["registry", ...fieldsIn(readList("registry-file"))]);
    const parentOf = (field: string) => field.replace(/(\[\])?\.\w+$/u, "");
    const newlyRequired = fieldsIn(facts).filter(
      (field) => !known.has(field) && known.has(parentOf(field)) && !facts.includes(`${field} may be omitted`),
    );
    expect(newlyRequired).toEqual([]);
    await expectListKept("registry-file", facts);
  });
});

it("keeps the commands with their flags, variables and settings", async () => {
  // A command's help lists its variables at the start of indented lines.
  const variablesIn = (help: string) =>
    (help.match(/(?<=^ {2})[A-Z_]{4,}(?:, [A-Z_]+)*(?= )/gmu) ?? []).flatMap((names) => names.split(", "));
  const commandFacts = commands.flatMap(({ name, flags = [], details }) => [
    `${name} exists`,
    ...flags.map((flag) => `${name} takes ${flag}`),
    ...variablesIn(details).map((variable) => `${name} reads ${variable}`),
  ]);
  const settingFacts = Object.entries(settingVariables).map(([name, variable]) => `deploy -c ${name} or ${variable}`);
  await expectListKept("commands", [...commandFacts, ...settingFacts]);
});

describe("the routes", () => {
  // A path parameter may be renamed without any client noticing.
  const routes = Object.values<FunctionSpec>(manifest)
    .flatMap(expandRoutes)
    .filter(({ method }) => method !== "HEAD")
    .map(({ method, path }) => `${path.replaceAll(/\{\w+(\+?)\}/gu, "{$1}")} ${method}`);

  it("are kept", () => expectListKept("routes", routes));

  it.each(LinkPurpose.options)("open an emailed /%s link", (purpose) => {
    expect(routes.filter((route) => [`/${purpose}/{} GET`, `/${purpose}/{} ANY`].includes(route))).toHaveLength(1);
  });
});
