// @module-tag premerge

import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer, type ClientRequest } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { dynamoOperation } from "#functions/adapters/dynamodb/dynamo-operation.ts";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoLinks, storeLink } from "#functions/adapters/dynamodb/messaging/dynamo-links.ts";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { buildOutboxWrites } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoOwnAlliance } from "#functions/adapters/dynamodb/registry/dynamo-own-alliance.ts";
import type { TableWrite } from "#functions/adapters/dynamodb/table-writes.ts";
import { dynamoWorkTable, type WorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordVerifierLoader, kmsRecordSigner } from "#functions/adapters/kms/kms-record-signing.ts";
import { sesMailer } from "#functions/adapters/ses/ses-mailer.ts";
import { systemRandom } from "#functions/adapters/system.ts";
import { Unavailable } from "#functions/platform/pure/errors.ts";
import type { Mailer } from "#functions/ports/mail.ts";
import { createAccess } from "#infra/local/access.ts";
import { startMail } from "#infra/local/emulators/mail/start-mail.ts";
import { createVirtualClock } from "#infra/local/host/clock.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { linkTokenPlaceholder, MailRecord, type Mail } from "#schemas/messaging/mail.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { startEmbeddedStores } from "#test/support/embedded-stores.ts";

const including = (held: readonly MailRecord[], digest: Mail) => ({ ...digest, heldIds: held.map(({ id }) => id) });

const clock = createVirtualClock(0);
/** Counts requests to the mail service. */
let asked = 0;
const count = (message: unknown) => {
  const { request } = message as { readonly request: ClientRequest };
  if (request.getHeader("host") === new URL(mail.url).host) asked += 1;
};
let folder: string;
let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let mail: Awaited<ReturnType<typeof startMail>>;
let mailer: Mailer;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "mailer-"));
  stores = await startEmbeddedStores();
  mail = await startMail({ folder, clock, access: createAccess("a secret") });
  process.env["AWS_ENDPOINT_URL_SESV2"] = mail.url;
  subscribe("http.client.request.start", count);
  mailer = mailerAt(() => "2022-10-10T01:00:00.000Z");
});
afterAll(async () => {
  unsubscribe("http.client.request.start", count);
  await mail.close();
  await stores.close();
  clock.stop();
  await rm(folder, { recursive: true });
});

const aMail = (id: string, more: Partial<Mail["to"]> & { subject?: string } = {}): Mail => {
  const { subject = "Cần ý kiến", ...to } = more;
  return {
    id,
    kind: "review-asked",
    subject,
    text: "Mở hồ sơ.",
    html: "<p>Mở hồ sơ.</p>",
    to: { personId: "y-lan", name: "Y Lan", email: "lan@kon-tum.example", ...to },
    about: [],
  };
};
/** A refresh callback that keeps every queued email unchanged. */
const keepUnchanged = (one: Mail) => Promise.resolve(one);
const deliveredSubjects = async (to: string) => (await mail.list({ to })).map(({ subject }) => subject);

const signLink = (link: object) => kmsRecordSigner(localConfig.keys.access)(link);
const linkStore = () =>
  dynamoLinks(dynamoWorkTable(stores.tableName), kmsRecordVerifierLoader(localConfig.keys.access));

const operationOf = (installation: string) => dynamoOperation(dynamoWorkTable(stores.tableName), installation);

/** Creates a separate instance of the product's mailer with its own clock. */
const mailerAt = (now: () => string, installation = "original", table: Partial<WorkTable> = {}) =>
  sesMailer(
    { ...dynamoWorkTable(stores.tableName), ...table },
    {
      clock: { now },
      random: systemRandom,
      sign: signLink,
      ownAlliance: dynamoOwnAlliance(dynamoWorkTable(stores.tableName)),
      operation: operationOf(installation),
    },
    {
      from: "Suy Tôn <suy-ton@vca.example>",
      helpLine: "024",
      privacyUrl: "https://suyton.example/privacy",
    },
  );

/** Runs `work` while the mail service is unreachable. */
const duringOutage = async (work: () => Promise<void>) => {
  const { AWS_ENDPOINT_URL_SESV2: url } = process.env;
  process.env["AWS_ENDPOINT_URL_SESV2"] = "http://127.0.0.1:1";
  await work();
  process.env["AWS_ENDPOINT_URL_SESV2"] = url;
};

/** How long the sender waits for SES's answer in each attempt. */
const requestTimeoutMs = 4_000;

