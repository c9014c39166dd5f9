import { afterAll, beforeEach, describe, expect, it, vi } from "vitest";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { renewAlarmSubscription } from "#infra/aws/deployment/alarm-subscription.ts";
import { checkCertificate } from "#infra/aws/deployment/check-certificate.ts";
import { checkDomainAvailable, checkDomainChange, checkSender } from "#infra/aws/deployment/check-domain.ts";
import { checkHostName } from "#infra/aws/deployment/check-host-name.ts";
import { checkSite, listProbes } from "#infra/aws/deployment/check-site.ts";
import { checkStackStatus } from "#infra/aws/deployment/find-stack.ts";
import type { PreflightIssue } from "#infra/aws/deployment/preflight-issue.ts";
import { runPreflightChecks } from "#infra/aws/deployment/preflight.ts";
import { checkRestoredTable } from "#infra/aws/deployment/restored-table.ts";
import { checkCopiedSettings, checkOmittedSettings } from "#infra/aws/deployment/setting-changes.ts";
import { sampleSettings } from "#infra/aws/settings.ts";
import { createMatcher } from "#infra/routing/router.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { accountId, aReadyAccount, aRestoredTable, startFakeAccount } from "./fake-account.ts";

let aws = aReadyAccount();
const server = await startFakeAccount(() => aws);
beforeEach(() => {
  aws = aReadyAccount();
  for (const [name, value] of Object.entries(server.env)) vi.stubEnv(name, value);
});
afterAll(() => {
  vi.unstubAllEnvs();
  server[Symbol.dispose]();
});

const expectStop = (issues: readonly PreflightIssue[], cause: string, command: string) => {
  expect(issues).toHaveLength(1);
  expect(issues[0]?.isBlocking).toBe(true);
  expect(issues[0]?.description).toContain(cause);
  expect(issues[0]?.command).toContain(command);
};

describe("a certificate", () => {
  const check = (owner = `ap-southeast-1:${accountId}`) =>
    checkCertificate(
      { account: accountId, region: "ap-southeast-1", arn: aws.arn },
      {
        ...sampleSettings,
        hostName: "a.b.example",
        certificateArn: `arn:aws:acm:${owner}:certificate/1`,
      },
    );

  it.each(["a.b.example", "*.b.example"])("for %s is accepted", async (name) => {
    aws.certificate = { Status: "ISSUED", SubjectAlternativeNames: ["other.example", name] };
    expect(await check()).toEqual([]);
  });

  it.each([`us-east-1:${accountId}`, "ap-southeast-1:999999999999"])("of %s is refused", async (owner) => {
    expectStop(await check(owner), "the API needs one in", "request-certificate --region ap-southeast-1");
  });

  it.each([
    ["b.example", "ISSUED", "not for a.b.example", "--domain-name a.b.example"],
    ["*.example", "ISSUED", "not for a.b.example", "--domain-name a.b.example"],
    ["a.b.example", "PENDING_VALIDATION", "not issued yet", "DomainValidationOptions"],
    ["a.b.example", "EXPIRED", "EXPIRED", "request-certificate"],
  ])("for %s that is %s is refused", async (name, Status, cause, command) => {
    aws.certificate = { Status, SubjectAlternativeNames: [name] };
    expectStop(await check(), cause, command);
  });

  it("that the deployer may not read names the permission", async () => {
    aws.denied = "DescribeCertificate";
    expectStop(await check(), "acm:DescribeCertificate", "put-user-policy");
  });
});

describe("a restored table", () => {
  const stack = { resources: new Map(), physicalIds: new Map([["KeysRecords1", "records-key"]]) };
  const choice = { wanted: "restored", attached: undefined, stack };
  const indexes = aRestoredTable().GlobalSecondaryIndexes;

  it.each([
    [{ TableStatus: "CREATING" }, "not ready", "wait table-exists"],
    [{ GlobalSecondaryIndexes: undefined }, "keys or indexes of a work table", "describe-table"],
    [{ KeySchema: [] }, "keys or indexes of a work table", "describe-table"],
    [{ GlobalSecondaryIndexes: indexes.slice(1) }, "no active index byPlace", "IndexName=byPlace"],
    [{ SSEDescription: undefined }, "records key", "KMSMasterKeyId=records-key"],
  ])("is refused if it does not fit: %#", async (change, cause, command) => {
    aws.table = { ...aRestoredTable(), ...change };
    expectStop(await checkRestoredTable(choice), cause, command);
  });

  it("is refused for a stack that does not exist yet", async () => {
    expectStop(await checkRestoredTable({ ...choice, stack: undefined }), "new stack", "without restoredTable");
  });
});

it.each([
  ["UPDATE_IN_PROGRESS", "describe-stacks"],
  ["UPDATE_COMPLETE_CLEANUP_IN_PROGRESS", "describe-stacks"],
  ["UPDATE_ROLLBACK_FAILED", "continue-update-rollback"],
  ["DELETE_FAILED", "delete-stack"],
  ["IMPORT_ROLLBACK_FAILED", "describe-stack-events"],
] as const)("a stack in the state %s is not updated", (StackStatus, command) => {
  expectStop(checkStackStatus({ StackName: "suy-ton", CreationTime: new Date(0), StackStatus }), StackStatus, command);
});

it.each(["CDKToolkit", "suy-ton-mail", "suy-ton"])(
  "the stack %s is not taken for absent when the deployer may not describe it",
  async (name) => {
    aws.stacks = { ...aws.stacks, "suy-ton-mail": "CREATE_COMPLETE", "suy-ton": "UPDATE_COMPLETE" };
    aws.deniedStack = name;
    const { issues } = await runPreflightChecks();
    expectStop(issues, "cloudformation:DescribeStacks", "put-user-policy");
  },
);

