import * as z from "zod";
import { bucketArn, region, sesArn, tableArn, type Account } from "./account.ts";
import type { AwsCall } from "./evaluate.ts";
import type { AwsRequest } from "./record-requests.ts";

type Call = Omit<AwsCall, "role">;

type Context = {
  readonly account: Account;
  /** Translates a table, bucket, key or machine of the host into the one that the template names. */
  readonly deployed: (hostValue: string) => string;
};

/** Maps an API operation to the actions that IAM checks for it. Throws on an unknown operation. */
export function callsFor(request: AwsRequest, context: Context): Call[] {
  const operation = request.headers["x-amz-target"]?.split(".")[1] ?? "";
  switch (request.service) {
    case "dynamodb":
      return [...dynamodbCalls(operation, request.body, context), useRecordsKey("Decrypt", "dynamodb", context)];
    case "s3":
      return s3Calls(request, context);
    case "kms": {
      const { KeyId } = z.object({ KeyId: z.string() }).parse(request.body);
      return [{ action: `kms:${operation}`, resource: context.deployed(KeyId) }];
    }
    case "states":
      return [{ action: `states:${operation}`, resource: statesResource(request.body, context) }];
    case "ses":
      return sesCalls(request, context);
    default:
      throw new Error(`There is no mapping to IAM actions for the service ${request.service}`);
  }
}

/** DynamoDB and S3 use the key of their encryption at rest with the caller's permissions. */
const useRecordsKey = (operation: string, service: string, { account }: Context): Call => ({
  action: `kms:${operation}`,
  resource: account.arnOf("KeysRecords"),
  conditions: { "kms:ViaService": `${service}.${region}.amazonaws.com` },
});

const TableRequest = z.object({ TableName: z.string(), IndexName: z.string().optional() });
const Transaction = z.object({ TransactItems: z.array(z.record(z.string(), TableRequest)) });
const Batch = z.object({ RequestItems: z.array(z.string()) });

function dynamodbCalls(operation: string, body: unknown, { deployed }: Context): Call[] {
  const call = (name: string, { TableName, IndexName }: z.infer<typeof TableRequest>): Call => ({
    action: `dynamodb:${name}`,
    resource: tableArn(deployed(TableName)) + (IndexName === undefined ? "" : `/index/${IndexName}`),
  });
  // A transaction has no action of its own: each item needs that of its single-item operation.
  if (operation.startsWith("Transact")) {
    return Transaction.parse(body).TransactItems.flatMap((item) =>
      Object.entries(item).map(([kind, target]) => call(`${kind}Item`, target)),
    );
  }
  if (operation.startsWith("Batch"))
    return Batch.parse(body).RequestItems.map((TableName) => call(operation, { TableName }));
  return [call(operation, TableRequest.parse(body))];
}

/** Query parameters that select no other operation. */
const plainParameter = /^(x-id|versionId|response-.+|x-amz-.+)$/iu;

function s3Calls({ method, path, headers, status }: AwsRequest, context: Context): Call[] {
  const { pathname, searchParams } = new URL(path, "https://s3.invalid");
  const [, name = "", ...segments] = pathname.split("/");
  const bucket = bucketArn(context.deployed(name));
  const key = decodeURIComponent(segments.join("/"));
  const resource = `${bucket}/${key}`;
  if (method === "GET" && key === "" && searchParams.has("versions")) {
    const conditions = { "s3:prefix": searchParams.get("prefix") ?? "" };
    return [{ action: "s3:ListBucketVersions", resource: bucket, conditions }];
  }
  const isPlain =
    key !== "" &&
    !("x-amz-copy-source" in headers) &&
    [...searchParams.keys()].every((parameter) => plainParameter.test(parameter));
  if (isPlain && (method === "GET" || method === "HEAD")) {
    return [
      { action: searchParams.has("versionId") ? "s3:GetObjectVersion" : "s3:GetObject", resource },
      useRecordsKey("Decrypt", "s3", context),
      // Without this permission, S3 answers 403 for a missing object.
      ...(status === 404 ? [{ action: "s3:ListBucket", resource: bucket }] : []),
    ];
  }
  if (isPlain && (method === "PUT" || method === "POST")) {
    const { "if-none-match": ifNoneMatch, "x-amz-object-lock-mode": mode } = headers;
    const lock = mode === undefined ? undefined : { "s3:object-lock-mode": mode };
    const conditions = {
      ...lock,
      ...(ifNoneMatch !== undefined && { "s3:if-none-match": ifNoneMatch }),
    };
    return [
      { action: "s3:PutObject", resource, conditions },
      ...(lock ? [{ action: "s3:PutObjectRetention", resource, conditions: lock }] : []),
      useRecordsKey("GenerateDataKey", "s3", context),
    ];
  }
  throw new Error(`There is no mapping to IAM actions for S3's ${method} ${path}`);
}

const StatesRequest = z.object({ stateMachineArn: z.string(), executionArn: z.string() }).partial();

function statesResource(body: unknown, { deployed }: Context): string {
  const { stateMachineArn, executionArn } = StatesRequest.parse(body);
  if (executionArn === undefined) return stateMachineArn === undefined ? "*" : deployed(stateMachineArn);
  const nameStart = executionArn.lastIndexOf(":");
  const machine = deployed(executionArn.slice(0, nameStart).replace(":execution:", ":stateMachine:"));
  return machine.replace(":stateMachine:", ":execution:") + executionArn.slice(nameStart);
}

/** The host's sender stands for the template's. `ses:FromAddress` is taken to be the bare address. */
function sesCalls({ path, body }: AwsRequest, { account }: Context): Call[] {
  if (path !== "/v2/email/outbound-emails") throw new Error(`There is no mapping to IAM actions for SES's ${path}`);
  const from = [...account.functions.values()].find(({ variables }) => "MAIL_FROM" in variables);
  const [, address = "", domain = ""] = /<(.+@(.+))>$/u.exec(from?.variables["MAIL_FROM"] ?? "") ?? [];
  const { ConfigurationSetName = "suy-ton" } = body as { ConfigurationSetName?: string };
  return [`identity/${domain}`, `configuration-set/${ConfigurationSetName}`].map((resource) => ({
    action: "ses:SendEmail",
    resource: sesArn(resource),
    conditions: { "ses:FromAddress": address },
  }));
}

const PostPolicy = z.object({ conditions: z.array(z.unknown()) });
const KeyPrefix = z.tuple([z.literal("starts-with"), z.literal("$key"), z.string()]);

/** A browser sends these requests, but with the permissions of the function that signed them. */
export function findPresignedRequests(output: string): AwsRequest[] {
  const request = { service: "s3", headers: {} };
  const downloads = [...output.matchAll(/https?:\/\/[^/"\s]+(\/[^?"\s]+\?[^"\s]*X-Amz-Signature[^"\s\\]*)/gu)];
  // Base64 of the policy's first bytes, `{"expiration`.
  const policies = [...output.matchAll(/eyJleHBpcmF0aW9u[\w+/]+/gu)];
  return [
    ...downloads.map(([, path = ""]) => ({
      ...request,
      method: "GET",
      path: path.replaceAll("&amp;", "&"),
    })),
    ...policies.map(([policy]) => {
      const { conditions } = PostPolicy.parse(JSON.parse(Buffer.from(policy, "base64").toString()));
      const exact = Object.assign({}, ...conditions) as { bucket: string; key?: string };
      const [prefix] = conditions.flatMap((one) => KeyPrefix.safeParse(one).data?.[2] ?? []);
      return { ...request, method: "POST", path: `/${exact.bucket}/${exact.key ?? prefix ?? ""}` };
    }),
  ];
}
