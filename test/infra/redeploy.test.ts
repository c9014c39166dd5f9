// @module-tag long

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeEach, describe, expect, it } from "vitest";
import { scriptPath } from "#infra/installation.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { aReadyAccount } from "./fake-account.ts";
import { applyTemplate } from "./imitation/apply-template.ts";
import { startImitation } from "./imitation/start-imitation.ts";

type Values = Readonly<Record<string, string>>;

const required = {
  domain: "old.example",
  mailFrom: "Suy Tôn <a@old.example>",
  helpLine: "024 1234 5678 (giờ hành chính)",
  alarmEmail: "ops@old.example",
};
const optional = {
  operatorName: "Liên minh Hợp tác xã",
  operatorContact: "privacy@old.example",
  hostingCountry: "Singapore",
  trustedProxies: "192.0.2.7",
  sealMode: "configured",
  tsaUrl: "https://tsa.example",
  mailTls: "optional",
};
const settings = { ...required, ...optional };
const newSender = { domain: "new.example", mailFrom: "Suy Tôn <a@new.example>" };
const confirmedChange = { ...newSender, changeDomain: "yes" };
const stackNames = ["suy-ton-mail", "suy-ton"];
const verified = { verified: true };

let aws = aReadyAccount();
const imitation = await startImitation(() => aws);
beforeEach(() => {
  aws = aReadyAccount();
});
afterAll(imitation[Symbol.dispose]);

/** Each run has a new folder, as on a colleague's computer. */
async function deploy(flags: Values = {}, environment: Values = {}) {
  using folder = mkdtempDisposableSync(join(tmpdir(), "suy-ton-redeploy-"));
  aws.changes = [];
  const args = Object.entries(flags).flatMap(([name, value]) => ["-c", `${name}=${value}`]);
  const child = spawn(process.execPath, [scriptPath("infra/aws/deploy"), ...args], {
    cwd: folder.path,
    env: { ...minimalEnv, HOME: folder.path, ...imitation.env, ...environment },
  });
  const [said, [status]] = await Promise.all([text(child.stderr), once(child, "exit")]);
  return { status: status as number, said };
}

async function expectSuccess(flags?: Values, environment?: Values): Promise<string> {
  const { status, said } = await deploy(flags, environment);
  expect(status, said).toBe(0);
  return said;
}

async function expectRefusal(flags?: Values): Promise<string> {
  const { status, said } = await deploy(flags);
  expect([status, aws.changes], said).toEqual([1, []]);
  return said;
}

function haveDeployed(): void {
  for (const name of stackNames) applyTemplate(aws, name, imitation.synthesise(settings));
  aws.identities["old.example"] = verified;
}

const readTemplates = () => [aws.mailTemplate, aws.templates.main];

/** The values that the deployed functions have in a variable. */
const valuesOf = (variable: string) => [
  ...new Set(aws.templates.main.match(new RegExp(`(?<="${variable}": ?")[^"]*`, "gu"))),
];

it("a first deployment waits for DNS, and then remembers its settings", async () => {
  expect((await deploy(settings)).said).toContain("Enter these records in the DNS of old.example");
  aws.identities["old.example"] = verified;

  expect(await expectSuccess(settings)).toContain("awaits confirmation");
  expect(JSON.parse(aws.outputs["Settings"]!)).toEqual(settings);
});

describe("a later deployment", () => {
  beforeEach(haveDeployed);

  it("changes nothing without flags, also in Vietnamese and with an empty variable", async () => {
    const before = readTemplates();
    expect(await expectSuccess({}, { SEAL_MODE: "" })).toContain("changes no setting");
    expect(readTemplates()).toEqual(before);
    expect(valuesOf("OPERATOR_NAME")).toEqual(["Liên minh Hợp tác xã"]);
  });

  it("changes and prints only the given setting", async () => {
    const said = await expectSuccess({ sealMode: "external" });
    expect(said.match(/^- \w+: from.*/gmu)).toEqual(['- sealMode: from "configured" to "external"']);
    expect(valuesOf("SEAL_MODE")).toEqual(["external"]);
    expect(JSON.parse(aws.outputs["Settings"]!)).toEqual({ ...settings, sealMode: "external" });
  });

  it("ends the sample seal of a stack that never chose it, and says so", async () => {
    for (const name of stackNames) applyTemplate(aws, name, imitation.synthesise({ ...settings, sealMode: "mock" }));
    aws.outputs["Settings"] = aws.outputs["Settings"]!.replace('"sealMode":"mock",', "");

    expect(await expectSuccess()).toContain('- sealMode: from "mock" to "external"');
    expect(valuesOf("SEAL_MODE")).toEqual(["external"]);
    expect(await expectSuccess()).toContain("changes no setting");
  });

  it("clears a setting by an empty flag, although its variable is set", async () => {
    const said = await expectSuccess({ tsaUrl: "" }, { TSA_URL: "https://other.example" });
    expect(said).toContain('tsaUrl: from "https://tsa.example" to none');
    expect(valuesOf("TSA_URL")).toEqual([""]);
    expect(aws.outputs["Settings"]).not.toContain("tsaUrl");
  });

  it("subscribes the alarms' address again", async () => {
    aws.subscriptions = {};
    await expectSuccess();
    expect(aws.subscriptions).toEqual({ "ops@old.example": "PendingConfirmation" });
  });

  it("succeeds without the permissions for SNS", async () => {
    aws.denied = "ListSubscriptionsByTopic";
    expect(await expectSuccess()).toContain("Could not make sure that alarms reach ops@old.example");
  });

  it.each(stackNames)("of %s by the plain CDK is refused for its sample settings", (name) => {
    const files = imitation.synthesise({ domain: "old.example" });
    expect(() => {
      applyTemplate(aws, name, files);
    }).toThrow(/sample values for mailFrom, helpLine, alarmEmail.*npm run deploy/u);
  });
});

