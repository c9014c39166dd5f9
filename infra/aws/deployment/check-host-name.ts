import { configuredUrl, type Settings } from "../settings.ts";
import { repeatCommandWith } from "./command-line.ts";
import type { StackOutputs } from "./find-stack.ts";
import type { PreflightIssue } from "./preflight-issue.ts";

/**
 * Advises a host name of the organisation's own, and warns before a deployment changes the name or deletes its custom
 * domain. That warning blocks the deployment until it is confirmed.
 */
export function checkHostName(
  outputs: StackOutputs | undefined,
  settings: Settings,
  isConfirmed: boolean,
): PreflightIssue[] {
  const [from, to] = [outputs?.["PublicUrl"], configuredUrl(settings)].map(ownHostName);
  const hadDomain = outputs?.["DnsRecord"] !== undefined;
  const warn = (description: string, howToChange: string): PreflightIssue => {
    const command = [
      `To keep the name${describeHowToKeep(outputs)}`,
      `${howToChange}: ${repeatCommandWith("deploy", "changeHostName=yes")}`,
    ].join("\n");
    return { description, ...(!isConfirmed && { command }), isBlocking: !isConfirmed };
  };

  const issues = to === undefined ? [adviseOwnName()] : [];
  if (outputs?.["PublicUrl"] !== undefined && from !== to) {
    const old = new URL(outputs["PublicUrl"]).hostname;
    issues.push(
      warn(
        `This changes the host name from ${old} to ${to ?? "the API's own endpoint"}. Passkeys are bound to the host name, so every passkey stops working, also for signing decisions. Printed QR codes and emailed links still name ${old}.`,
        "To change it, have the passkeys removed first, then run",
      ),
    );
  } else if (hadDomain && settings.hostName === undefined) {
    issues.push(
      warn(`Without hostName, this deletes the API's custom domain ${from}.`, "If a proxy now serves the name"),
    );
  }
  return issues;
}

function describeHowToKeep(outputs: StackOutputs | undefined): string {
  const { PublicUrl: url, DnsRecord: dnsRecord } = outputs ?? {};
  const name = ownHostName(url);
  if (name === undefined) return ", omit hostName and publicUrl.";

  const settings =
    dnsRecord === undefined ? [`publicUrl=${url}`] : [`hostName=${name}`, "certificateArn=YOUR_CERTIFICATE_ARN"];
  return `: ${repeatCommandWith("deploy", ...settings)}`;
}

function adviseOwnName(): PreflightIssue {
  return {
    description:
      "The site has no host name of its own. QR codes on decisions will name the API's endpoint, which ends with this stack. Choose a name before the first decision or passkey.",
    command: repeatCommandWith("deploy", "hostName=YOUR_HOST_NAME", "certificateArn=YOUR_CERTIFICATE_ARN"),
    isBlocking: false,
  };
}

function ownHostName(url: string | undefined): string | undefined {
  if (url === undefined) return undefined;
  const { hostname } = new URL(url);
  return /\.execute-api\.[\w-]+\.amazonaws\.com$/u.test(hostname) ? undefined : hostname;
}
