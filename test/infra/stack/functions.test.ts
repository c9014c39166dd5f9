// @module-tag premerge

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { deriveGatewayRoutes } from "#infra/routing/gateway-routes.ts";
import { Env } from "#schemas/runtime/env.ts";
import { RecordBounceInput } from "#schemas/runtime/steps.ts";
import { stateMachines, type MachineName } from "#workflows/definitions.ts";
import { readDeployedRoutes } from "./deployed-routes.ts";
import { formatTemplateValue, synthesiseStacks } from "./synthesise-stacks.ts";

const { counts, files, resources } = synthesiseStacks();
const ofType = (type: string) => resources.filter((one) => one.type === type);
const specs = Object.entries<FunctionSpec>(manifest);
const machineNames = Object.keys(stateMachines) as MachineName[];
const properties = (type: string, id: string) => {
  const found = ofType(type).find((one) => one.id === id);
  if (!found) throw new Error(`no ${id}`);
  return found.properties;
};
const lambda = (name: string) => properties("AWS::Lambda::Function", `Functions${name}Function`);
const triggeredBy = (trigger: "schedule" | "event") =>
  specs.flatMap(([name, spec]) => {
    const held = typeof spec.on === "object" && trigger in spec.on ? spec.on : undefined;
    return held ? [{ name, trigger: (held as Record<string, unknown>)[trigger] }] : [];
  });

describe("a function", () => {
  it.each(specs)("gets exactly the environment variables in its manifest entry: %s", (name, { env }) => {
    const environment = lambda(name)["Environment"] as { Variables: Record<string, unknown> } | undefined;
    const variables = environment?.Variables ?? {};
    expect(Object.keys(variables).sort()).toEqual([...env].sort());
    for (const key of env) {
      // Replaces CloudFormation references with sample values, so that the runtime schema can
      // parse them.
      const value = formatTemplateValue(variables[key])
        .replace(/^<\w+>$/u, "https://x.example")
        .replaceAll(/<[\w:]+>/gu, "x");
      expect(Env.shape[key].safeParse(value).error).toBeUndefined();
    }
  });

  it.each(specs)("has the timeout and memory of its manifest entry: %s", (name, spec) => {
    expect(lambda(name)).toMatchObject({
      Runtime: "nodejs26.x",
      Architectures: ["arm64"],
      Handler: "index.handler",
      Timeout: spec.timeout ?? 10,
      MemorySize: spec.memory ?? 512,
      TracingConfig: { Mode: "Active" },
    });
    // A new account has a total concurrency of 10 and cannot reserve any.
    expect(lambda(name)["ReservedConcurrentExecutions"]).toBeUndefined();
  });

  it("ends a page early enough for the API to pass its error page on", () => {
    const late = specs.filter(([name, { routes }]) => routes && Number(lambda(name)["Timeout"]) > 28);
    expect(late.map(([name]) => name)).toEqual([]);
  });

  it("is listed in the manifest", () => {
    const others = ofType("AWS::Lambda::Function")
      .map(({ id }) => id)
      .filter((id) => !specs.some(([name]) => id === `Functions${name}Function`));
    expect(others).toEqual([]);
  });
});

describe("logging", () => {
  it("gives every function its own log group, and every group a retention period", () => {
    const groups = ofType("AWS::Logs::LogGroup");
    for (const { properties: group } of groups) expect(group["RetentionInDays"]).toBeGreaterThan(0);
    const logs = ofType("AWS::Lambda::Function").map(({ properties: one }) =>
      formatTemplateValue((one["LoggingConfig"] as { LogGroup: unknown }).LogGroup),
    );
    expect(new Set(logs).size).toBe(logs.length);
    expect(groups.map(({ id }) => `<${id}>`)).toEqual(expect.arrayContaining(logs));
  });

  it("records API routes but no paths, queries or IP addresses", () => {
    const { AccessLogSettings } = properties("AWS::ApiGatewayV2::Stage", "WebsiteStage") as {
      AccessLogSettings: { Format: string };
    };
    const variables = AccessLogSettings.Format.match(/\$context\.[\w.]+/gu);
    expect(variables).toContain("$context.routeKey");
    expect(AccessLogSettings.Format).not.toMatch(/path|query|sourceIp|userAgent|identity/iu);
  });

  it.each(machineNames)("excludes state machine payloads: %s", (name) => {
    expect(properties("AWS::StepFunctions::StateMachine", `Machines${name}`)).toMatchObject({
      LoggingConfiguration: { IncludeExecutionData: false, Level: "ALL" },
      TracingConfiguration: { Enabled: true },
    });
  });
});

