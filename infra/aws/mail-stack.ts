import { ArnFormat, CfnOutput, Stack, type StackProps } from "aws-cdk-lib";
import { EventBus } from "aws-cdk-lib/aws-events";
import {
  ConfigurationSet,
  ConfigurationSetTlsPolicy,
  EmailIdentity,
  EmailSendingEvent,
  EventDestination,
  Identity,
} from "aws-cdk-lib/aws-ses";
import { Construct } from "constructs";
import type { Settings } from "./settings.ts";

/** What the mail's own stack is made from. */
interface MailStackProps extends StackProps {
  readonly domain: string;
}

/**
 * The domain of the mails. It stands apart and comes first because the rest can only be made once
 * the domain's DNS holds the records printed here.
 */
export class MailStack extends Stack {
  constructor(scope: Construct, id: string, { domain, ...props }: MailStackProps) {
    super(scope, id, props);
    const { identity } = new Mail(this, "Mail", { domain });
    for (const [at, { name, value }] of identity.dkimRecords.entries()) {
      new CfnOutput(this, `Record${at + 1}`, {
        value: `${name} CNAME ${value}`,
        description: `To be entered in the DNS of ${domain}`,
      });
    }
  }
}

/** The domain that mails come from, and word of those that come back. */
class Mail extends Construct {
  readonly identity: EmailIdentity;

  constructor(scope: Construct, id: string, { domain }: { readonly domain: string }) {
    super(scope, id);

    const configurationSet = new ConfigurationSet(this, "ConfigurationSet", {
      configurationSetName,
      tlsPolicy: ConfigurationSetTlsPolicy.REQUIRE,
      reputationMetrics: true,
    });
    configurationSet.addEventDestination("Returned", {
      // SES tells the default bus only.
      destination: EventDestination.eventBus(EventBus.fromEventBusName(this, "Bus", "default")),
      events: [EmailSendingEvent.BOUNCE],
    });
    this.identity = new EmailIdentity(this, "Identity", {
      identity: Identity.domain(domain),
      configurationSet,
      feedbackForwarding: false,
    });
  }
}

/** Every mail of the domain is sent under this set, named so that grants can name it too. */
const configurationSetName = "suy-ton";

/** The fixed sender in its parts. */
export interface Sender {
  readonly domain: string;
  readonly name: string;
  readonly address: string;
  /** Whoever sends a mail uses the domain and its configuration set. */
  readonly arns: readonly string[];
}

/** Takes `Name <address>` apart, and says what a mail from there uses. */
export const senderOf = (stack: Stack, { domain, mailFrom }: Settings): Sender => {
  const [, name = "", address = ""] = /^(.+) <(.+)>$/u.exec(mailFrom) ?? [];
  const arn = (resource: string, resourceName: string) =>
    stack.formatArn({
      service: "ses",
      resource,
      resourceName,
      arnFormat: ArnFormat.SLASH_RESOURCE_NAME,
    });
  return {
    domain,
    name,
    address,
    arns: [arn("identity", domain), arn("configuration-set", configurationSetName)],
  };
};
