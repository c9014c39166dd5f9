// @module-tag long

import { text } from "node:stream/consumers";
import { expect, it, vi } from "vitest";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";
import { type Ballot, loadLargeVote, openLargeVote, receiptSubject } from "../votes/large-vote.ts";

vi.setConfig({ testTimeout: 300_000 });

const cast = ({ url, form }: Ballot) => fetch(url, { method: "POST", body: form, redirect: "manual" });

const receiptsOf = async ({ mailbox }: SeasonHost) =>
  (await mailbox!.list()).filter(({ subject }) => subject.startsWith(receiptSubject));

const keptForm = (page: string) =>
  new URLSearchParams(
    [...page.matchAll(/type="hidden" name="(.*?)" value="(.*?)"/gu)].map(
      ([, name = "", value = ""]): [string, string] => [name, value],
    ),
  );

it("counts every ballot of a burst once the refused voters have sent their kept forms", async () => {
  const voters = 8;
  await using host = await startSeasonHost({ gatewayLimits: { running: 1, waiting: 1 } });
  const ballots = await openLargeVote(host, { voters, nominees: 2 });
  const responses = await Promise.all(ballots.map(cast));
  expect(new Set(responses.map(({ status }) => status))).toEqual(new Set([303, 503]));
  const refused = responses.filter(({ status }) => status === 503);
  expect(await receiptsOf(host)).toHaveLength(voters - refused.length);

  for (const response of refused) {
    const form = keptForm(await response.text());
    expect((await cast({ url: response.url, form })).status).toBe(303);
  }
  await host.settled();
  expect((await loadLargeVote(host))?.results).toMatchObject([{ present: voters }]);
  expect(await receiptsOf(host)).toHaveLength(voters);
});

it("sends the confirmations that the previous host left behind within two minutes", async () => {
  await using folder = await createTempFolder();
  let isMailDown = false;
  let mailUrl = "";
  const proxy = await startLoopbackServer(async (request, response) => {
    if (isMailDown) {
      response.writeHead(503).end();
      return;
    }
    const sent = await fetch(mailUrl + String(request.url), {
      method: "POST",
      headers: { authorization: String(request.headers.authorization) },
      body: await text(request),
    });
    response.writeHead(sent.status).end(await sent.text());
  });
  {
    await using first = await startSeasonHost({
      dataDir: folder.path,
      overrideEndpoints: (endpoints) => {
        mailUrl = endpoints.ses;
        return Promise.resolve({ ...endpoints, ses: proxy.url });
      },
    });
    const ballots = await openLargeVote(first, { voters: 4, nominees: 1 });
    isMailDown = true;
    for (const ballot of ballots.slice(1)) expect((await cast(ballot)).status).toBe(303);
    expect(await receiptsOf(first)).toEqual([]);
  }
  await proxy.close();

  await using host = await startSeasonHost({ dataDir: folder.path });
  await host.advanceTime(120_000);
  expect(new Set((await receiptsOf(host)).map(({ to }) => to)).size).toBe(3);
});
