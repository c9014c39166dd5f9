import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { basename } from "node:path";
import { text } from "node:stream/consumers";
import { forwardRequest } from "#infra/scenarios/faults/fault-proxies.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { workTable } from "#schemas/runtime/tables.ts";

export const accountId = "123456789012";

/** CLI arguments that supply every required deployment setting. */
export const requiredSettings = [
  "domain=suyton.example",
  "mailFrom=Suy Tôn <a@suyton.example>",
  "helpLine=024 1234 5678",
  "alarmEmail=a@b.example",
].flatMap((setting) => ["-c", setting]);

/**
 * Returns the state of an AWS account that is ready to deploy to. Tests change the fields they
 * need.
 */
export const aReadyAccount = () => ({
  arn: `arn:aws:iam::${accountId}:user/lan`,
  mayAssume: true,
  stacks: { CDKToolkit: "CREATE_COMPLETE" } as Record<string, string>,
  isProtected: false,
  outputs: { PublicUrl: "https://abc123.execute-api.ap-southeast-1.amazonaws.com" } as Record<string, string>,
  mailOutputs: {} as Record<string, string>,
  mailTemplate: JSON.stringify({
    Resources: { MailIdentity: { Type: "AWS::SES::EmailIdentity", Properties: { EmailIdentity: "suyton.example" } } },
  }),
  /** The deployed templates of the product stack and its nested stack. */
  templates: { main: '{"Resources":{}}', nested: "" },
  certificate: undefined as undefined | { Status: string; SubjectAlternativeNames: string[] },
  table: undefined as undefined | Record<string, unknown>,
  isTtlEnabled: false,
  /** An action that the deployer may not call. */
  denied: "",
  /** A stack that the deployer may not describe. */
  deniedStack: "",
  /** The status of a page, where it is not 200. */
  pageStatuses: {} as Record<string, number>,
  /** Every call that changes the account, with its input. */
  changes: [] as (readonly [action: string, input: unknown])[],
  requestedPages: [] as string[],
  /** The tags of the stacks that have a trial's name. */
  trialTags: { "suy-ton-stage": "trial" } as Record<string, string>,
  resources: Object.entries(physicalIds).map(([id, physicalId]) => ({ id, physicalId, type: "" })),
  runningExecutions: [] as string[],
  canDelete: () => Promise.resolve(true),
  /** Where Lambda's Invoke API is served. Without it, an invocation only counts as a change. */
  invokeUrl: "",
  /** The data format that such an invocation reports, as `MigrateData` would. */
  dataFormat: currentDataFormat,
  guardDutyError: "",
  guardDutyMessage: "",
  lambdaConcurrency: 1000,
  production: true,
  sending: { SendingEnabled: true, EnforcementStatus: "HEALTHY" },
  /** SES's identities, by domain. */
  identities: {} as Record<string, { verified: boolean; readonly isInherited?: boolean; readonly hasFailed?: boolean }>,
  /** The alarm topic's subscriptions, by address: an ARN, `PendingConfirmation` or `Deleted`. */
  subscriptions: {} as Record<string, string>,
});

export type AccountState = ReturnType<typeof aReadyAccount>;

const keySchema = (keys: { readonly partitionKey: string; readonly sortKey: string }) => [
  { AttributeName: keys.partitionKey, KeyType: "HASH" },
  { AttributeName: keys.sortKey, KeyType: "RANGE" },
];

/** A work table as DynamoDB describes it after a point-in-time restore. */
export const aRestoredTable = () => ({
  TableStatus: "ACTIVE",
  KeySchema: keySchema(workTable),
  GlobalSecondaryIndexes: workTable.indexes.map((index) => ({
    IndexName: index.name,
    IndexStatus: "ACTIVE",
    KeySchema: keySchema(index),
  })),
  SSEDescription: { KMSMasterKeyArn: `arn:aws:kms:ap-southeast-1:${accountId}:key/records-key` },
});

const physicalIds = {
  FunctionsMigrateDataFunction0A1B2C3D: "migrate-data",
  KeysRecordsC94E819F: "records-key",
  TablesWorkA9C913B7: "own-table",
  WebsiteRoutesNestedStackRoutesNestedStackResource17E635ED: "nested",
};

const xml = (action: string, result: string) =>
  `<${action}Response><${action}Result>${result}</${action}Result></${action}Response>`;
const errorResponse = (code: string, message: string) =>
  [400, `<ErrorResponse><Error><Code>${code}</Code><Message>${message}</Message></Error></ErrorResponse>`] as const;

