import { Duration, Stack } from "aws-cdk-lib";
import {
  Alarm,
  ComparisonOperator,
  MathExpression,
  Metric,
  TreatMissingData,
  type IMetric,
} from "aws-cdk-lib/aws-cloudwatch";
import { SnsAction } from "aws-cdk-lib/aws-cloudwatch-actions";
import { EventField, Match, Rule, RuleTargetInput } from "aws-cdk-lib/aws-events";
import { SnsTopic } from "aws-cdk-lib/aws-events-targets";
import { ServicePrincipal } from "aws-cdk-lib/aws-iam";
import type { Key } from "aws-cdk-lib/aws-kms";
import { Topic } from "aws-cdk-lib/aws-sns";
import { EmailSubscription } from "aws-cdk-lib/aws-sns-subscriptions";
import type { IQueue } from "aws-cdk-lib/aws-sqs";
import { Construct } from "constructs";
import {
  failureMetrics,
  metricNamespace,
  serviceName,
  type FailureMetric,
} from "../../../schemas/runtime/metrics.ts";
import type { Machine } from "./machines.ts";
import { scanResultPattern } from "./malware-scan.ts";
import type { ProductFunction } from "./product-functions.ts";
import type { Website } from "./website.ts";

/** The resources to monitor and the address that receives alarms. */
interface AlarmsProps {
  readonly email: string;
  readonly key: Key;
  readonly website: Website;
  readonly functions: ReadonlyMap<string, ProductFunction>;
  readonly machines: ReadonlyMap<string, Machine>;
  readonly deadLetterQueue: IQueue;
  /** The bucket that receives uploads. */
  readonly bucketName: string;
}

/**
 * CloudWatch alarms that email the operator about failures the system cannot recover from itself.
 */
export class Alarms extends Construct {
  readonly topic: Topic;