/** Runs `work` while that wait ends early. Fake timers would also stop those of the embedded services. */
const withShortRequestTimeout = async (work: () => Promise<void>) => {
  const realSetTimeout = setTimeout;
  const timers = vi
    .spyOn(globalThis, "setTimeout")
    .mockImplementation((run, delayMs, ...args: unknown[]) =>
      realSetTimeout(run, delayMs === requestTimeoutMs ? 100 : delayMs, ...args),
    );
  await work().finally(() => {
    timers.mockRestore();
  });
};

const sendDuringOutageAt = (now: string, ...unsent: Mail[]) => duringOutage(() => mailerAt(() => now).send(...unsent));
const sendDuringOutage = (...unsent: Mail[]) => sendDuringOutageAt("2022-10-10T01:00:00.000Z", ...unsent);

const recordOf = (id: string) => dynamoWorkTable(stores.tableName).get(MailRecord, keys.mail(id));

describe("one mailbox, in order", { shuffle: false }, () => {
  describe("the mailer", () => {
    it("sends an email once, however often it is asked to", async () => {
      const once = aMail("review-asked-1");
      expect(await mailer.has(once.id)).toBe(false);
      for (let time = 1; time <= 3; time += 1) await mailer.send(once);
      expect(await mailer.has(once.id)).toBe(true);
      expect(await deliveredSubjects("lan@kon-tum.example")).toEqual(["Cần ý kiến"]);
      expect(asked).toBe(1);
    });

    it.each(["send", "sendQueued"] as const)("sends an email once if one call of %s has it twice", async (method) => {
      const twice = aMail(`twice-${method}`, { email: `${method.toLowerCase()}@kon-tum.example` });
      if (method === "sendQueued")
        await dynamoWorkTable(stores.tableName).write(buildOutboxWrites([twice, twice], "2022-10-10T01:00:00.000Z"));
      const before = asked;
      await mailer[method](twice, twice);
      expect(asked).toBe(before + 1);
    });

    it("loses no email of a list whose function ends after the first ones", async () => {
      const email = "danh-sach@kon-tum.example";
      const list = Array.from({ length: 30 }, (_, index) =>
        aMail(`long-list-${index}`, { email, subject: `${index}` }),
      );
      const table = dynamoWorkTable(stores.tableName);
      let sentCount = 0;
      const write = (writes: readonly TableWrite[]) => {
        if (writes.some((one) => "put" in one && one.put["state"] === "sent")) sentCount += 1;
        return sentCount > 10 ? Promise.reject(new Unavailable("table")) : table.write(writes);
      };
      captureLog();
      await mailerAt(() => "2022-10-10T01:00:00.000Z", "original", { write }).send(...list);
      await mailerAt(() => "2022-10-10T02:00:00.000Z").retryPending(keepUnchanged);
      const subjects = await deliveredSubjects(email);
      expect(new Set(subjects).size).toBe(30);
      expect(subjects.length).toBeLessThanOrEqual(35);
    });

    it("keeps the first email of an id, however long the list between the two", async () => {
      const email = "hai-ghe@kon-tum.example";
      const first = { ...aMail("two-texts", { email }), mayWait: true };
      const others = Array.from({ length: 10 }, () => aMail("between-two-texts", { email: "giua@kon-tum.example" }));
      await mailer.send(first, ...others, aMail("two-texts", { email, subject: "Thư sau" }));
      expect(await deliveredSubjects(email)).toEqual([]);
      expect(await recordOf("two-texts")).toMatchObject({ subject: "Cần ý kiến", state: "pending" });
      await mailer.dropHeld([(await recordOf("two-texts"))!]);
    });

    it("sends nothing to a person whose address was erased, and keeps no copy of it", async () => {
      const to = { personId: "y-xoa", email: "xoa@kon-tum.example" };
      const person = { id: to.personId, name: "Y Xóa", email: "y-xoa@erased.invalid" };
      await dynamoWorkTable(stores.tableName).write([{ put: { ...keys.person(person.id), ...person } }]);
      const before = asked;
      await mailer.send(aMail("to-erased", to));
      expect(asked).toBe(before);
      const record = await recordOf("to-erased");
      expect([record?.state, record?.waiting]).toEqual(["dropped", undefined]);
    });

    it("sends queued emails and secrets to the current address, but codes and its notice to the given one", async () => {
      const to = { personId: "y-chuyen", email: "cu@kon-tum.example" };
      const titled = (id: string) => aMail(id, { ...to, subject: id });
      await sendDuringOutage(titled("moved-queued"), titled("record-corrected-1-old"));
      const person = { id: to.personId, name: "Y Chuyển", email: "moi@kon-tum.example" };
      await dynamoWorkTable(stores.tableName).write([{ put: { ...keys.person(person.id), ...person } }]);
      const later = mailerAt(() => "2022-10-10T02:00:00.000Z");
      await later.retryPending(keepUnchanged);
      await later.sendSecret(titled("moved-receipt"), "secret");
      await later.sendSecret({ ...titled("moved-code"), kind: "sign-in-code" }, "secret");
      await later.send(titled("moved-digest"));
      expect((await deliveredSubjects(to.email)).toSorted()).toEqual(["moved-code", "record-corrected-1-old"]);
      expect((await deliveredSubjects(person.email)).toSorted()).toEqual([
        "moved-digest",
        "moved-queued",
        "moved-receipt",
      ]);
    });

    it("sends a daily digest once when several steps send it concurrently", async () => {
      const of = aMail("daily-hoa-20221010", { email: "hoa@kon-tum.example" });
      const daily = { ...of, kind: "daily" as const };
      const before = asked;
      await Promise.all(Array.from({ length: 8 }, () => mailerAt(() => "2022-10-10T01:00:00.000Z").send(daily)));
      expect(await deliveredSubjects("hoa@kon-tum.example")).toEqual(["Cần ý kiến"]);
      expect(asked).toBe(before + 1);
    });

    it("sends any email once when one function sends it from concurrent calls", async () => {
      const repeated = aMail("double-click", { email: "hai-lan@kon-tum.example" });
      const before = asked;
      await Promise.all(Array.from({ length: 8 }, () => mailer.send(repeated)));
      expect(asked).toBe(before + 1);
    });

    it("queues emails during an outage and sends each once afterwards", async () => {
      const late = ["one", "two", "three"].map((name) =>
        aMail(`late-mail-${name}`, { email: `${name}@kon-tum.example` }),
      );
      await sendDuringOutage(...late);
      expect(await mailer.has("late-mail-one")).toBe(true);
      expect(await mailer.retryPending(keepUnchanged), "the original sender may still be sending it").toBe(0);
      expect(await mailerAt(() => "2022-10-13T01:00:00.000Z").retryPending(keepUnchanged)).toBe(3);
      expect(await mailerAt(() => "2022-10-13T02:00:00.000Z").retryPending(keepUnchanged)).toBe(0);
      await mailer.send(...late);
      for (const { to } of late) expect(await deliveredSubjects(to.email)).toEqual(["Cần ý kiến"]);
    });

    it("records a digest and the emails that it includes in one write", async () => {
      const to = { email: "bao@kon-tum.example", personId: "bao" };
      await mailer.send({ ...aMail("news-for-bao", to), mayWait: true });
      const table = dynamoWorkTable(stores.tableName);
      const writtenStates: unknown[][] = [];
      const write = (items: readonly TableWrite[]) => {
        writtenStates.push(items.map((item) => "put" in item && item.put["state"]));
        return table.write(items);
      };
      await mailerAt(() => "2022-10-10T01:00:00.000Z", "original", { write }).send(
        including(await dynamoMailRecords(table).listHeldForDailyDigest("bao"), {
          ...aMail("daily-bao-20221010", to),
          kind: "daily",
        }),
      );
      expect(writtenStates).toEqual([["pending"], [false], ["sent", "joined"]]);
    });

    it("does not repeat held emails after the sweep has sent their digest", async () => {
      const to = { email: "cuc@kon-tum.example", personId: "cuc" };
      await mailer.send({ ...aMail("news-for-cuc", to), mayWait: true });
      const records = dynamoMailRecords(dynamoWorkTable(stores.tableName));
      const held = await records.listHeldForDailyDigest("cuc");
      const digest = { ...aMail("daily-cuc-20221010", to), kind: "daily" as const };
      await duringOutage(() => mailerAt(() => "2022-10-10T01:00:00.000Z").send(including(held, digest)));
      expect(await mailerAt(() => "2022-10-10T01:15:00.000Z").retryPending(keepUnchanged)).toBe(1);
      expect(await deliveredSubjects(to.email)).toHaveLength(1);
      expect(await records.listHeldForDailyDigest("cuc")).toEqual([]);
    });

    it("includes more held emails in one digest than a transaction holds", async () => {
      const to = { email: "sen@kon-tum.example", personId: "sen" };
      await mailer.send(
        ...Array.from({ length: 110 }, (_, index) => ({
          ...aMail(`news-for-sen-${index}`, to),
          mayWait: true as const,
        })),
      );
      const records = dynamoMailRecords(dynamoWorkTable(stores.tableName));
      await mailer.send(
        including(await records.listHeldForDailyDigest("sen"), {
          ...aMail("daily-sen-20221010", to),
          kind: "daily",
        }),
      );
      expect(await records.listHeldForDailyDigest("sen")).toEqual([]);
    });

    it("lists all held emails, although they exceed 1 MB", async () => {
      const to = { email: "mai@kon-tum.example", personId: "mai" };
      const long = { text: "x".repeat(100_000), mayWait: true } as const;
      await mailer.send(
        ...Array.from({ length: 15 }, (_, index) => ({ ...aMail(`news-for-mai-${index}`, to), ...long })),
      );
      const held = await dynamoMailRecords(dynamoWorkTable(stores.tableName)).listHeldForDailyDigest("mai");
      await mailer.dropHeld(held);
      expect(held).toHaveLength(15);
    });

    it("drops held emails without sending them", async () => {
      const to = { email: "dao@kon-tum.example", personId: "dao" };
      await mailer.send({ ...aMail("news-for-dao", to), mayWait: true });
      const records = dynamoMailRecords(dynamoWorkTable(stores.tableName));
      await mailer.dropHeld(await records.listHeldForDailyDigest("dao"));
      expect(await records.listHeldForDailyDigest("dao")).toEqual([]);
      expect(await recordOf("news-for-dao")).toMatchObject({ state: "dropped" });
      expect(await deliveredSubjects(to.email)).toEqual([]);
    });

    it("holds non-urgent emails for the daily digest", async () => {
      const to = { email: "an@kon-tum.example", personId: "an" };
      const results = ["one", "two"].map((name) => ({
        ...aMail(`result-told-${name}`, { ...to, subject: `Kết quả ${name}` }),
        mayWait: true as const,
      }));
      await mailer.send(...results);
      const records = dynamoMailRecords(dynamoWorkTable(stores.tableName));
      const held = await records.listHeldForDailyDigest("an");
      expect([held.length, (await records.listHeldForDailyDigest("a")).length]).toEqual([2, 0]);
      expect((await records.listUndelivered("2022-10-12T01:00:00.000Z")).has("an")).toBe(false);
      expect(await deliveredSubjects(to.email)).toEqual([]);
      const daily = (day: number) => ({
        ...aMail(`daily-an-202210${day}`, to),
        kind: "daily" as const,
      });
      await duringOutage(() => mailerAt(() => "2022-10-10T01:00:00.000Z").send(including(held, daily(10))));
      expect(await records.listHeldForDailyDigest("an")).toHaveLength(2);
      expect(await records.listDailyDigestRecipients()).toEqual(["an"]);
      for (let time = 1; time <= 2; time += 1) await mailer.send(including(held, daily(11)));
      expect(await deliveredSubjects(to.email)).toEqual(["Cần ý kiến"]);
      expect([await records.listHeldForDailyDigest("an"), await records.listDailyDigestRecipients()]).toEqual([[], []]);
      expect(await recordOf("result-told-one")).toMatchObject({ state: "joined" });
      const dropped = () => Promise.resolve(undefined);
      expect(await mailerAt(() => "2022-10-11T01:00:00.000Z").retryPending(dropped)).toBe(1);
    });

    it("sends a scheduled reminder on its day unless it is obsolete, after the original email", async () => {
      const to = { email: "thue@kon-tum.example", personId: "office-1" };
      const asked = aMail("office-asked-1", to);
      const reminders = [1, 2].map((number) => ({
        ...aMail(`office-asked-${number}-again`, { ...to, subject: `Nhắc ${number}` }),
        notBefore: "2022-10-20T01:00:00.000Z",
      }));
      const [first, ...others] = reminders;
      const table = dynamoWorkTable(stores.tableName);
      await table.write(buildOutboxWrites([asked, ...others], "2022-10-10T01:00:00.000Z"));
      await mailer.send(first!);
      const sendOn = (day: number) =>
        mailerAt(() => `2022-10-${day}T02:00:00.000Z`).retryPending((one) =>
          Promise.resolve(one.id.includes("-2-") ? undefined : one),
        );
      expect([await sendOn(11), await deliveredSubjects(to.email)]).toEqual([1, ["Cần ý kiến"]]);
      expect([await sendOn(19), await sendOn(20), await sendOn(21)]).toEqual([0, 2, 0]);
      expect(await deliveredSubjects(to.email)).toEqual(["Nhắc 1", "Cần ý kiến"]);
    });

    it("clears a bounce once a later email on the same record, or a digest, reaches that person", async () => {
      const records = dynamoMailRecords(dynamoWorkTable(stores.tableName));
      const lost = async () => [...(await records.listUndelivered("2022-10-10T01:30:00.000Z")).keys()].sort();
      const send = async (hour: number, id: string, personId: string, about = personId) => {
        const one = { ...aMail(id, { personId }), about: [about] };
        await mailerAt(() => `2022-10-10T0${hour}:00:00.000Z`).send(one);
        return id;
      };
      for (const reader of ["binh", "chi", "dung"])
        await records.markBounced(await send(1, `lost-${reader}`, reader, `about-${reader}`));
      await records.resolveBounces();
      expect(await lost()).toEqual(expect.arrayContaining(["about-binh", "about-chi", "about-dung"]));
      await send(2, "about-the-same", "binh", "about-binh");
      await send(2, "mail-of-a-day", "chi");
      await send(2, "to-somebody-else", "binh", "about-dung");
      await records.resolveBounces();
      expect((await lost()).filter((one) => one.startsWith("about-"))).toEqual(["about-dung"]);
    });

    it("skips an unreadable record without blocking the queue", async () => {
      await dynamoWorkTable(stores.tableName).write([
        {
          put: {
            ...keys.mail("unreadable-mail"),
            duePK: "MAILS",
            dueSK: "2022-10-09T01:00:00.000Z#unreadable-mail",
            id: "unreadable-mail",
            kind: "of-another-version",
            state: "pending",
          },
        },
      ]);
      await sendDuringOutage(aMail("behind-unreadable", { email: "unread@kon-tum.example" }));
      expect(await mailerAt(() => "2022-10-10T02:00:00.000Z").retryPending(keepUnchanged)).toBe(1);
      expect(await deliveredSubjects("unread@kon-tum.example")).toHaveLength(1);
    });

    it("keeps a bounce that arrives before the email is marked as sent", async () => {
      const table = dynamoWorkTable(stores.tableName);
      const bouncingTable = {
        ...table,
        write: async (writes: readonly TableWrite[]) => {
          const left = writes.some((write) => "put" in write && write.put["state"] === "sent");
          if (left) await dynamoMailRecords(table).markBounced("swift-bounce");
          return table.write(writes);
        },
      };
      await mailerAt(() => "2022-10-10T01:00:00.000Z", "original", bouncingTable).send(aMail("swift-bounce"));
      expect(await recordOf("swift-bounce")).toMatchObject({ state: "bounced" });
      expect(await mailerAt(() => "2022-10-13T01:00:00.000Z").retryPending(keepUnchanged)).toBe(0);
    });

    it("queues an email when the service hangs, and logs that without counting a failure", async () => {
      const lines = captureLog();
      const { AWS_ENDPOINT_URL_SESV2: url } = process.env;
      const silent = createServer(() => undefined).listen(0, "127.0.0.1");
      await once(silent, "listening");
      const { port } = silent.address() as AddressInfo;
      process.env["AWS_ENDPOINT_URL_SESV2"] = `http://127.0.0.1:${port}`;
      await withShortRequestTimeout(() => mailerAt(() => "2022-10-10T01:00:00.000Z").send(aMail("unanswered-mail")));
      process.env["AWS_ENDPOINT_URL_SESV2"] = url;
      silent.closeAllConnections();
      silent.close();
      expect(lines).toMatchObject([{ level: "WARN", message: "Send review-asked email timed out" }]);
      expect(await mailerAt(() => "2022-10-10T02:00:00.000Z").retryPending(keepUnchanged)).toBe(1);
      expect(await recordOf("unanswered-mail")).toMatchObject({ state: "sent" });
    });

    it("logs and counts a rejected email by its record, without the recipient", async () => {
      const { AWS_ENDPOINT_URL_SESV2: url } = process.env;
      const refused = await startRejectingSes(url!, () => "MessageRejected");
      const lines = captureLog();
      const about = ["y-lan", "n-0123456789abcdef"];
      process.env["AWS_ENDPOINT_URL_SESV2"] = refused.url;
      await mailerAt(() => "2022-10-10T01:00:00.000Z").send({ ...aMail("rejected-y-lan"), about });
      process.env["AWS_ENDPOINT_URL_SESV2"] = url;
      refused.close();
      expect(lines).toMatchObject([
        { level: "ERROR", recordId: "n-0123456789abcdef", error: { name: "MessageRejected" } },
        { MailFailures: 1 },
      ]);
      expect(JSON.stringify(lines)).not.toMatch(/y-lan|Y Lan|kon-tum/u);
      expect(await mailerAt(() => "2022-10-10T02:00:00.000Z").retryPending(keepUnchanged)).toBe(1);
    });

    it("does not let a rejected email block the queue, and eventually marks it as expired", async () => {
      const { AWS_ENDPOINT_URL_SESV2: url } = process.env;
      const refused = await startRejectingSes(url!, (sent) =>
        sent.includes("nobody@kon-tum.example") ? "MessageRejected" : undefined,
      );
      process.env["AWS_ENDPOINT_URL_SESV2"] = refused.url;
      await mailerAt(() => "2022-10-10T01:00:00.000Z").send(aMail("refused-mail", { email: "nobody@kon-tum.example" }));
      process.env["AWS_ENDPOINT_URL_SESV2"] = "http://127.0.0.1:1";
      await mailerAt(() => "2022-10-10T01:00:00.000Z").send(
        aMail("behind-refused", { email: "behind@kon-tum.example" }),
      );
      process.env["AWS_ENDPOINT_URL_SESV2"] = refused.url;
      expect(await mailerAt(() => "2022-10-10T02:00:00.000Z").retryPending(keepUnchanged)).toBe(1);
      expect(await deliveredSubjects("behind@kon-tum.example")).toHaveLength(1);
      expect(await mailerAt(() => "2022-10-25T02:00:00.000Z").retryPending(keepUnchanged)).toBe(1);
      const record = await recordOf("refused-mail");
      expect(record).toMatchObject({ state: "expired" });
      expect(record?.waiting).toBeUndefined();
      process.env["AWS_ENDPOINT_URL_SESV2"] = url;
      refused.close();
    });

    it("retries after a short delay when throttled, without waiting for the sweep", async () => {
      const { AWS_ENDPOINT_URL_SESV2: url } = process.env;
      let full = 5; // Each of our attempts makes two SDK attempts.
      const busy = await startRejectingSes(url!, () => (full-- > 0 ? "TooManyRequestsException" : undefined));
      process.env["AWS_ENDPOINT_URL_SESV2"] = busy.url;
      const many = ["one", "two", "three"].map((name) =>
        aMail(`one-of-many-${name}`, { email: `many-${name}@kon-tum.example` }),
      );
      await mailerAt(() => "2022-10-10T01:00:00.000Z").send(...many);
      process.env["AWS_ENDPOINT_URL_SESV2"] = url;
      busy.close();
      for (const { to } of many) expect(await deliveredSubjects(to.email)).toHaveLength(1);
    });

    it.each([
      ["a name", { name: "Y Lan\r\nBcc: evil@evil.example" }],
      ["a name with an address", { name: '"Y Lan" <evil@evil.example>, evil@evil.example' }],
      ["a subject", { subject: "Cần ý kiến\r\nBcc: evil@evil.example\r\n\r\n<b>evil</b>" }],
    ])("prevents header and recipient injection through %s", async (what, more) => {
      const email = `${what.replaceAll(" ", "-")}@kon-tum.example`;
      await mailer.send(aMail(`review-asked-${email.length}`, { ...more, email }));
      expect(await deliveredSubjects(email)).toHaveLength(1);
      expect(await deliveredSubjects("evil@evil.example")).toEqual([]);
    });
  });

  describe("the mailer, when it cannot send", () => {
    const monday = () => "2022-10-10T01:00:00.000Z";

    it("sends the other emails after SES calls one a bad request", async () => {
      const bad = aMail("bad-request", { email: `${"long".repeat(17)}@kon-tum.example` });
      const others = Array.from({ length: 12 }, (_, index) =>
        aMail(`after-bad-request-${index}`, { email: "after@kon-tum.example" }),
      );
      await mailerAt(monday).send(bad, ...others);
      expect(await deliveredSubjects("after@kon-tum.example")).toHaveLength(12);
      const records = dynamoMailRecords(dynamoWorkTable(stores.tableName));
      expect(await records.findOldestUnsentTime()).toBe(monday());
      await records.markBounced(bad.id);
    });

    it("stops sending within a minute of a hold, though the function stays warm", async () => {
      let now = monday();
      const warm = mailerAt(() => now, "original");
      const email = "warm@kon-tum.example";
      expect(await warm.sendSecret(aMail("code-before-hold", { email }), "1")).toBe(true);
      await operationOf("original").update((one) => ({ ...one, isHeld: true }));
      now = new Date(Date.parse(now) + 60_000).toISOString();
      expect(await warm.sendSecret(aMail("code-after-hold", { email }), "2")).toBe(false);
      await operationOf("original").update((one) => ({ ...one, isHeld: false }));
    });

    it("holds every email of a table in another installation, and loses none", async () => {
      await operationOf("original").update((status) => status);
      const held = aMail("held-by-a-copy", { email: "copy@kon-tum.example" });
      await mailerAt(monday, "copy").send(held);
      expect(await mailerAt(monday, "copy").sendSecret(aMail("code-of-a-copy"), "1")).toBe(false);
      const later = () => "2022-11-10T01:00:00.000Z";
      expect(await mailerAt(later, "copy").retryPending(keepUnchanged)).toBe(0);
      expect(await deliveredSubjects(held.to.email)).toEqual([]);
      await operationOf("copy").update((one) => ({ ...one, isHeld: false, liveSince: later() }));
      await mailerAt(later, "copy").retryPending(keepUnchanged);
      expect(await deliveredSubjects(held.to.email)).toHaveLength(1);
      await operationOf("original").update(({ liveSince: _, ...one }) => ({ ...one, isHeld: false }));
    });
  });

  describe("an email with a secret", () => {
    const monday = () => "2022-10-10T01:00:00.000Z";

    it("is recorded as dropped by the sweep if its function ended before the outcome", async () => {
      const table = dynamoWorkTable(stores.tableName);
      let writes = 0;
      const failsAfterFirstWrite = (items: readonly TableWrite[]) =>
        (writes += 1) > 1 ? Promise.reject(new Unavailable("DynamoDB")) : table.write(items);
      const interrupted = mailerAt(monday, "original", { write: failsAfterFirstWrite });
      const code = aMail("interrupted-code", { email: "interrupted@kon-tum.example" });
      await expect(interrupted.sendSecret(code, "123456")).rejects.toThrow(Unavailable);

      await mailerAt(() => "2022-10-10T01:00:59.000Z").retryPending(keepUnchanged);
      expect((await recordOf(code.id))?.state).toBe("pending");
      await mailerAt(() => "2022-10-10T01:15:00.000Z").retryPending(keepUnchanged);
      expect((await recordOf(code.id))?.state).toBe("dropped");
      expect(await deliveredSubjects(code.to.email)).toHaveLength(1);
    });
  });

  describe("an emailed link", () => {
    const mailWithLink = (id: string, occasion = 1, subjectId = "n-0000000000000001"): Mail => ({
      ...aMail(id, { email: `${id}@kon-tum.example` }),
      text: `Mở hồ sơ:\nhttps://x.example/review/${linkTokenPlaceholder}`,
      link: {
        purpose: "question",
        subjectId,
        occasion,
        personId: "y-lan",
        role: "reviewer",
        organisationId: "lm-kon-tum",
        email: "lan@kon-tum.example",
        expires: "2022-12-31T00:00:00.000Z",
      },
    });
    /** Returns why the link in the delivered email was revoked, or undefined if it still works. */
    const revocationReason = async (id: string) => {
      const [one] = await mail.list({ to: `${id}@kon-tum.example` });
      const token = /review\/([\w-]{43})/.exec(one?.text ?? "")?.[1] ?? "";
      const link = await linkStore().find(token);
      expect(link).toBeDefined();
      return link?.void;
    };

    it("works until the email with its replacement is sent", async () => {
      await mailer.send(mailWithLink("first-link"));
      await sendDuringOutage(mailWithLink("second-link"));
      expect(await revocationReason("first-link")).toBeUndefined();
      await mailerAt(() => "2022-10-10T01:01:00.000Z").send(mailWithLink("second-link"));
      expect([await revocationReason("first-link"), await revocationReason("second-link")]).toEqual([
        "resent",
        undefined,
      ]);
    });

    it("is recorded as sent although more links are to be revoked than a transaction holds", async () => {
      const kept = mailWithLink("many-links", 1, "n-0000000000000009");
      const table = dynamoWorkTable(stores.tableName);
      const issuer = {
        clock: { now: () => "2022-10-09T01:00:00.000Z" },
        random: systemRandom,
        sign: signLink,
        ownAlliance: dynamoOwnAlliance(dynamoWorkTable(stores.tableName)),
      };
      await Promise.all(Array.from({ length: 100 }, () => storeLink(table, issuer, kept.link!)));
      const countWorking = async () => (await linkStore().listUnrevoked("n-0000000000000009", "question")).length;
      await mailer.send(kept);
      expect([(await recordOf(kept.id))?.state, await countWorking()]).toEqual(["sent", 1]);
    });

    it("drops a delayed email whose link was already replaced", async () => {
      const held = mailWithLink("held-up-link", 2, "n-0000000000000002");
      await sendDuringOutage(held);
      const later = mailWithLink("later-link", 3, "n-0000000000000002");
      await mailerAt(() => "2022-10-10T05:00:00.000Z").send(later);
      expect(await mailerAt(() => "2022-10-11T01:00:00.000Z").retryPending(keepUnchanged)).toBe(1);
      expect(await deliveredSubjects(held.to.email)).toEqual([]);
      expect(await revocationReason("later-link")).toBeUndefined();
    });

    it("does not replace a delayed email that has news of its own", async () => {
      const news = ["first-news", "second-news"].map((id) => ({
        ...mailWithLink(id, 1, "n-0000000000000005"),
        subject: id,
        keepsLinks: true as const,
      }));
      await sendDuringOutage(news[0]!);
      await sendDuringOutageAt("2022-10-10T01:00:10.000Z", news[1]!);
      await mailerAt(() => "2022-10-10T02:00:00.000Z").retryPending(keepUnchanged);
      for (const { id, to } of news) expect(await deliveredSubjects(to.email)).toEqual([id]);
    });

    it("is sent once when two emails with it were queued, and not at all when obsolete", async () => {
      const asked = ["asked-first", "asked-again", "asked-in-vain"].map((id) =>
        mailWithLink(id, 1, `n-000000000000000${id === "asked-in-vain" ? 4 : 3}`),
      );
      await sendDuringOutage(asked[0]!, asked[2]!);
      await sendDuringOutageAt("2022-10-11T01:00:00.000Z", asked[1]!);
      const wanted = (one: Mail) => Promise.resolve(one.id === "asked-in-vain" ? undefined : one);
      expect(await mailerAt(() => "2022-10-13T01:00:00.000Z").retryPending(wanted)).toBe(3);
      const came = await Promise.all(asked.map(async ({ to }) => (await deliveredSubjects(to.email)).length));
      expect(came).toEqual([0, 1, 0]);
      expect(await recordOf("asked-in-vain")).toMatchObject({ state: "dropped" });
    });

    it("works in either copy of an email whose sending was interrupted", async () => {
      const table = dynamoWorkTable(stores.tableName);
      const cutOff = {
        ...table,
        write: (writes: readonly TableWrite[]) =>
          writes.some((write) => "put" in write && write.put["state"] === "sent")
            ? Promise.reject(new Unavailable("table"))
            : table.write(writes),
      };
      await mailerAt(() => "2022-10-10T01:00:00.000Z", "original", cutOff).send(
        mailWithLink("cut-off-link", 1, "n-0000000000000006"),
      );
      await mailerAt(() => "2022-10-10T01:01:00.000Z").send(mailWithLink("cut-off-link", 1, "n-0000000000000006"));
      expect(await deliveredSubjects("cut-off-link@kon-tum.example")).toHaveLength(2);
      expect(await revocationReason("cut-off-link")).toBeUndefined();
    });

    it("is never stored with its token", async () => {
      await sendDuringOutage(mailWithLink("kept-link", 1, "n-0000000000000007"));
      const record = await recordOf("kept-link");
      expect(record?.waiting?.text).toContain(`/review/${linkTokenPlaceholder}`);
      await mailerAt(() => "2022-10-10T01:01:00.000Z").send(mailWithLink("kept-link", 1, "n-0000000000000007"));
      const sent = await recordOf("kept-link");
      expect(JSON.stringify(sent)).not.toContain("/review/");
    });
  });
});

/**
 * Starts a proxy to the mail service that rejects an email with the error name that `refusal`
 * returns.
 */
const startRejectingSes = async (url: string, refusal: (mail: string) => string | undefined) => {
  const server = createServer((request, response) => {
    void (async () => {
      const body = await buffer(request);
      const refused = refusal(String(body));
      if (refused !== undefined) {
        response.writeHead(400, { "x-amzn-errortype": refused });
        response.end(JSON.stringify({ message: "Not now, or not to this address." }));
        return;
      }
      const headers = Object.fromEntries(
        Object.entries(request.headers).filter(([name]) => !/^(host|connection|content-length)$/.test(name)),
      ) as Record<string, string>;
      const answer = await fetch(new URL(request.url ?? "/", url), {
        method: "POST",
        headers,
        body,
      });
      response.writeHead(answer.status, { "content-type": "application/json" });
      response.end(await answer.text());
    })();
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, close: () => server.close() };
};
