import { GetPublicKeyCommand, KMSClient } from "@aws-sdk/client-kms";
import type { VotingKeyProbe } from "#functions/ports/operation.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { callAws } from "../aws-errors.ts";

/**
 * Creates a probe of signing keys. Reading the public key fails whenever signing would, because KMS is down or the key
 * is disabled, and needs no permission to sign.
 */
export function kmsKeyProbe(keyIds: readonly string[]): VotingKeyProbe {
  const client = new KMSClient(clientOptions());
  return async () => {
    await Promise.all(keyIds.map((KeyId) => callAws(client.send(new GetPublicKeyCommand({ KeyId })))));
  };
}
