import { describe, expect, it, onTestFinished } from "vitest";
import type { Mail } from "#schemas/messaging/mail.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { officerFixture } from "#test/support/officer-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

const { name, email } = signedInAs("hoa").person;
const mail: Mail = {
  id: "notice-to-hoa",
  kind: "notice",
  to: { personId: "hoa", name, email },
  subject: "Thông báo",
  text: "",
  html: "",
  about: [],
};

const fixtures = {
  stored: async () => {
    const deps = await storedFixture();
    onTestFinished(deps.close);
    return deps;
  },
  "in-memory": () => Promise.resolve(officerFixture()),
};

describe.each(Object.entries(fixtures))("the %s fixture's mailer", (_, setUp) => {
  it("fails for an email that no transaction queued", async () => {
    const deps = await setUp();
    await expect(deps.mailer.sendQueued(mail)).rejects.toThrow("No transaction queued the email notice-to-hoa");
    expect(deps.mails).toEqual([]);
  });

  it("sends an email once for each transaction that queues it", async () => {
    const deps = await setUp();
    const draft = await deps.nominations.save({ after: aDraft(), events: [], mails: [mail] });
    await Promise.all([deps.mailer.sendQueued(mail), deps.mailer.send(mail), deps.mailer.sendQueued(mail)]);
    expect(deps.mails).toHaveLength(1);

    await deps.nominations.save({ before: draft, after: draft, events: [], mails: [mail] });
    await deps.mailer.sendQueued(mail);
    expect(deps.mails).toHaveLength(2);
  });
});
