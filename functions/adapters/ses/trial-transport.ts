import { PutObjectCommand } from "@aws-sdk/client-s3";
import type { SendEmailCommandInput } from "@aws-sdk/client-sesv2";
import { buildTrialMailKey, simulatorDomain, trialStackName } from "#schemas/runtime/trial.ts";
import { createS3Client } from "../s3/s3-client.ts";
import { systemClock, systemRandom } from "../system.ts";

export type MailTransport = (email: {
  readonly to: string;
  readonly request: SendEmailCommandInput;
  /** For each of SES's two attempts. */
  readonly timeoutMs: number;
}) => Promise<unknown>;

/** Writes emails to the trial's bucket. Only those to the mailbox simulator go through SES. */
export function trialTransport(bucket: string, ses: MailTransport): MailTransport {
  const client = createS3Client();
  return ({ to, request, timeoutMs }) => {
    if (to.endsWith(`@${simulatorDomain}`)) {
      // Without the display name, so that the policy's `ses:Recipients` is sure to match.
      const Destination = { ToAddresses: [to] };
      return ses({
        to,
        timeoutMs,
        request: { ...request, Destination, ConfigurationSetName: trialStackName },
      });
    }
    const at = systemClock.now();
    const { Subject, Body } = request.Content?.Simple ?? {};
    return client.send(
      new PutObjectCommand({
        Bucket: bucket,
        Key: buildTrialMailKey(Date.parse(at), systemRandom.token(), to),
        ContentType: "application/json",
        Body: JSON.stringify({ at, to, subject: Subject?.Data, text: Body?.Text?.Data }),
      }),
    );
  };
}
