import { ACMClient, DescribeCertificateCommand } from "@aws-sdk/client-acm";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import type { Settings } from "../settings.ts";
import { asError, requirePermission, stop, type Deployer, type PreflightIssue } from "./preflight-issue.ts";

/** Checks that API Gateway will accept the certificate for the host name. */
export async function checkCertificate(
  deployer: Deployer,
  { hostName, certificateArn }: Settings,
): Promise<readonly PreflightIssue[]> {
  if (hostName === undefined || certificateArn === undefined) return [];

  const { account, region } = deployer;
  const [itsRegion, itsAccount] = certificateArn.split(":").slice(3);
  if (itsRegion !== region || itsAccount !== account) {
    return stop(
      `The certificate is in ${itsAccount}, ${itsRegion}, but the API needs one in ${account}, ${region}.`,
      requestCommand(region, hostName),
    );
  }

  return requirePermission(deployer, "acm:DescribeCertificate", () => checkInAcm(region, hostName, certificateArn));
}

async function checkInAcm(region: string, hostName: string, certificateArn: string): Promise<PreflightIssue[]> {
  const certificate = await findCertificate(certificateArn);
  if (!certificate) {
    return stop(`ACM has no certificate ${certificateArn}.`, `aws acm list-certificates --region ${region}`);
  }

  const { Status, SubjectAlternativeNames: names = [] } = certificate;
  const requestAnother = requestCommand(region, hostName);
  if (!coversHostName(names, hostName)) {
    return stop(`The certificate is for ${names.join(", ")}, not for ${hostName}.`, requestAnother);
  }
  if (Status === "PENDING_VALIDATION") {
    return stop(
      "The certificate is not issued yet. Enter its validation record in DNS.",
      `aws acm describe-certificate --region ${region} --certificate-arn ${certificateArn} --query Certificate.DomainValidationOptions`,
    );
  }
  return Status === "ISSUED" ? [] : stop(`The certificate cannot be used (${Status}).`, requestAnother);
}

function coversHostName(names: readonly string[], hostName: string): boolean {
  // A wildcard stands for exactly one label.
  const accepted = [hostName, hostName.replace(/^[^.]+/u, "*")];
  return names.some((name) => accepted.includes(name.toLowerCase()));
}

function requestCommand(region: string, hostName: string): string {
  return `aws acm request-certificate --region ${region} --domain-name ${hostName} --validation-method DNS`;
}

async function findCertificate(CertificateArn: string) {
  try {
    const client = new ACMClient(clientOptions());
    return (await client.send(new DescribeCertificateCommand({ CertificateArn }))).Certificate;
  } catch (error) {
    if (asError(error).name === "ResourceNotFoundException") return undefined;
    throw error;
  }
}