const describeStack = (aws: AccountState, name: string, origin: string) => {
  if (name === aws.deniedStack) return errorResponse("AccessDenied", "not allowed");
  const status = aws.stacks[name];
  if (status === undefined) return errorResponse("ValidationError", `Stack with id ${name} does not exist`);
  const otherOutputs: Record<string, Record<string, string>> = {
    CDKToolkit: { BootstrapVersion: "29" },
    "suy-ton-mail": aws.mailOutputs,
  };
  const output = members(otherOutputs[name] ?? { ...aws.outputs, ApiEndpoint: origin }, "OutputKey", "OutputValue");
  const tags = members(name.includes("trial") ? aws.trialTags : {}, "Key", "Value");
  const facts = `<StackName>${name}</StackName><StackStatus>${status}</StackStatus><EnableTerminationProtection>${aws.isProtected}</EnableTerminationProtection><Outputs>${output}</Outputs><Tags>${tags}</Tags>`;
  return [200, xml("DescribeStacks", `<Stacks><member>${facts}</member></Stacks>`)] as const;
};

/** CloudFormation returns `?` for every character outside ASCII, in outputs and in templates. */
const toXmlText = (value: string) =>
  value
    .replaceAll(/\P{ASCII}/gu, "?")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;");

const describeIdentity = (aws: AccountState, domain: string): Response => {
  const identity = aws.identities[domain];
  if (!identity) return [404, JSON.stringify({ message: "no such identity" })];

  const statusWithoutRecords = identity.hasFailed ? "FAILED" : "PENDING";
  const Status = identity.verified && !identity.isInherited ? "SUCCESS" : statusWithoutRecords;
  const DkimAttributes = { Status, Tokens: ["one", "two", "three"], SigningHostedZone: "dkim.zone.example" };
  return [200, JSON.stringify({ VerifiedForSendingStatus: identity.verified, DkimAttributes })];
};

const findTemplate = (aws: AccountState, stackName: string | null) => {
  if (stackName === "suy-ton-mail") return aws.mailTemplate;
  return aws.templates[stackName === "nested" ? "nested" : "main"];
};

const respondAsSns = (aws: AccountState, form: URLSearchParams): Response => {
  const action = form.get("Action") ?? "";
  if (action === aws.denied) return errorResponse("AuthorizationError", "not allowed");
  if (action === "ListSubscriptionsByTopic") {
    const list = members(aws.subscriptions, "Endpoint", "SubscriptionArn");
    return [200, xml(action, `<Subscriptions>${list}</Subscriptions>`)];
  }

  const address = form.get("Endpoint") ?? "";
  aws.subscriptions[address] = "PendingConfirmation";
  aws.changes.push([action, address]);
  return [200, xml(action, "")];
};

const members = (values: Readonly<Record<string, string>>, keyTag: string, valueTag: string) =>
  Object.entries(values)
    .map(
      ([key, value]) => `<member><${keyTag}>${key}</${keyTag}><${valueTag}>${toXmlText(value)}</${valueTag}></member>`,
    )
    .join("");

type Response = readonly [status: number, body: string];

/** DynamoDB and ACM name the action in a header, and speak JSON. */
const respondInJson = (aws: AccountState, action: string, input: unknown): Response => {
  const found = (name: string, value: unknown): Response =>
    value ? [200, JSON.stringify({ [name]: value })] : [400, '{"__type":"ResourceNotFoundException"}'];
  if (action === aws.denied) return [400, '{"__type":"AccessDeniedException"}'];
  if (action === "DescribeCertificate") return found("Certificate", aws.certificate);
  if (action === "DescribeTable") return found("Table", aws.table);
  if (action === "DescribeTimeToLive")
    return found("TimeToLiveDescription", {
      TimeToLiveStatus: aws.isTtlEnabled ? "ENABLED" : "DISABLED",
    });
  if (action === "UpdateTimeToLive") {
    if (aws.isTtlEnabled) return [400, '{"__type":"ValidationException"}'];
    aws.isTtlEnabled = true;
  }
  if (action === "ListExecutions")
    return found(
      "executions",
      aws.runningExecutions.map((executionArn) => ({ executionArn })),
    );
  if (action === "StopExecution") {
    const { executionArn } = input as { executionArn: string };
    aws.runningExecutions = aws.runningExecutions.filter((arn) => arn !== executionArn);
  }
  aws.changes.push([action, input]);
  return [200, "{}"];
};

