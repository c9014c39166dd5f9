import { expect, it } from "vitest";
import { MigrateDataInput } from "#schemas/runtime/data-format.ts";
import { formatTemplateValue, synthesiseStacks } from "./synthesise-stacks.ts";

const { resources } = synthesiseStacks();
const resource = (id: string) => resources.find((one) => one.id === id)!;

it.each([
  ["Migration", "MigrateData"],
  ["Registry", "LoadRegistry"],
])("uses the function itself as the custom resource provider of %s", (step, name) => {
  expect(formatTemplateValue(resource(`${step}Run`).properties["ServiceToken"])).toBe(`<Functions${name}Function>`);
});

it("gives each step's timeout as the integer that CloudFormation's schema expects", () => {
  for (const step of ["Migration", "Registry", "MalwareScanRoleReady"])
    expect(resource(`${step}Run`).properties["ServiceTimeout"]).toBe(3000);
});

it("migrates after all functions are updated, and before the registry is loaded", () => {
  const functions = resources.filter(({ id, type }) => type === "AWS::Lambda::Function" && id.startsWith("Functions"));
  expect(resource("MigrationRun").dependsOn).toEqual(expect.arrayContaining(functions.map(({ id }) => id)));
  expect(resource("RegistryRun").dependsOn).toContain("MigrationRun");
});

it("creates the malware scan's plan five minutes after its role", () => {
  const wait = resource("MalwareScanRoleReadyRun");
  expect(resource("MalwareScanPlan").dependsOn).toContain(wait.id);
  expect(wait.dependsOn).toContain("MalwareScanRole");
  expect(formatTemplateValue(wait.properties["ServiceToken"])).toBe("<FunctionsWaitForRoleFunction>");
  expect(wait.properties["Input"]).toBe('{"seconds":300}');
  expect(resource("FunctionsWaitForRoleFunction").properties["Timeout"]).toBeGreaterThan(300);
});

it("lets only the first migration of a stack sign old links", () => {
  const input = (name: string) => MigrateDataInput.parse(JSON.parse(String(resource("MigrationRun").properties[name])));
  expect([input("InputOnCreate").firstUpgrade, input("Input").firstUpgrade]).toEqual([true, false]);
});
