import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import { monitors } from "#infra/monitors.ts";
import { failureMetrics } from "#schemas/runtime/metrics.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { formatTemplateValue, synthesiseStacks } from "./synthesise-stacks.ts";

const { resources } = synthesiseStacks();
const ofType = (type: string) => resources.filter((resource) => resource.type === type);
const alarms = ofType("AWS::CloudWatch::Alarm");
const alarm = (name: string) => alarms.find(({ id }) => id === `Alarms${name}`)?.properties ?? {};
const dimensionsOf = (name: string) =>
  (alarm(name)["Dimensions"] as { Name: string; Value: unknown }[]).map(
    ({ Name, Value }) => `${Name}=${formatTemplateValue(Value)}`,
  );

const schedules = Object.entries<FunctionSpec>(manifest).flatMap(([name, { on }]) =>
  typeof on === "object" && "schedule" in on ? [{ name, schedule: on.schedule }] : [],
);

describe("alarms", () => {
  it("all notify the topic", () => {
    const targets = new Set(alarms.map(({ properties }) => formatTemplateValue(properties["AlarmActions"])));
    expect([...targets]).toEqual(["<AlarmsTopic>"]);
  });

  it("include a warning or error of the uploads' malware scan", () => {
    const { EventPattern, Targets } = resources.find(({ id }) => id === "AlarmsScanStopped")!.properties;
    expect(EventPattern).toEqual({
      source: ["aws.guardduty"],
      "detail-type": [
        "GuardDuty Malware Protection Resource Status Warning",
        "GuardDuty Malware Protection Resource Status Error",
      ],
      detail: { s3BucketDetails: { bucketName: [{ Ref: expect.stringMatching(/^BucketsDossiers/u) }] } },
    });
    expect((Targets as { Arn: unknown }[]).map(({ Arn }) => formatTemplateValue(Arn))).toEqual(["<AlarmsTopic>"]);
  });

  it("fire before SES reviews the account for its complaints", () => {
    expect(alarm("Complaints")).toMatchObject({ Namespace: "AWS/SES", MetricName: "Reputation.ComplaintRate" });
    expect(alarm("Complaints")["Threshold"]).toBeLessThan(0.001);
  });

  it.each(["Bounces", "Complaints"])("keep the state of %s while no email is sent", (name) => {
    expect(alarm(name)).toMatchObject({ TreatMissingData: "ignore" });
  });

  it("fire on more than 10,000 requests in five minutes", () => {
    expect(alarm("Requests")).toMatchObject({ MetricName: "Count", Statistic: "Sum", Period: 300, Threshold: 10_000 });
  });

  it("fire on a single 5xx response, however little traffic there is", () => {
    expect(alarm("ServerErrors")).toMatchObject({
      Namespace: "AWS/ApiGateway",
      MetricName: "5xx",
      Statistic: "Sum",
      Period: 300,
      EvaluationPeriods: 1,
      ComparisonOperator: "GreaterThanThreshold",
      Threshold: 0,
      TreatMissingData: "notBreaching",
    });
    expect(dimensionsOf("ServerErrors")).toEqual(["ApiId=<WebsiteApi>"]);
  });

  it("count throttled requests in the access log that the stage writes", () => {
    const filter = ofType("AWS::Logs::MetricFilter")[0]?.properties ?? {};
    const stage = ofType("AWS::ApiGatewayV2::Stage")[0]?.properties ?? {};
    const log = stage["AccessLogSettings"] as { DestinationArn: unknown; Format: string };
    expect(formatTemplateValue(filter["LogGroupName"])).toBe(formatTemplateValue(log.DestinationArn));
    expect(JSON.parse(log.Format)).toMatchObject({ status: "$context.status" });
    const { Namespace, MetricName, Statistic } = alarm("ThrottledRequests");
    expect(Statistic).toBe("Sum");
    expect(filter).toMatchObject({
      FilterPattern: '{ $.status = "429" }',
      MetricTransformations: [{ MetricNamespace: Namespace, MetricName, MetricValue: "1" }],
    });
  });

  it("watch every state machine for failed, timed-out and aborted executions", () => {
    type Watched = { MetricName: string; Dimensions: [{ Value: unknown }] };
    const metrics = alarm("WorkflowFailures")["Metrics"] as { MetricStat?: { Metric: Watched } }[];
    const watched = metrics
      .flatMap(({ MetricStat }) => MetricStat?.Metric ?? [])
      .map(({ MetricName, Dimensions }) => `${formatTemplateValue(Dimensions[0].Value)} ${MetricName}`);
    const expected = ofType("AWS::StepFunctions::StateMachine").flatMap(({ id }) =>
      ["Failed", "TimedOut", "Aborted"].map((ending) => `<${id}> Executions${ending}`),
    );
    expect(watched.sort()).toEqual(expected.sort());
  });

  it.each(failureMetrics)("watch %s exactly as the functions publish it", (metric) => {
    const lines = captureLog();
    reportFailure(new Error("broken"), { metric, operation: "Test" });
    const published = lines.find((line) => "_aws" in line);
    expect(published).toMatchObject({
      _aws: {
        CloudWatchMetrics: [{ Namespace: "SuyTon", Dimensions: [["service"]], Metrics: [{ Name: metric }] }],
      },
      service: "suy-ton",
      [metric]: 1,
    });

    const watching = alarm(metric === "SweepFailures" ? metric : "BackgroundFailures");
    const summed = watching["Metrics"] as { MetricStat?: { Metric: object } }[] | undefined;
    expect(watching).toMatchObject({ Threshold: 0, EvaluationPeriods: 1 });
    expect(summed?.map(({ MetricStat }) => MetricStat?.Metric) ?? [watching]).toContainEqual(
      expect.objectContaining({
        Namespace: "SuyTon",
        MetricName: metric,
        Dimensions: [{ Name: "service", Value: "suy-ton" }],
      }),
    );
  });

  it.each(schedules)("fire when $name misses two runs, or ten minutes", ({ name, schedule }) => {
    const notRun = alarm(`${name}NotRun`);
    expect(notRun).toMatchObject({
      Namespace: "AWS/Lambda",
      MetricName: "Invocations",
      Statistic: "Sum",
      EvaluationPeriods: 2,
      ComparisonOperator: "LessThanThreshold",
      Threshold: 1,
      TreatMissingData: "breaching",
    });
    expect(`rate(${Number(notRun["Period"]) / 60} minutes)`).toBe(schedule.replace("1 minute", "5 minutes"));
    expect(dimensionsOf(`${name}NotRun`)).toEqual([`FunctionName=<Functions${name}Function>`]);
  });
});

