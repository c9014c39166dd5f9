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
  /** The certificate of the site's own host name, if it has one. */
  readonly certificateArn: string | undefined;
}

/** ACM's daily event begins earlier, while the renewal of one of its own certificates may still be under way. */
const certificateWarningDays = 14;

/** The dashboard, and the alarms that email the operator about failures the system cannot recover from itself. */
export class Alarms extends Construct {
  readonly topic: Topic;

  constructor(scope: Construct, id: string, props: AlarmsProps) {
    super(scope, id);

    this.topic = this.#addTopic(props.email);

    const watched = monitors.map((monitor) => ({ monitor, ...resolveMonitor(monitor, props) }));
    const alarms = watched.flatMap(({ monitor, total }) => this.#addAlarm(monitor, total));
    const graphs = watched.map(({ monitor, parts }) => buildGraph(monitor, parts));
    new Dashboard(this, "Dashboard", {
      dashboardName: `${Stack.of(this).stackName}-${Stack.of(this).region}`,
      widgets: [[new AlarmStatusWidget({ title: "Alarms", alarms, width: 24 })], graphs],
    });

    this.#reportRefusedFiles(props.bucketName);
    this.#reportStoppedScan(props.bucketName);
    if (props.certificateArn !== undefined) this.#reportExpiringCertificate(props.certificateArn);
  }

  #addTopic(email: string | undefined): Topic {
    // Alarms hold no personal data. Encrypted with the records' key, they would fall silent when that key fails.
    const topic = new Topic(this, "Topic", { enforceSSL: true });
    if (email !== undefined) topic.addSubscription(new EmailSubscription(email));

    // A topic with its own policy loses the default permission for alarms to publish.
    for (const service of ["cloudwatch.amazonaws.com", "events.amazonaws.com"]) {
      const principal = new ServicePrincipal(service, {
        conditions: { StringEquals: { "aws:SourceAccount": Stack.of(this).account } },
      });
      topic.grantPublish(principal);
    }
    return topic;
  }

  /** Adds nothing for a monitor that has only a graph. */
  #addAlarm({ name, description, alarm: condition }: Monitor, metric: IMetric): Alarm[] {
    if (!condition) return [];

    const limit = "above" in condition ? `above ${condition.above}` : "none";
    const alarm = new Alarm(this, name, {
      alarmDescription: `Suy Ton: ${description}: ${limit}. See ${name} in the runbook, infra/aws/constructs/README.md.`,
      metric,
      ...toAlarmThreshold(condition),
    });
    alarm.addAlarmAction(new SnsAction(this.topic));
    return [alarm];
  }

  #reportRefusedFiles(bucketName: string): void {
    const verdict = EventField.fromPath("$.detail.scanResultDetails.scanResultStatus");
    const key = EventField.fromPath("$.detail.s3ObjectDetails.objectKey");
    new Rule(this, "RefusedFiles", {
      description: "Suy Ton: a file was not found clean, and was refused",
      eventPattern: scanResultPattern(bucketName, Match.anythingBut("NO_THREATS_FOUND")),
      targets: [new SnsTopic(this.topic, { message: RuleTargetInput.fromText(`${verdict}: ${key}`) })],
    });
  }

  #reportStoppedScan(bucketName: string): void {
    const status = EventField.fromPath("$.detail.resourceStatus");
    const text = `Suy Ton: the malware scan has the status ${status}, so uploads may stay pending. See ScanStopped in the runbook, infra/aws/constructs/README.md.`;
    new Rule(this, "ScanStopped", {
      description: "Suy Ton: the malware scan may not be working",
      eventPattern: planProblemPattern(bucketName),
      targets: [new SnsTopic(this.topic, { message: RuleTargetInput.fromText(text) })],
    });
  }

  /** ACM never renews an imported certificate. */
  #reportExpiringCertificate(certificateArn: string): void {
    const days = EventField.fromPath("$.detail.DaysToExpiry");
    const text = `Suy Ton: the certificate of the site expires in ${days} days, and no page or ballot opens after that. See CertificateExpiring in the runbook, infra/aws/constructs/README.md.`;
    new Rule(this, "CertificateExpiring", {
      description: "Suy Ton: the certificate of the site is about to expire",
      eventPattern: {
        source: ["aws.acm"],
        detailType: ["ACM Certificate Approaching Expiration"],
        resources: [certificateArn],
        detail: { DaysToExpiry: Match.lessThanOrEqual(certificateWarningDays) },
      },
      targets: [new SnsTopic(this.topic, { message: RuleTargetInput.fromText(text) })],
    });
  }
}

function toAlarmThreshold(condition: NonNullable<Monitor["alarm"]>) {
  if ("above" in condition) {
    return {
      threshold: condition.above,
      comparisonOperator: ComparisonOperator.GREATER_THAN_THRESHOLD,
      evaluationPeriods: 1,
      treatMissingData: condition.keepsState ? TreatMissingData.IGNORE : TreatMissingData.NOT_BREACHING,
    };
  }
  return {
    threshold: 1,
    comparisonOperator: ComparisonOperator.LESS_THAN_THRESHOLD,
    evaluationPeriods: condition.silentPeriods,
    // Lambda publishes no data point, rather than zero, for a function that is not invoked.
    treatMissingData: TreatMissingData.BREACHING,
  };
}

function buildGraph({ name, description, alarm }: Monitor, parts: IMetric[]): GraphWidget {
  return new GraphWidget({
    title: `${name}: ${description}`,
    left: parts,
    stacked: parts.length > 1,
    leftAnnotations: alarm && "above" in alarm ? [{ value: alarm.above, label: "Alarm above" }] : [],
    width: 8,
  });
}
