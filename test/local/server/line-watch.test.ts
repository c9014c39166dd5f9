// @module-tag premerge

import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { startHost } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { openClockWithDowntimeLog } from "#infra/local/host/monitoring/downtime-log.ts";
import { startOperationWatch } from "#infra/local/host/monitoring/operation-watch.ts";
import { createLineWatch, isFromOutside } from "#infra/local/host/server/line-watch.ts";
import { prepareServerMode } from "#infra/local/host/server/server-mode.ts";
import { readSmtpUrl } from "#infra/local/host/server/server-settings.ts";
import { isMailServerAnswering } from "#infra/local/host/server/smtp-client.ts";
import { WatchOperationInput } from "#schemas/runtime/operation.ts";
import { scanTable } from "#test/journeys/support/season-host.ts";
import { createTestFolder } from "../s3/test-store.ts";
import { startSmtpInbox } from "./smtp-inbox.ts";

const toSettings = (url: string) => ({ ...readSmtpUrl(url), clientName: "suyton.example" });

async function startWatch(smtpUrl: string, hasOpenVote = true) {
  const folder = await createTestFolder();
  writeSendingState(folder, "live");
  const { clock, downtime } = openClockWithDowntimeLog(folder, undefined);
  const answer = { sending: "live", isVotingPossible: true, hasOpenVote };
  const counts = { extendedVotes: 0, silentVotes: 0, oldestUnsentMailSeconds: 0 };

  /** For each check, whether it reported the line as down. */
  const reports: boolean[] = [];
  const greetings: Promise<boolean>[] = [];
  const greet = () => {
    greetings.push(isMailServerAnswering(toSettings(smtpUrl)));
    return greetings.at(-1)!;
  };
  const watch = await startOperationWatch({
    folder,
    clock,
    downtime,
    line: createLineWatch(greet, clock.now),
    isClockTrusted: () => true,
    hasOwnDatabase: true,
    refusesForms: () => false,
    onFatalError: (error) => expect.unreachable(String(error)),
    invoke: (name, payload) => {
      if (name === "WatchOperation") reports.push("lineDownSince" in WatchOperationInput.parse(JSON.parse(payload)));
      return Promise.resolve({ outcome: "answered", payload: JSON.stringify({ ...answer, ...counts }) });
    },
  });
  onTestFinished(watch.stop);
  return { ...watch, reports, greetings, check: () => watch.invoke("WatchOperation", "{}") };
}

it("reports a silent mail server before a count, until it answers, and never signs in", async () => {
  const onAuth = vi.fn<() => void>();
  await using inbox = await startSmtpInbox({ onAuth });
  const watch = await startWatch(inbox.url());
  await watch.check();

  await inbox.stop();
  await watch.invoke("TallySession", "{}");
  await inbox.restart();
  await watch.check();

  expect(watch.reports).toEqual([false, true, false]);
  expect(onAuth).not.toHaveBeenCalled();
});

it("ends the outage for a visitor from outside, and starts none until the mail server was back", async () => {
  await using inbox = await startSmtpInbox();
  const watch = await startWatch(inbox.url());
  await inbox.stop();
  await watch.check();

  await Promise.all([watch.noteVisitor(), watch.noteVisitor()]);
  await watch.check();
  expect(watch.reports).toEqual([true, false, false]);

  await inbox.restart();
  await watch.check();
  await inbox.stop();
  await watch.check();
  expect(watch.reports.slice(3)).toEqual([false, true]);
});

it("reports a line that fails again after it had returned for one visitor", async () => {
  await using inbox = await startSmtpInbox();
  const watch = await startWatch(inbox.url());
  await inbox.stop();
  await watch.check();

  await inbox.restart();
  await watch.noteVisitor();
  await Promise.all(watch.greetings);
  await inbox.stop();
  await watch.invoke("TallySession", "{}");

  expect(watch.reports).toEqual([true, false, true]);
});

it("stores a server's outage, and ends it before it answers a visitor from outside", async () => {
  await using inbox = await startSmtpInbox();
  const dataDir = join(await createTestFolder(), "data");
  const site = { PUBLIC_URL: "http://localhost:3000", MAIL_FROM: "thu@suyton.example" };
  using serverMode = await prepareServerMode({ ...site, SMTP_URL: inbox.url() }, { dataDir, port: 0 });
  const host = await startHost({ dataDir, port: 0, env: {}, serverMode });
  onTestFinished(host.close);
  const isDown = async () =>
    (await scanTable(host, localConfig.tables.work)).some((item) => item["unreachableSince"] !== undefined);
  const visitFrom = (address: string) => fetch(`${host.url}/healthz`, { headers: { "x-forwarded-for": address } });

  await inbox.stop();
  await host.invoke("WatchOperation", {});
  await visitFrom("192.168.1.20");
  expect(await isDown()).toBe(true);

  await visitFrom("203.0.113.7");
  expect(await isDown()).toBe(false);
});

it("does not probe while no vote is open", async () => {
  await using inbox = await startSmtpInbox();
  const watch = await startWatch(inbox.url(), false);
  await watch.check();
  await inbox.stop();
  await watch.check();
  expect(watch.reports).toEqual([false, false]);
});

it("takes a mail server's refusal for an answer", async () => {
  await using inbox = await startSmtpInbox({
    onConnect: (_session, done) => {
      done(Object.assign(new Error("Busy"), { responseCode: 421 }));
    },
  });
  expect(await isMailServerAnswering(toSettings(inbox.url()))).toBe(true);
});

const officeInterfaces = {
  lo: [{ address: "::1", family: "IPv6", cidr: "::1/128", internal: true }],
  eth0: [
    { address: "198.51.100.10", family: "IPv4", cidr: "198.51.100.10/29" },
    { address: "2001:db8:1:2::10", family: "IPv6", cidr: "2001:db8:1:2::10/64" },
    { address: "2001:db8:1:4::10", family: "IPv6", cidr: "2001:db8:1:4::10/128" },
    { address: "2001:db8:1:6::10", family: "IPv6", cidr: null },
  ],
};

it.each([
  ["2001:db8:1:2:a1b2:c3ff:fed4:5", false],
  ["2001:db8:1:4::77", false],
  ["2001:db8:1:3::10", true],
  ["198.51.100.12", false],
  ["198.51.100.16", true],
  ["100.64.0.1", false],
  ["100.127.255.254", false],
  ["100.128.0.1", true],
  [undefined, false],
  ["203.0.113.7", true],
  ["2001:db8::7", true],
  ["192.168.1.20", false],
  ["::ffff:10.0.0.3", false],
  ["203.0.113.7, 172.16.0.9", false],
  ["unknown", false],
])("takes a request that the proxy forwards for %s as from outside: %s", (forwarded, isOutside) => {
  const request = { headers: { "x-forwarded-for": forwarded }, socket: { remoteAddress: "127.0.0.1" } };
  expect(isFromOutside(request as unknown as IncomingMessage, () => officeInterfaces as never)).toBe(isOutside);
});