describe("the runbook", () => {
  const readme = readFileSync(new URL("../../../infra/aws/constructs/README.md", import.meta.url), "utf8");
  const entries = readme.split("\n").flatMap((line) => /^\|([^|]+)\|/u.exec(line)?.[1] ?? []);

  const names = [...alarms, ...ofType("AWS::Events::Rule")].flatMap(({ id }) => /^Alarms(.+)/u.exec(id)?.[1] ?? []);

  it.each([...names, ...failureMetrics])("has an entry for %s", (name) => {
    expect(entries.join()).toContain(`\`${name}\``);
  });
});

describe("the dashboard", () => {
  const dashboards = ofType("AWS::CloudWatch::Dashboard");
  type Widget = { properties: { title: string; alarms?: string[]; metrics?: unknown[] } };
  const { widgets } = JSON.parse(formatTemplateValue(dashboards[0]?.properties["DashboardBody"])) as {
    widgets: Widget[];
  };

  it("is the only one, and shows the state of every alarm", () => {
    expect(dashboards).toHaveLength(1);
    expect(widgets[0]?.properties.alarms?.toSorted()).toEqual(alarms.map(({ id }) => `<${id}>`).sort());
  });

  it.each(monitors)("has a graph of $name", ({ name, metrics }) => {
    const graph = widgets.find(({ properties }) => properties.title.startsWith(`${name}:`));
    expect(graph?.properties.metrics?.length).toBeGreaterThanOrEqual(metrics.length);
  });
});
