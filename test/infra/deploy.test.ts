import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  account,
  aReadyAccount,
  requiredSettings,
  startFakeAccount,
  type AccountState,
} from "./fake-account.ts";

const root = new URL("../../", import.meta.url).pathname;

let aws: AccountState;
let server: Awaited<ReturnType<typeof startFakeAccount>>;
let folder: string;

beforeEach(async () => {
  aws = aReadyAccount();
  folder = mkdtempSync(join(tmpdir(), "suy-ton-deploy-"));
  // Stands for the CDK's own command, which would need an account: notes what it is asked for.
  const cdk = `#!/bin/sh\necho "$2 $(echo "$@" | grep -o 'first=yes')" >> ${folder}/asked\n`;
  writeFileSync(join(folder, "cdk"), cdk);
  chmodSync(join(folder, "cdk"), 0o755);
  writeFileSync(join(folder, "asked"), "");
  server = await startFakeAccount(() => aws);
});
afterEach(() => {
  server[Symbol.dispose]();
  rmSync(folder, { recursive: true });
});

const deploy = async (given: readonly string[], environment: Record<string, string> = {}) => {
  const child = spawn(process.execPath, ["infra/aws/deploy.ts", ...given], {
    cwd: root,
    env: {
      PATH: [folder, process.env["PATH"]].join(delimiter),
      HOME: folder,
      ...server.env,
      ...environment,
    },
  });
  const [said, [status]] = await Promise.all([text(child.stderr), once(child, "exit")]);
  const made = readFileSync(join(folder, "asked"), "utf8").trimEnd().split("\n");
  return { status: status as number, said, made: made.map((line) => line.trim()) };
};

describe("a deployment", () => {
  it("says at once all that is missing, each with its command, and makes nothing", async () => {
    aws = {
      ...aReadyAccount(),
      stacks: { "suy-ton": "ROLLBACK_COMPLETE" },
      isProtected: true,
      copies: 10,
      production: false,
      identity: { verified: true },
    };
    const { status, said, made } = await deploy(["-c", "domain=suyton.example"]);
    expect([status, made]).toEqual([1, [""]]);
    for (const part of [
      "mailFrom is missing",
      "helpLine is missing",
      "alarmEmail is missing",
      `npx cdk bootstrap aws://${account}/ap-southeast-1`,
      "update-termination-protection --no-enable-termination-protection --stack-name suy-ton",
      "aws sesv2 delete-email-identity --email-identity suyton.example",
      "Lambda serves 10 requests at the same time",
      "aws sesv2 put-account-details --production-access-enabled",
    ])
      expect(said).toContain(part);
  });

  it("says that nobody is known and no region chosen, before anything else can be seen", async () => {
    const unknown = { AWS_ACCESS_KEY_ID: "", AWS_SECRET_ACCESS_KEY: "", AWS_REGION: "" };
    const { status, said, made } = await deploy(requiredSettings, unknown);
    expect([status, made]).toEqual([1, [""]]);
    expect(said).toContain("AWS does not know who deploys");
    expect(said).toContain("export AWS_REGION=");
  });

  it("refuses an unknown option in one line", async () => {
    const { status, said, made } = await deploy(["--domain=suyton.example"]);
    expect([status, made]).toEqual([1, [""]]);
    expect(said).toMatch(/^suy-ton: Unknown option '--domain'.*usage: npm run deploy.*\n$/u);
  });

  it("names the right that is missing, and how this very user gets it", async () => {
    aws.mayAssume = false;
    const { status, said } = await deploy(requiredSettings);
    expect(status).toBe(1);
    expect(said).toContain("aws iam put-user-policy --user-name lan");
    expect(said).toContain(`"Resource":"arn:aws:iam::${account}:role/cdk-*"`);
  });

  it("makes the domain of the mails first, and waits for its records", async () => {
    aws.stacks["suy-ton-mail"] = "CREATE_COMPLETE";
    aws.identity = { verified: false };
    const { status, said, made } = await deploy(requiredSettings);
    expect([status, made]).toEqual([1, ["suy-ton-mail"]]);
    expect(said).toContain("two._domainkey.suyton.example CNAME two.dkim.amazonses.com");
  });

  it("protects only what stands: a failed first attempt is begun anew", async () => {
    aws.stacks = { ...aws.stacks, "suy-ton-mail": "CREATE_COMPLETE" };
    aws.identity = { verified: true };
    const first = ["suy-ton-mail", "suy-ton first=yes", "suy-ton"];
    expect(await deploy(requiredSettings)).toEqual({ status: 0, said: "", made: first });
    aws.stacks["suy-ton"] = "ROLLBACK_COMPLETE";
    expect((await deploy(requiredSettings)).made.slice(3)).toEqual(first);
    aws.stacks["suy-ton"] = "UPDATE_COMPLETE";
    expect((await deploy(requiredSettings)).made.slice(6)).toEqual(["suy-ton-mail", "suy-ton"]);
  });
});