describe("a state machine", () => {
  it.each(machineNames)("uses its definition file with every placeholder substituted: %s", (name) => {
    const machine = properties("AWS::StepFunctions::StateMachine", `Machines${name}`);
    const { source, tasks } = stateMachines[name];
    expect(machine["DefinitionString"]).toBe(source);
    const filled = machine["DefinitionSubstitutions"] as Record<string, unknown>;
    expect(Object.entries(filled).map(([key, value]) => [key, formatTemplateValue(value)])).toEqual(
      tasks.map((task) => [`${task}Arn`, `<Functions${task}Function>`]),
    );
    const written = [...source.matchAll(/\$\{(\w+)\}/gu)].map(([, key]) => key);
    expect(new Set(written)).toEqual(new Set(Object.keys(filled)));
    expect(machine["StateMachineName"]).toBe(`suy-ton-${name}`);
  });
});

describe("fixed monthly costs", () => {
  it("match the AWS page's counts of KMS keys and alarm metrics", () => {
    const watched = ofType("AWS::CloudWatch::Alarm").flatMap(({ properties: alarm }) => {
      const metrics = (alarm["Metrics"] ?? [{ MetricStat: alarm["MetricName"] }]) as object[];
      return metrics.filter((metric) => "MetricStat" in metric);
    });
    const keys = ofType("AWS::KMS::Key").length;
    const readme = readFileSync(new URL("../../../infra/aws/README.md", import.meta.url), "utf8");
    expect(readme).toContain(`The fixed cost is ${keys} KMS keys`);
    expect(readme).toContain(`alarms on ${watched.length} metrics`);
    // Detailed metrics are billed per route as custom metrics.
    expect(JSON.stringify(ofType("AWS::ApiGatewayV2::Stage"))).not.toContain("DetailedMetricsEnabled");
  });
});

describe("every stack", () => {
  it("leaves room to grow below CloudFormation's limit of 500 resources", () => {
    expect(Math.max(...counts)).toBeLessThanOrEqual(350);
    expect(counts).toHaveLength(3);
  });
});

/** Formats the value that the product stack passes to a parameter of the routes' stack. */
const resolveRouteParameter = (reference: unknown) => {
  const parameters = ofType("AWS::CloudFormation::Stack")[0]!.properties["Parameters"];
  return formatTemplateValue((parameters as Record<string, unknown>)[(reference as { Ref: string }).Ref]);
};