  constructor(scope: Construct, id: string, props: AlarmsProps) {
    super(scope, id);
    const { email, key, website, functions, machines, deadLetterQueue, bucketName } = props;

    this.topic = new Topic(this, "Topic", { masterKey: key, enforceSSL: true });
    this.topic.addSubscription(new EmailSubscription(email));
    // A topic with its own policy loses the default permission for alarms to publish.
    for (const service of ["cloudwatch.amazonaws.com", "events.amazonaws.com"]) {
      const principal = new ServicePrincipal(service, {
        conditions: { StringEquals: { "aws:SourceAccount": Stack.of(this).account } },
      });
      this.topic.grantPublish(principal);
      key.grant(principal, "kms:Decrypt", "kms:GenerateDataKey");
    }

    // Pages turn every error into a response, so Lambda's Errors metric never sees them. The
    // threshold is a count, not a rate: on a quiet day a single request may be all the evidence.
    this.#above(
      0,
      "ServerErrors",
      "a page or the API responded with a 5xx status",
      website.api.metricServerError({ period, statistic: "Sum" }),
    );
    this.#above(
      maxThrottledRequests,
      "ThrottledRequests",
      "many requests are rejected with status 429",
      website.throttledRequests.with({ period }),
    );
    for (const [name, productFunction] of functions) this.#missedSchedule(name, productFunction);

    // These errors are caught, so Lambda's Errors metric does not count them either. The period
    // is the sweep's interval: a fault that lasts keeps the alarm on instead of raising it hourly.
    this.#above(
      0,
      "SweepFailures",
      "a step of the hourly sweep failed",
      failureMetric("SweepFailures"),
    );
    this.#above(
      0,
      "BackgroundFailures",
      "an email, workflow resume, audit checkpoint or follow-up failed",
      sum(
        failureMetrics.filter((name) => name !== "SweepFailures").map(failureMetric),
        failurePeriod,
      ),
    );

    // Account-wide metrics: an alarm per function would cost more than all the others together.
    this.#above(0, "Errors", "a function fails; its log says why", accountLambdaMetric("Errors"));
    this.#above(0, "Throttles", "a function is held back", accountLambdaMetric("Throttles"));
    this.#above(
      0,
      "WorkflowFailures",
      "a workflow execution failed, timed out or was aborted",
      sum(
        [...machines.values()].flatMap(({ stateMachine }) => [
          stateMachine.metricFailed({ period }),
          stateMachine.metricTimedOut({ period }),
          stateMachine.metricAborted({ period }),
        ]),
      ),
    );
    this.#above(
      0,
      "DeadLetters",
      "an event was given up; it waits in the queue",
      deadLetterQueue.metricApproximateNumberOfMessagesVisible({ period }),
    );
    this.#above(
      0.03,
      "Bounces",
      "more than 3 % of mails come back; SES stops at 10 %",
      new Metric({
        namespace: "AWS/SES",
        metricName: "Reputation.BounceRate",
        period: Duration.hours(1),
        statistic: "Maximum",
      }),
    );
    this.#refusedFiles(bucketName);
  }

  /** Alarms when a scheduled function was not invoked for two of its intervals. */
  #missedSchedule(name: string, { spec: { on }, lambda }: ProductFunction): void {
    if (typeof on !== "object" || !("schedule" in on)) return;
    const interval = Duration.minutes(Number(/\d+/u.exec(on.schedule)?.[0]));
    new Alarm(this, `${name}NotRun`, {
      alarmDescription: `Suy Ton: the scheduled function ${name} has stopped running`,
      metric: lambda.metricInvocations({ period: interval }),
      threshold: 1,
      comparisonOperator: ComparisonOperator.LESS_THAN_THRESHOLD,
      evaluationPeriods: 2,
      // Lambda publishes no data point, rather than zero, for a function that is not invoked.
      treatMissingData: TreatMissingData.BREACHING,
    }).addAlarmAction(new SnsAction(this.topic));
  }

  #refusedFiles(bucketName: string): void {
    new Rule(this, "RefusedFiles", {
      description: "Suy Ton: a file was not found clean, and was refused",
      eventPattern: scanResultPattern(bucketName, Match.anythingBut("NO_THREATS_FOUND")),
      targets: [
        new SnsTopic(this.topic, {
          message: RuleTargetInput.fromText(
            `${EventField.fromPath("$.detail.scanResultDetails.scanResultStatus")}: ${EventField.fromPath("$.detail.s3ObjectDetails.objectKey")}`,
          ),
        }),
      ],
    });
  }

  #above(threshold: number, id: string, alarmDescription: string, metric: IMetric): void {
    new Alarm(this, id, {
      alarmDescription: `Suy Ton: ${alarmDescription}`,
      metric,
      threshold,
      comparisonOperator: ComparisonOperator.GREATER_THAN_THRESHOLD,
      evaluationPeriods: 1,
      treatMissingData: TreatMissingData.NOT_BREACHING,
    }).addAlarmAction(new SnsAction(this.topic));
  }
}

const period = Duration.minutes(5);

/** Per period. A few are normal: one impatient client can reach a rate limit. */
const maxThrottledRequests = 20;

const accountLambdaMetric = (metricName: "Errors" | "Throttles") =>
  new Metric({ namespace: "AWS/Lambda", metricName, period, statistic: "Sum" });

const failurePeriod = Duration.hours(1);

const failureMetric = (metricName: FailureMetric) =>
  new Metric({
    namespace: metricNamespace,
    metricName,
    dimensionsMap: { service: serviceName },
    period: failurePeriod,
    statistic: "Sum",
  });

const sum = (metrics: readonly IMetric[], sumPeriod = period) => {
  const named = metrics.map((metric, index): [string, IMetric] => [`m${index}`, metric]);
  return new MathExpression({
    expression: named.map(([name]) => `FILL(${name}, 0)`).join(" + "),
    usingMetrics: Object.fromEntries(named),
    period: sumPeriod,
  });
};
