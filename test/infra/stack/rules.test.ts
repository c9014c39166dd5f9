// @module-tag premerge

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { App, CloudFormationValidatePlugin, Validations, type Stack } from "aws-cdk-lib";
import { Bucket } from "aws-cdk-lib/aws-s3";
import { AwsSolutionsChecks } from "cdk-nag";
import type { IConstruct } from "constructs";
import { describe, expect, it, onTestFinished } from "vitest";
import { synthesiseStacks } from "./synthesise-stacks.ts";

const runNagChecks = (change?: (product: Stack) => void) => {
  const reasons: string[] = [];
  const verdicts: { readonly success: boolean; readonly rules: readonly string[] }[] = [];
  synthesiseStacks({
    prepare: (app: App, product: Stack) => {
      change?.(product);
      const { success, violations } = new AwsSolutionsChecks(app).validateScope(app);
      verdicts.push({ success, rules: violations.map(({ ruleName }) => ruleName) });
      reasons.push(...app.node.findAll().flatMap(reasonsOf));
    },
  });
  return { reasons, ...verdicts[0]! };
};

const reasonsOf = ({ node }: IConstruct): string[] =>
  node.metadata
    .filter(({ type }) => type === Validations.ACKNOWLEDGED_RULES_METADATA_KEY)
    .flatMap(({ data }) => Object.values(data as Record<string, string>));

describe("the cdk-nag AWS Solutions checks", () => {
  it("report no violation, and every suppression has a reason", () => {
    const { success, rules, reasons } = runNagChecks();
    expect(rules).toEqual([]);
    expect(success).toBe(true);
    expect(reasons.length).toBeGreaterThan(10);
    expect(reasons.filter((reason) => !/^[A-Z].{30,}\.$/u.test(reason))).toEqual([]);
  });

  it("catch a bucket with default settings", () => {
    const { success, rules } = runNagChecks((product) => new Bucket(product, "Careless"));
    expect(success).toBe(false);
    expect(rules.join(" ")).toContain("AwsSolutions-S1");
  });
});

describe("the templates", () => {
  const validator = new CloudFormationValidatePlugin();
  const listErrors = (files: Readonly<Record<string, string>>) => {
    const folder = mkdtempSync(join(tmpdir(), "suy-ton-validate-"));
    onTestFinished(() => {
      rmSync(folder, { recursive: true });
    });
    const stackTemplates = Object.entries(files).map(([name, text]) => {
      writeFileSync(join(folder, name), text);
      return { stackConstructPath: name, templatePath: join(folder, name) };
    });
    const templatePaths = stackTemplates.map(({ templatePath }) => templatePath);
    return validator
      .validate({ stackTemplates, templatePaths, appConstruct: new App() })
      .violations.filter(({ severity }) => severity === "error")
      .map(({ description }) => description);
  };

  it("pass @aws/cloudformation-validate, also with the optional settings", () => {
    const settings = {
      adminEmail: "quan-tri@suyton.example",
      hostName: "khen.suyton.example",
      certificateArn: "arn:aws:acm:ap-southeast-1:123456789012:certificate/1",
      restoredTable: "restored",
    };
    for (const { files } of [synthesiseStacks(), synthesiseStacks({ settings })]) {
      expect(Object.keys(files)).toHaveLength(3);
      expect(listErrors(files)).toEqual([]);
    }
  });

  it("would fail it with a misspelt property", () => {
    const [name, text] = Object.entries(synthesiseStacks().files).find(([one]) => one.includes(".nested."))!;
    expect(listErrors({ [name]: text.replace('"RouteKey"', '"Routekey"') }).join()).toContain("Routekey");
  });

  it("spare API Gateway's management calls", () => {
    const { files, resources } = synthesiseStacks();
    const paced = resources.filter(({ type }) => /^AWS::ApiGatewayV2::(Route|Integration)$/u.test(type));
    const awaited = paced.flatMap(({ dependsOn }) => dependsOn);
    expect(paced.filter(({ dependsOn }) => dependsOn.length === 0)).toHaveLength(4);
    expect(awaited).toHaveLength(paced.length - 4);
    expect(Object.values(files).join()).not.toMatch(/"ApiEndpoint"\s*\]/u);
  });
});
