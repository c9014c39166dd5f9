import { Stack } from "aws-cdk-lib";
import {
  Alarm,
  AlarmStatusWidget,
  ComparisonOperator,
  Dashboard,
  GraphWidget,
  TreatMissingData,
  type IMetric,
} from "aws-cdk-lib/aws-cloudwatch";
import { SnsAction } from "aws-cdk-lib/aws-cloudwatch-actions";
import { EventField, Match, Rule, RuleTargetInput } from "aws-cdk-lib/aws-events";
import { SnsTopic } from "aws-cdk-lib/aws-events-targets";
import { ServicePrincipal } from "aws-cdk-lib/aws-iam";
import { Topic } from "aws-cdk-lib/aws-sns";
import { EmailSubscription } from "aws-cdk-lib/aws-sns-subscriptions";
import { Construct } from "constructs";
import { monitors, type Monitor } from "#infra/monitors.ts";
import { planProblemPattern, scanResultPattern } from "./malware-scan.ts";
import { resolveMonitor, type MetricSources } from "./monitor-metrics.ts";

/** The resources to monitor and the address that receives alarms. */
interface AlarmsProps extends MetricSources {
  readonly email: string | undefined;
  /** The bucket that receives uploads. */
  readonly bucketName: string;
}

/** The dashboard, and the alarms that email the operator about failures the system cannot recover from itself. */
export class Alarms extends Construct {
  readonly topic: Topic;

  constructor(scope: Construct, id: string, props: AlarmsProps) {
    super(scope, id);
    const { email, bucketName } = props;

    // Alarms hold no personal data. Encrypted with the records' key, they would fall silent when that key fails.
    this.topic = new Topic(this, "Topic", { enforceSSL: true });
    if (email !== undefined) this.topic.addSubscription(new EmailSubscription(email));
    // A topic with its own policy loses the default permission for alarms to publish.
    for (const service of ["cloudwatch.amazonaws.com", "events.amazonaws.com"]) {
      const principal = new ServicePrincipal(service, {
        conditions: { StringEquals: { "aws:SourceAccount": Stack.of(this).account } },
      });
      this.topic.grantPublish(principal);
    }

    const watched = monitors.map((monitor) => ({ monitor, ...resolveMonitor(monitor, props) }));
    const alarms = watched.flatMap(({ monitor, total }) => this.#alarm(monitor, total));
    const graphs = watched.map(
      ({ monitor: { name, description, alarm }, parts }) =>
        new GraphWidget({
          title: `${name}: ${description}`,
          left: parts,
          stacked: parts.length > 1,
          leftAnnotations: alarm && "above" in alarm ? [{ value: alarm.above, label: "Alarm above" }] : [],
          width: 8,
        }),
    );
    new Dashboard(this, "Dashboard", {
      dashboardName: `${Stack.of(this).stackName}-${Stack.of(this).region}`,
      widgets: [[new AlarmStatusWidget({ title: "Alarms", alarms, width: 24 })], graphs],
    });
    this.#refusedFiles(bucketName);
    this.#scanStopped(bucketName);
  }

  #scanStopped(bucketName: string): void {
    const status = EventField.fromPath("$.detail.resourceStatus");
    const text = `Suy Ton: the malware scan has the status ${status}, so uploads may stay pending. See ScanStopped in the runbook, infra/aws/constructs/README.md.`;
    new Rule(this, "ScanStopped", {
      description: "Suy Ton: the malware scan may not be working",
      eventPattern: planProblemPattern(bucketName),
      targets: [new SnsTopic(this.topic, { message: RuleTargetInput.fromText(text) })],
    });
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

  #alarm({ name, description, alarm: condition }: Monitor, metric: IMetric): Alarm[] {
    if (!condition) return [];
    const isThreshold = "above" in condition;
    const alarm = new Alarm(this, name, {
      alarmDescription: `Suy Ton: ${description}: ${isThreshold ? `above ${condition.above}` : "none"}. See ${name} in the runbook, infra/aws/constructs/README.md.`,
      metric,
      ...(isThreshold
        ? {
            threshold: condition.above,
            comparisonOperator: ComparisonOperator.GREATER_THAN_THRESHOLD,
            evaluationPeriods: 1,
            treatMissingData: TreatMissingData.NOT_BREACHING,
          }
        : {
            threshold: 1,
            comparisonOperator: ComparisonOperator.LESS_THAN_THRESHOLD,
            evaluationPeriods: condition.silentPeriods,
            // Lambda publishes no data point, rather than zero, for a function that is not invoked.
            treatMissingData: TreatMissingData.BREACHING,
          }),
    });
    alarm.addAlarmAction(new SnsAction(this.topic));
    return [alarm];
  }
}
