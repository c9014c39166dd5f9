import { operator, type Access } from "./access.ts";
import { StartFailure } from "./errors.ts";
import { localConfig } from "./host/local-config.ts";
import { isRecord } from "./is-record.ts";

/** An error response from an emulated service. `name` is the AWS error type. */
export class ServiceError extends Error {
  override readonly name: string;

  constructor(name: string, message: string) {
    super(message);
    this.name = name;
  }
}

type JsonService = {
  readonly url: string;
  /** The SigV4 service name: `states`, `dynamodb`. */
  readonly name: string;
  /** The `x-amz-target` prefix, such as `AWSStepFunctions`. */
  readonly target: string;
};

/**
 * Returns a function that sends raw requests to an emulator as the operator. The signature is a dummy: these emulators
 * identify callers by access key, which avoids loading the SDK.
 */
export const createAwsRequester =
  ({ url, name, target }: JsonService, access: Access) =>
  async (operation: string, input: unknown): Promise<{ status: number; body: string }> => {
    const day = new Date().toISOString().slice(0, 10).replaceAll("-", "");
    const { accessKeyId } = access.credentialsFor(operator);
    const scope = `${day}/${localConfig.region}/${name}/aws4_request`;
    const response = await fetch(url, {
      method: "POST",
      headers: {
        "content-type": "application/x-amz-json-1.0",
        "x-amz-target": `${target}.${operation}`,
        "x-amz-date": `${day}T000000Z`,
        authorization: `AWS4-HMAC-SHA256 Credential=${accessKeyId}/${scope}, SignedHeaders=host;x-amz-date, Signature=0`,
      },
      body: JSON.stringify(input),
    }).catch((error: unknown) => {
      throw new StartFailure(`cannot reach ${name} at ${url}`, {
        cause: error,
      });
    });
    return { status: response.status, body: await response.text() };
  };

/**
 * Returns a function that calls an emulator's operations as the operator, parses the JSON response and throws
 * `ServiceError` on failure.
 */
export function createAwsCaller(service: JsonService, access: Access) {
  const send = createAwsRequester(service, access);
  return async (operation: string, input: unknown): Promise<Readonly<Record<string, unknown>>> => {
    const { status, body } = await send(operation, input);
    const parsed: unknown = JSON.parse(body);
    const fields = isRecord(parsed) ? parsed : {};
    if (status === 200) return fields;
    const { __type: type, message = fields["Message"] } = fields;
    throw new ServiceError(stringOrEmpty(type).replace(/^.*#/, ""), stringOrEmpty(message));
  };
}

const stringOrEmpty = (value: unknown) => (typeof value === "string" ? value : "");