describe("function triggers", () => {
  it("let the API invoke the function of $default, whose ARN has no method or path", () => {
    const permitted = ofType("AWS::Lambda::Permission")
      .filter(({ properties: one }) => formatTemplateValue(one["SourceArn"]).endsWith(">/*/*"))
      .map(({ properties: one }) => resolveRouteParameter(one["FunctionName"]));
    const fallback = deriveGatewayRoutes(manifest).find(({ key }) => key === "$default");
    expect(permitted).toEqual([`<Functions${fallback?.name}Function>`]);
  });

  it("map exactly the derived routes to their functions", async () => {
    const deployed = await readDeployedRoutes((name) => Promise.resolve(files[name]!));
    expect(new Set(deployed)).toEqual(new Set(deriveGatewayRoutes(manifest)));
  });

  it.each(triggeredBy("schedule"))("run $name on its schedule", ({ name, trigger }) => {
    const rule = properties("AWS::Events::Rule", `Happenings${name}`);
    expect(rule["ScheduleExpression"]).toBe(trigger);
    expect(targetOf(rule).Arn).toBe(`<Functions${name}Function>`);
  });

  it("pass every malware scan result to CheckFile", () => {
    const rule = properties("AWS::Events::Rule", "HappeningsCheckFile");
    expect(rule["EventPattern"]).toMatchObject({
      source: ["aws.guardduty"],
      detail: {
        s3ObjectDetails: { objectKey: [{ prefix: "incoming/" }] },
      },
    });
    expect(rule["EventPattern"]).not.toHaveProperty("detail.scanResultDetails");
    expect(transformEvent(rule, scanResult)).toEqual({
      bucket: "suy-ton-dossiers",
      key: "incoming/n-1/report/f-1",
      versionId: "v1",
      verdict: "NO_THREATS_FOUND",
    });
  });

  it("pass every bounce, complaint and rejection to RecordBounce", () => {
    const rule = properties("AWS::Events::Rule", "HappeningsRecordBounce");
    expect(rule["EventPattern"]).toEqual({
      source: ["aws.ses"],
      "detail-type": ["Email Bounced", "Email Complaint Received", "Email Rejected"],
      detail: { mail: { tags: { mail: [{ exists: true }] } } },
    });
    expect(rule["Targets"]).toMatchObject([{ InputPath: "$.detail" }]);
    expect(RecordBounceInput.parse(bounce.detail).mail?.tags.mail).toEqual(["review-asked-1"]);
  });

  it("send failed events to the dead-letter queue", () => {
    expect(ofType("AWS::Lambda::EventInvokeConfig")).toHaveLength(triggeredBy("schedule").length);
    for (const { name } of [...triggeredBy("event"), ...triggeredBy("schedule")]) {
      const rule = properties("AWS::Events::Rule", `Happenings${name}`);
      expect(targetOf(rule).queue).toBe("<HappeningsFailed>");
    }
  });

  it.each(triggeredBy("event"))("queue events for $name and retry them for three days", ({ name }) => {
    const rule = properties("AWS::Events::Rule", `Happenings${name}`);
    const queue = properties("AWS::SQS::Queue", `Happenings${name}Waiting`);
    expect(targetOf(rule).Arn).toBe(`<Happenings${name}Waiting>`);
    const { maxReceiveCount } = queue["RedrivePolicy"] as { maxReceiveCount: number };
    expect(maxReceiveCount * Number(queue["VisibilityTimeout"])).toBeGreaterThan(3 * 86_400);
    const mappings = ofType("AWS::Lambda::EventSourceMapping").map(({ properties: source }) => [
      formatTemplateValue(source["EventSourceArn"]),
      formatTemplateValue(source["FunctionName"]),
    ]);
    expect(mappings).toContainEqual([`<Happenings${name}Waiting>`, `<Functions${name}Function>`]);
  });

  it("leave pages at least four of a new account's ten concurrent functions", () => {
    const caps = ofType("AWS::Lambda::EventSourceMapping").map(
      ({ properties: source }) => (source["ScalingConfig"] as { MaximumConcurrency: number }).MaximumConcurrency,
    );
    expect(caps).toHaveLength(triggeredBy("event").length);
    expect(caps.reduce((sum, cap) => sum + cap)).toBeLessThanOrEqual(6);
  });

  it("scan only the incoming/ prefix for malware", () => {
    expect(properties("AWS::GuardDuty::MalwareProtectionPlan", "MalwareScanPlan")).toMatchObject({
      ProtectedResource: { S3Bucket: { ObjectPrefixes: ["incoming/"] } },
      Actions: { Tagging: { Status: "ENABLED" } },
    });
  });
});

/** Sample events as GuardDuty and SES emit them. */
const scanResult = {
  detail: {
    scanStatus: "COMPLETED",
    s3ObjectDetails: {
      bucketName: "suy-ton-dossiers",
      objectKey: "incoming/n-1/report/f-1",
      versionId: "v1",
    },
    scanResultDetails: { scanResultStatus: "NO_THREATS_FOUND", threats: null },
  },
};
const bounce = {
  detail: {
    bounce: { bounceType: "Permanent", bouncedRecipients: [{ emailAddress: "ai@suyton.example" }] },
    mail: { messageId: "0102", tags: { mail: ["review-asked-1"] } },
  },
};

type Target = {
  readonly Arn: unknown;
  readonly DeadLetterConfig: { readonly Arn: unknown };
  readonly InputTransformer: {
    readonly InputPathsMap: Readonly<Record<string, string>>;
    readonly InputTemplate: string;
  };
};

const onlyTarget = (rule: Readonly<Record<string, unknown>>) => {
  const [target, ...others] = rule["Targets"] as Target[];
  expect(others).toEqual([]);
  return target!;
};

const targetOf = (rule: Readonly<Record<string, unknown>>) => {
  const { Arn, DeadLetterConfig } = onlyTarget(rule);
  return { Arn: formatTemplateValue(Arn), queue: formatTemplateValue(DeadLetterConfig.Arn) };
};

/** Applies a rule's input transformer to an event, as EventBridge does. */
const transformEvent = (rule: Readonly<Record<string, unknown>>, event: object): unknown => {
  const { InputPathsMap, InputTemplate } = onlyTarget(rule).InputTransformer;
  const text = Object.entries(InputPathsMap).reduce((template, [name, path]) => {
    const steps = path.match(/\w+/gu) ?? [];
    const found = steps.reduce<unknown>((value, step) => (value as Record<string, unknown> | undefined)?.[step], event);
    return template.replaceAll(`<${name}>`, JSON.stringify(found));
  }, InputTemplate);
  return JSON.parse(text);
};
