import { readFileSync } from "node:fs";
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { Annotations } from "aws-cdk-lib";
import type { IFunction } from "aws-cdk-lib/aws-lambda";
import type { Construct } from "constructs";
import { parseJsonFile } from "#infra/parse-json-file.ts";
import { listIgnoredKeys } from "#schemas/registry/ignored-keys.ts";
import { registryLayoutVersion, RegistryFile } from "#schemas/registry/registry-file.ts";
import { DeploymentStep } from "./deployment-step.ts";

const file = new URL("../../../schemas/data/registry.json", import.meta.url);

/** Loads the registry file whenever a deployment changes the file or the registry's storage layout. */
export class RegistryLoad extends DeploymentStep {
  constructor(scope: Construct, id: string, { loader }: { readonly loader: IFunction }) {
    const written = parseJsonFile(legacyHookDecode(readFileSync(file)));
    const data = RegistryFile.parse(written);
    super(scope, id, {
      handler: loader,
      input: data,
      revision: String(registryLayoutVersion),
    });

    // The loader receives the parsed file, and so cannot name these keys.
    for (const warning of listIgnoredKeys(written, data))
      Annotations.of(this).addWarningV2("suy-ton:registry-file", `In the registry file, ${warning}`);
  }
}

interface FirstAdministratorProps {
  readonly loader: IFunction;
  readonly email: string;
  readonly deploymentId: string;
}

/**
 * Appoints the first administrator. It runs in every deployment until that person has signed in, so an email that the
 * SES sandbox refused is sent again.
 */
export class FirstAdministrator extends DeploymentStep {
  constructor(scope: Construct, id: string, props: FirstAdministratorProps) {
    super(scope, id, {
      handler: props.loader,
      input: { firstAdministrator: props.email },
      revision: props.deploymentId,
    });
  }
}