describe("a change of domain", () => {
  beforeEach(haveDeployed);

  it("needs a confirmation", async () => {
    expect(await expectRefusal(newSender)).toMatch(/from old\.example to new\.example.*-c changeDomain=yes/su);
  });

  it("keeps the old sender until the new one works, and then removes it", async () => {
    expect((await deploy(confirmedChange)).said).toContain("Enter these records in the DNS of new.example");
    expect(aws.identities).toEqual({ "old.example": verified, "new.example": { verified: false } });
    expect(valuesOf("MAIL_FROM")).toEqual([required.mailFrom]);

    aws.identities["new.example"] = verified;
    await expectSuccess(confirmedChange);
    expect(valuesOf("MAIL_FROM")).toEqual([newSender.mailFrom]);
    expect(aws.identities).toEqual({ "new.example": verified });

    const finished = readTemplates();
    await expectSuccess();
    expect(readTemplates()).toEqual(finished);
  });

  it("keeps the old sender while a new subdomain is verified only through it", async () => {
    const change = { domain: "thu.old.example", mailFrom: "Suy Tôn <tin@thu.old.example>", changeDomain: "yes" };
    await deploy(change);
    aws.identities[change.domain] = { verified: true, isInherited: true };

    expect((await deploy(change)).said).toContain("Enter these records in the DNS of thu.old.example");
    expect(aws.identities["old.example"]).toEqual(verified);
  });

  it("stops other deployments until it is given up, which leaves everything as it was", async () => {
    const before = readTemplates();
    await deploy(confirmedChange);

    const choices = /To finish it: .*domain=new\.example.*\n.*To give it up: .*domain=old\.example/u;
    expect(await expectRefusal()).toMatch(choices);
    expect(await expectRefusal({ changeDomain: "yes" })).toMatch(choices);

    await expectSuccess({ domain: "old.example", changeDomain: "yes" });
    expect(aws.identities).toEqual({ "old.example": verified });
    expect(readTemplates()).toEqual(before);
  });
});

describe("a deployment over a stack of 0.13.0, which has the settings only in its resources", () => {
  beforeEach(() => {
    haveDeployed();
    aws.outputs = aReadyAccount().outputs;
    aws.mailOutputs = {};
  });

  it("names every omitted setting, and offers no damaged value for pasting", async () => {
    const said = await expectRefusal(required);
    expect(said.match(/\w+(?=: from )/gu)).toEqual(Object.keys(optional));
    expect(said).toContain('operatorName: from "Li?n minh H?p t?c x?" to none');
    expect(said).toMatch(/To keep them: [^?\n]* -c sealMode=configured [^?\n]*\n/u);
  });

  it("names the site's address too, unless its change is confirmed", async () => {
    aws.outputs["PublicUrl"] = "https://proxy.example";
    expect(await expectRefusal()).toContain('publicUrl: from "https://proxy.example" to none');
    expect(await expectRefusal({ changeHostName: "yes" })).not.toContain("publicUrl");
  });

  it("remembers the settings once each is given or cleared", async () => {
    const said = await expectSuccess({ ...settings, tsaUrl: "" });
    expect(said.match(/\w+(?=: from )/gu)).toEqual(["tsaUrl"]);
    expect(JSON.parse(aws.outputs["Settings"]!)).toEqual({ ...settings, tsaUrl: undefined });
  });

  it("keeps the old sender however often it waits for a new domain", async () => {
    await deploy({ ...settings, ...confirmedChange });
    await deploy({ ...settings, ...confirmedChange });
    expect(aws.identities).toEqual({ "old.example": verified, "new.example": { verified: false } });
  });
});