it.each([
  ["a@suyton.example", true],
  ["a@mail.SuyTon.example", true],
  ["a@notsuyton.example", false],
  ["a@suyton.example.vn", false],
  ["a.suyton.example@other.example", false],
])("the sender %s is within suyton.example: %s", (address, isWithin) => {
  expect(checkSender({ ...sampleSettings, mailFrom: `A <${address}>` })).toHaveLength(isWithin ? 0 : 1);
});

describe("another domain", () => {
  const mail = { domain: "a.example", domains: ["a.example"], originalDomain: "a.example", mailTls: "require" };

  it("is refused if SES has it outside the stack", async () => {
    aws.identities["b.example"] = { verified: true };
    expectStop(await checkDomainAvailable("b.example", mail), "b.example", "delete-email-identity");
  });

  it("is refused if only its case differs", async () => {
    expectStop(await checkDomainAvailable("A.example", mail), "is spelt a.example", "domain=a.example");
  });

  it.each([
    ["a.example", /To keep the domain: .*mailFrom=Old <old@mail\.a\.example>/u],
    ["b.example", /To give it up: .*mailFrom=Old <old@mail\.a\.example>/u],
  ])("can be dropped for the deployed sender while the mail stack has %s", (domain, hint) => {
    const state = {
      mail: { ...mail, domain },
      product: { resources: new Map(), physicalIds: new Map() },
      outputs: {},
      remembered: { domain: "a.example", mailFrom: "Old <old@mail.a.example>" },
    };
    const settings = { ...sampleSettings, domain: "b.example", mailFrom: "New <new@b.example>" };
    expect(checkDomainChange(state, settings)[0]?.command).toMatch(hint);
  });
});

it("a site is told that it has no host name only once the name's removal is confirmed", () => {
  const check = (isConfirmed: boolean) =>
    JSON.stringify(checkHostName({ PublicUrl: "https://site.example" }, sampleSettings, isConfirmed));
  expect(check(false)).not.toContain("no host name of its own");
  expect(check(true)).toContain("no host name of its own");
});

describe("a question mark in a setting of a stack that remembers none", () => {
  const tsaUrl = "https://tsa.example/?policy=1";
  const Environment = { Variables: { OPERATOR_NAME: "Li?n minh", TSA_URL: tsaUrl } };
  const resources = new Map([["Home", { Type: "AWS::Lambda::Function", Properties: { Environment } }]]);
  const state = { mail: undefined, product: { resources, physicalIds: new Map() }, outputs: {}, remembered: undefined };

  it("is refused if it was copied in place of an accented letter", () => {
    expectStop(checkCopiedSettings(state, { operatorName: "Li?n minh" }), "operatorName", "accented letters");
    expect(checkCopiedSettings(state, { operatorName: "Liên minh", tsaUrl })).toEqual([]);
  });

  it("is offered for pasting if it begins a URL's query", () => {
    expect(checkOmittedSettings(state, {}, false)[0]?.command).toContain(`-c 'tsaUrl=${tsaUrl}'`);
  });
});

describe("the alarms' subscription", () => {
  const email = "ops@suyton.example";
  const renew = async (former?: string) => (await renewAlarmSubscription("arn:topic", email, former)).join("\n");

  it("is left alone once it is confirmed", async () => {
    aws.subscriptions = { [email]: "arn:topic:1" };
    expect([await renew(), aws.changes]).toEqual(["", []]);
  });

  it("is reported while it awaits confirmation", async () => {
    aws.subscriptions = { [email]: "PendingConfirmation" };
    expect([await renew(), aws.changes]).toEqual([expect.stringContaining("awaits confirmation"), []]);
  });

  it.each([{}, { [email]: "Deleted" }, { "other@suyton.example": "arn:topic:2" }])(
    "is renewed beside %j",
    async (list) => {
      aws.subscriptions = { ...list };
      expect(await renew()).toMatch(/subscribed again.*awaits confirmation/su);
      expect(aws.changes).toEqual([["Subscribe", email]]);
    },
  );

  it("can also be restored by its own link while SNS lists it as deleted", async () => {
    aws.subscriptions = { [email]: "Deleted" };
    expect(await renew()).toContain("Resubscribe");
  });

  it("of the former address is named if it outlived the change", async () => {
    aws.subscriptions = { [email]: "arn:topic:1", "former@suyton.example": "arn:topic:2" };
    expect(await renew("former@suyton.example")).toContain("unsubscribe --subscription-arn arn:topic:2");
  });

  it.each(["ListSubscriptionsByTopic", "Subscribe"])("is left to an administrator without %s", async (action) => {
    aws.denied = action;
    expect(await renew()).toContain("aws sns subscribe --topic-arn arn:topic");
  });
});

describe("the check of the site", () => {
  it("reaches every page function", () => {
    const specs = Object.entries<FunctionSpec>(manifest).filter(([, { routes }]) => routes);
    const findRoute = createMatcher(
      specs.flatMap(([name, spec]) => expandRoutes(spec).map((route) => ({ ...route, name }))),
    );
    for (const { name, path } of listProbes()) {
      expect(findRoute("GET", path.slice(1).split("/"))).toMatchObject({ route: { name } });
    }
    expect(new Set(listProbes().map(({ name }) => name))).toEqual(new Set(specs.map(([name]) => name)));
  });

  it("fails if the API has no route for the health check", async () => {
    aws.pageStatuses = { "/healthz": 404 };
    expect(await checkSite(server.env.AWS_ENDPOINT_URL)).toEqual([expect.stringMatching(/^GET \/healthz .* 404/u)]);
  });
});
