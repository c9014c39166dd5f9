import { S3Client } from "@aws-sdk/client-s3";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { ExternalS3 } from "#schemas/runtime/external-s3.ts";

/** Allows for the largest dossier file. */
const timeoutMs = 15_000;

/** S3 asks for a retry after these, but the SDK does not retry every 4xx response. */
const retryableCodes = new Set(["ConditionalRequestConflict", "OperationAborted", "RequestTimeTooSkewed"]);

/** Creates an S3 client with timeouts, which also retries the errors in `retryableCodes`. */
export function createS3Client(): S3Client {
  const external = process.env["EXTERNAL_S3"];
  const client = external ? connectToExternalS3(external) : new S3Client(clientOptions(timeoutMs));
  client.middlewareStack.add(
    (next) => (args) =>
      next(args).catch((error: unknown) => {
        const isRetryable = error instanceof Error && retryableCodes.has(error.name);
        throw isRetryable ? Object.assign(error, { $retryable: {} }) : error;
      }),
    // Between the SDK's retry loop and its parsing of the response.
    { step: "deserialize", priority: "high", name: "markRetryable" },
  );
  return client;
}

/** The embedded host's `Date` is a virtual clock, but that S3 checks signatures by the real time. */
function connectToExternalS3(settings: string): S3Client {
  const client = new S3Client({
    ...clientOptions(timeoutMs),
    ...ExternalS3.parse(JSON.parse(settings)),
  });
  // Computed at each use, because the virtual clock jumps. The SDK's own correction is ignored.
  Object.defineProperty(client.config, "systemClockOffset", {
    enumerable: true,
    get: () => Math.round(performance.timeOrigin + performance.now()) - Date.now(),
    set: () => undefined,
  });
  return client;
}