const respond = async (
  aws: AccountState,
  { pathname: path, origin }: URL,
  form: URLSearchParams,
): Promise<Response> => {
  if (form.has("TopicArn")) return respondAsSns(aws, form);
  if (path.startsWith("/v2/email/identities/")) return describeIdentity(aws, basename(path));
  if (form.get("Action") === aws.denied) return errorResponse("AccessDenied", "not allowed");
  switch (form.get("Action") ?? path) {
    case "ListStackResources": {
      const list = aws.resources
        .map(
          ({ id, physicalId, type }) =>
            `<member><LogicalResourceId>${id}</LogicalResourceId><PhysicalResourceId>${physicalId}</PhysicalResourceId><ResourceType>${type}</ResourceType></member>`,
        )
        .join("");
      return [200, xml("ListStackResources", `<StackResourceSummaries>${list}</StackResourceSummaries>`)];
    }
    case "GetTemplate": {
      const template = toXmlText(findTemplate(aws, form.get("StackName")));
      return [200, xml("GetTemplate", `<TemplateBody>${template}</TemplateBody>`)];
    }
    case "SetStackPolicy":
      aws.changes.push(["SetStackPolicy", JSON.parse(form.get("StackPolicyBody") ?? "")]);
      return [200, xml("SetStackPolicy", "")];
    case "DeleteStack": {
      const name = form.get("StackName") ?? "";
      aws.changes.push(["DeleteStack", name]);
      if (await aws.canDelete()) Reflect.deleteProperty(aws.stacks, name);
      else aws.stacks[name] = "DELETE_FAILED";
      return [200, xml("DeleteStack", "")];
    }
    case "/malware-protection-plan":
      return aws.guardDutyError
        ? [403, JSON.stringify({ __type: aws.guardDutyError, message: aws.guardDutyMessage })]
        : [200, "{}"];
    case "GetCallerIdentity":
      return [200, xml("GetCallerIdentity", `<Arn>${aws.arn}</Arn><Account>${accountId}</Account>`)];
    case "AssumeRole":
      return aws.mayAssume ? [200, xml("AssumeRole", "")] : errorResponse("AccessDenied", "not allowed");
    case "DescribeStacks":
      return describeStack(aws, form.get("StackName") ?? "", origin);
    case "/2016-08-19/account-settings":
      return [200, JSON.stringify({ AccountLimit: { ConcurrentExecutions: aws.lambdaConcurrency } })];
    case "/v2/email/account":
      return [200, JSON.stringify({ ProductionAccessEnabled: aws.production, ...aws.sending })];
    default:
      aws.requestedPages.push(path);
      return [aws.pageStatuses[path] ?? 200, ""];
  }
};

function recordInvocation(aws: AccountState, call: string, response: ServerResponse): void {
  if (aws.denied === "InvokeFunction") {
    response.writeHead(403, { "x-amzn-errortype": "AccessDeniedException" }).end("{}");
    return;
  }
  aws.changes.push(["Invoke", call]);
  response.end(JSON.stringify({ from: aws.dataFormat, to: aws.dataFormat, applied: [] }));
}

/** Serves, on a loopback port, the AWS calls that `deploy` and `trial` make, and the deployed pages. */
export const startFakeAccount = async (state: () => AccountState) => {
  const server = createServer((request, response) => {
    void text(request).then(async (body) => {
      const isInvocation = request.url?.endsWith("/invocations");
      if (isInvocation && state().invokeUrl === "") {
        recordInvocation(state(), `${request.url} ${body}`, response);
        return;
      }
      if (isInvocation) {
        await forwardRequest(state().invokeUrl, request, Buffer.from(body), response);
        return;
      }
      const action = request.headers["x-amz-target"]?.toString().split(".")[1];
      const url = new URL(request.url ?? "", `http://${request.headers.host}`);
      const [status, responseBody] = action
        ? respondInJson(state(), action, JSON.parse(body))
        : await respond(state(), url, new URLSearchParams(body));
      const isMissing = status === 404 && { "x-amzn-errortype": "NotFoundException" };
      response.writeHead(status, { ...isMissing, "apigw-requestid": "request-1" }).end(responseBody);
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return {
    /** Points the SDK at this server. */
    env: {
      AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
      AWS_REGION: "ap-southeast-1",
      AWS_ACCESS_KEY_ID: "AKIATEST",
      AWS_SECRET_ACCESS_KEY: "secret",
      AWS_EC2_METADATA_DISABLED: "true",
      AWS_MAX_ATTEMPTS: "1",
    },
    [Symbol.dispose]: () => {
      server.close();
      server.closeAllConnections();
    },
  };
};
