// @module-tag premerge

import { describe, expect, it } from "vitest";
import { deployOptionNames } from "#infra/aws/settings.ts";
import { readAccount, sesArn } from "#test/rehearsal/iam/account.ts";
import { evaluate } from "#test/rehearsal/iam/evaluate.ts";
import { releasedTemplates, releaseNames } from "../stack/released-stacks.ts";
import { synthesiseStacks, type TemplateResource } from "../stack/synthesise-stacks.ts";

const trial = synthesiseStacks({ isTrial: true });
const real = synthesiseStacks();
const idsOf = (resources: readonly TemplateResource[]) => resources.map(({ id }) => id).sort();

it("lets CloudFormation deploy a trial, although it has the sample settings", () => {
  expect(Object.values(trial.files).join("")).not.toContain("NoSampleSettings");
});

describe("the real stack", () => {
  it("has nothing of a trial, and no setting that adds it", () => {
    for (const text of [...Object.values(real.files), ...deployOptionNames])
      expect(/trial|simulator|^stage$|PendingWindow/iu.exec(text)?.[0]).toBeUndefined();
  });

  it("keeps the last release's logical ids", () => {
    const keysOf = (text: string) => Object.keys((JSON.parse(text) as { Resources: object }).Resources);
    expect(keysOf(real.files["suy-ton.template.json"]!)).toEqual(
      expect.arrayContaining(keysOf(releasedTemplates(releaseNames.at(-1)!).main)),
    );
  });

  it("retains every key, table, bucket and log group", () => {
    expect(idsOf(real.resources.filter((one) => one.retainedOnDeletion))).toEqual(
      idsOf(real.resources.filter(({ type }) => /::(Key|Table|Bucket|LogGroup)$/u.test(type))),
    );
  });
});

describe("a trial", () => {
  const template = trial.files["suy-ton-trial.template.json"]!;

  it("gives no function more memory than its cap, and otherwise what a real stack gives", () => {
    const listSizes = ({ files }: typeof real) =>
      new Set(Object.values(files).flatMap((text) => text.match(/(?<="MemorySize": ?)\d+/gu) ?? []));
    expect(listSizes(trial)).toEqual(listSizes(real));
    expect(listSizes(trial)).toContain("2048");
    expect(listSizes(synthesiseStacks({ isTrial: true, maxMemory: 1024 }))).toEqual(new Set(["512", "1024"]));
  });

  it("has the real stack's resources and a mail bucket, but nothing that emails a person", () => {
    // A permission's id contains the name of its stack.
    const listMissing = (from: typeof real, other: typeof real) =>
      from.resources
        .filter(
          ({ id, type }) =>
            !/Lambda::(Permission|EventSourceMapping)/u.test(type) && !other.resources.some((one) => one.id === id),
        )
        .map(({ type }) => type)
        .sort();
    expect(listMissing(trial, real)).toEqual(["AWS::S3::Bucket", "AWS::S3::BucketPolicy"]);
    expect(listMissing(real, trial).filter((type) => !type.includes("::SES::"))).toEqual(["AWS::SNS::Subscription"]);
  });

  it("retains and protects nothing, but keeps Object Lock and the sample seal", () => {
    expect(idsOf(trial.resources.filter((one) => one.retainedOnDeletion))).toEqual([]);
    const having = (name: string) => idsOf(trial.resources.filter(({ properties }) => properties[name] === true));
    expect(having("DeletionProtectionEnabled")).toEqual([]);
    expect(having("ObjectLockEnabled")).toEqual(["BucketsDecisions"]);
    expect(readAccount(template).functions.get("IssueDecision")?.variables["SEAL_MODE"]).toBe("mock");
  });

  it("shares no name and no metric of its own with the real stack", () => {
    const namesOf = ({ resources }: typeof real) =>
      resources.flatMap(({ properties }) =>
        Object.entries(properties)
          .filter(([key]) => /^(|Alarm|Bucket|Dashboard|Queue|Role|StateMachine|Table|Topic)Name$/u.test(key))
          .map(([, value]) => JSON.stringify(value)),
      );
    expect(namesOf(trial).length).toBeGreaterThan(0);
    expect(namesOf(trial).filter((name) => namesOf(real).includes(name))).toEqual([]);
    expect(template).not.toContain('"SuyTon"');
  });

  it("keeps its services' logs under /aws/vendedlogs/, while the real stack's groups keep their names", () => {
    const namesOf = ({ resources }: typeof real) =>
      resources
        .filter(({ id, type }) => type === "AWS::Logs::LogGroup" && !id.startsWith("Functions"))
        .map(({ properties }) => properties["LogGroupName"]);
    expect(namesOf(trial)).toEqual(
      ["Website/AccessLog", "Machines/nomination/Log", "Machines/session/Log", "Machines/decision/Log"].map(
        (path) => `/aws/vendedlogs/suy-ton-trial/${path}`,
      ),
    );
    expect(new Set(namesOf(real))).toEqual(new Set([undefined]));
  });

  it("may email only the simulator, and lets no function read its mail", async () => {
    const account = readAccount(template);
    const sendTo = (address: string) =>
      evaluate(account, {
        role: account.functions.get("SignIn")!.role,
        action: "ses:SendEmail",
        resource: sesArn("identity/suyton.example"),
        conditions: {
          "ses:FromAddress": "khong-tra-loi@suyton.example",
          "ses:Recipients": [address],
        },
      });
    expect(await sendTo("bounce+1@simulator.amazonses.com")).toBe("Allowed");
    expect(await sendTo("lan@coop.example")).toBe("ImplicitlyDenied");
    const resource = `${account.arnOf("BucketsTrialMail")}/mail/1`;
    for (const { role } of account.functions.values())
      expect(await evaluate(account, { role, action: "s3:GetObject", resource })).toBe("ImplicitlyDenied");
  });
});
