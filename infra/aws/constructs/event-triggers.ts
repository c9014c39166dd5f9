import { Duration } from "aws-cdk-lib";
import { EventField, Rule, RuleTargetInput, Schedule, type EventPattern } from "aws-cdk-lib/aws-events";
import { LambdaFunction, SqsQueue } from "aws-cdk-lib/aws-events-targets";
import { SqsDestination } from "aws-cdk-lib/aws-lambda-destinations";
import { SqsEventSource } from "aws-cdk-lib/aws-lambda-event-sources";
import { Queue, QueueEncryption } from "aws-cdk-lib/aws-sqs";
import { Construct } from "constructs";
import { acknowledge } from "../acknowledge.ts";
import { scanResultPattern } from "./malware-scan.ts";
import type { ProductFunction } from "./product-functions.ts";

interface EventTriggersProps {
  readonly bucketName: string;
  /** Limits bounces to the emails of one SES configuration set. */
  readonly configurationSet: string | undefined;
}

/** Invokes functions on a schedule, after an upload is scanned, or when an email bounces. */
export class EventTriggers extends Construct {
  /** Holds events that exhausted their retries, for the operator to inspect. */
  readonly deadLetterQueue: Queue;

  readonly #triggers: Readonly<Record<string, EventTrigger>>;

  constructor(scope: Construct, id: string, { bucketName, configurationSet }: EventTriggersProps) {
    super(scope, id);
    this.#triggers = {
      "file received": fileReceived(bucketName),
      "mail bounced": mailBounced(configurationSet),
    };

    this.deadLetterQueue = new Queue(this, "Failed", {
      encryption: QueueEncryption.SQS_MANAGED,
      enforceSSL: true,
      retentionPeriod: Duration.days(14),
    });
    acknowledge(this.deadLetterQueue, {
      "AwsSolutions-SQS3": "This is the queue of dead letters itself.",
    });
  }

  /** Connects a function to the schedule or event that its manifest entry names. */
  connect(name: string, target: ProductFunction): void {
    const { on } = target.spec;
    if (typeof on !== "object") return;

    if ("schedule" in on) this.#connectSchedule(name, on.schedule, target);
    else this.#connectEvent(name, on.event, target);
  }

  #connectSchedule(name: string, schedule: string, { lambda, role }: ProductFunction): void {
    new Rule(this, name, {
      schedule: Schedule.expression(schedule),
      targets: [new LambdaFunction(lambda, { deadLetterQueue: this.deadLetterQueue })],
    });

    this.deadLetterQueue.grantSendMessages(role);
    lambda.configureAsyncInvoke({ onFailure: new SqsDestination(this.deadLetterQueue), retryAttempts: 2 });
  }

  #connectEvent(name: string, event: string, { lambda, role }: ProductFunction): void {
    const trigger = this.#triggers[event];
    if (!trigger) throw new Error(`No event pattern is defined for "${event}"`);

    const queue = this.#addRetryQueue(name);
    new Rule(this, name, {
      eventPattern: trigger.pattern,
      targets: [new SqsQueue(queue, { message: trigger.input, deadLetterQueue: this.deadLetterQueue })],
    });

    queue.grantConsumeMessages(role);
    lambda.addEventSource(new SqsEventSource(queue, { batchSize: 1, maxConcurrency: trigger.maxConcurrency }));
  }

  /** Upload and bounce events are sent only once, so each is retried every five minutes for three days. */
  #addRetryQueue(name: string): Queue {
    return new Queue(this, `${name}Waiting`, {
      encryption: QueueEncryption.SQS_MANAGED,
      enforceSSL: true,
      retentionPeriod: Duration.days(14),
      visibilityTimeout: Duration.minutes(5),
      deadLetterQueue: { queue: this.deadLetterQueue, maxReceiveCount: 900 },
    });
  }
}

/** An EventBridge pattern and the input that the function receives for a match. */
type EventTrigger = {
  readonly pattern: EventPattern;
  readonly input: RuleTargetInput;
  /**
   * Further events wait in the queue. A new account runs only 10 functions at once, and a burst of events must leave
   * room for the pages. Lambda accepts no value below 2.
   */
  readonly maxConcurrency: number;
};

/** An upload's malware scan result. The verdict applies only to the named object version. */
const fileReceived = (bucketName: string): EventTrigger => ({
  pattern: scanResultPattern(bucketName),
  input: RuleTargetInput.fromObject({
    bucket: EventField.fromPath("$.detail.s3ObjectDetails.bucketName"),
    key: EventField.fromPath("$.detail.s3ObjectDetails.objectKey"),
    versionId: EventField.fromPath("$.detail.s3ObjectDetails.versionId"),
    verdict: EventField.fromPath("$.detail.scanResultDetails.scanResultStatus"),
  }),
  maxConcurrency: 4,
});

/** A bounce, complaint or rejection. The function tells failures from out-of-office replies. */
const mailBounced = (configurationSet: string | undefined): EventTrigger => ({
  pattern: {
    source: ["aws.ses"],
    detailType: ["Email Bounced", "Email Complaint Received", "Email Rejected"],
    // Other senders in the account do not set this tag.
    detail: {
      mail: {
        tags: {
          mail: [{ exists: true }],
          ...(configurationSet !== undefined && { "ses:configuration-set": [configurationSet] }),
        },
      },
    },
  },
  input: RuleTargetInput.fromEventPath("$.detail"),
  maxConcurrency: 2,
});
