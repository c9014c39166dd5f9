import { GetEmailIdentityCommand, SESv2Client } from "@aws-sdk/client-sesv2";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { exitWithError } from "./command-line.ts";

/** Whether SES has verified a domain for sending, and the DKIM records that its DNS must contain. */
type SesIdentity = {
  readonly isVerified: boolean;
  readonly hasOwnRecords: boolean;
  /** SES looks for the records for 72 hours, and then no more until somebody retries. */
  readonly hasGivenUp: boolean;
  readonly records: readonly string[];
};

/** Looks up a domain identity in SES. Returns undefined if there is none. */
export async function findSesIdentity(domain: string): Promise<SesIdentity | undefined> {
  try {
    const { VerifiedForSendingStatus, DkimAttributes } = await new SESv2Client(clientOptions()).send(
      new GetEmailIdentityCommand({ EmailIdentity: domain }),
    );
    // The zone differs between regions, so it is never guessed.
    const { Tokens = [], SigningHostedZone: zone } = DkimAttributes ?? {};
    return {
      isVerified: VerifiedForSendingStatus === true,
      hasOwnRecords: DkimAttributes?.Status === "SUCCESS",
      hasGivenUp: DkimAttributes?.Status === "FAILED",
      records: zone === undefined ? [] : Tokens.map((token) => `${token}._domainkey.${domain} CNAME ${token}.${zone}`),
    };
  } catch (error) {
    if (error instanceof Error && error.name === "NotFoundException") return undefined;
    throw error;
  }
}

/** A subdomain may send on its parent's verification, which ends when `formerDomain` is removed. */
export async function exitUnlessVerified(domain: string, formerDomain?: string): Promise<void> {
  const identity = await findSesIdentity(domain);
  const { isVerified = false, hasOwnRecords = false, hasGivenUp = false, records = [] } = identity ?? {};
  if (isVerified && (hasOwnRecords || formerDomain === undefined)) return;

  const dnsLines = [
    ...(records.length > 0 ? records : ["The DKIM records that the SES console shows for it."]),
    // A second record would void the domain's policy, and a subdomain's would override its parent's.
    "Add this one only if neither the domain nor a parent domain has a DMARC record:",
    `_dmarc.${domain} TXT "v=DMARC1; p=none"`,
  ];
  if (hasGivenUp) {
    exitWithError(
      `SES has given up on ${domain} (status FAILED): it looks for the DNS records for only 72 hours, so waiting will not help.`,
      `Enter or correct these records in the DNS of ${domain}:`,
      ...dnsLines,
      `Then open ${domain} under Identities in the SES console of this region, and choose Retry beside the failed status.`,
      "Do not delete the identity, which belongs to the stack. When the console shows it as verified, run this again.",
    );
  }

  exitWithError(`Enter these records in the DNS of ${domain}; once SES has found them, run this again:`, ...dnsLines);
}
