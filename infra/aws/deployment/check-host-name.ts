import { configuredUrl, type Settings } from "../settings.ts";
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
    const howToKeep = hadDomain ? `-c hostName=${from} -c certificateArn=…` : `-c publicUrl=${outputs?.["PublicUrl"]}`;
    const command = `To keep the name, ${from ? `add ${howToKeep}` : "omit hostName and publicUrl"}. ${howToChange} -c changeHostName=yes.`;
    return { description, ...(!isConfirmed && { command }), isBlocking: !isConfirmed };
  };

  const issues = to === undefined ? [noOwnName] : [];
  if (outputs?.["PublicUrl"] !== undefined && from !== to) {
    const old = new URL(outputs["PublicUrl"]).hostname;
    issues.push(
      warn(
        `This changes the host name from ${old} to ${to ?? "the API's own endpoint"}. Passkeys are bound to the host name, so every passkey stops working, also for signing decisions. Printed QR codes and emailed links still name ${old}.`,
        "To change it, have the passkeys removed first and add",
      ),
    );
  } else if (hadDomain && settings.hostName === undefined) {
    issues.push(
      warn(`Without hostName, this deletes the API's custom domain ${from}.`, "If a proxy now serves the name, add"),
    );
  }
  return issues;
}

const noOwnName: PreflightIssue = {
  description:
    "The site has no host name of its own. QR codes on decisions will name the API's endpoint, which ends with this stack. Choose a name before the first decision or passkey.",
  command: "-c hostName=… -c certificateArn=…",
  isBlocking: false,
};

function ownHostName(url: string | undefined): string | undefined {
  if (url === undefined) return undefined;
  const { hostname } = new URL(url);
  return /\.execute-api\.[\w-]+\.amazonaws\.com$/u.test(hostname) ? undefined : hostname;
}
