// @module-tag long

import { describe, expect, it } from "vitest";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { castByLink } from "#infra/scenarios/demo/steps/vote.ts";
import { itContinues } from "./continues-vote.ts";
import { readRows } from "./old-folder.ts";
import { samples } from "./open-vote-samples.ts";
import { openEmailedLinks, itOpensWhole, expectLinksToOutlastSweep } from "./opens-whole.ts";
import { createApiClient, verifyAll, useSample, linksOf } from "./upgraded-host.ts";

describe.each(samples.slice(0, -1))("$name, in order", { shuffle: false }, itContinues);

describe("format-1-played, in order", { shuffle: false }, () => {
  const upgraded = useSample("format-1-played");
  itOpensWhole(upgraded, 31);

  it("answers every emailed link as before, after a sweep", async () => {
    await expectLinksToOutlastSweep(upgraded, await openEmailedLinks(upgraded.host));
  });

  it("has the derived rows that format 1 lacked", () => {
    const { after } = upgraded;
    const awards = after.filter(({ SK }) => SK.startsWith("AWARD#"));
    expect(awards.map(({ award, decidedHere }) => [award, decidedHere]).sort()).toEqual([
      ["FLAG_VCA", true],
      ["FLAG_VCA", true],
      ["FLAG_VCA", true],
      ["MERIT_BCH", undefined],
    ]);
    const answered = after.filter(({ SK, answer }) => SK.startsWith("STAGE#") && answer);
    const counted = after
      .filter(({ PK }) => PK === "STAGE-SUMS")
      .flatMap((sum) => [sum["advanced"], sum["returned"], sum["rejected"], sum["not-chosen"]])
      .reduce<number>((total, count) => total + Number(count ?? 0), 0);
    expect(counted).toBe(answered.length);
    const submissions = after.filter(({ SK, kind }) => SK.startsWith("EVENT#") && kind === "submitted");
    expect(new Set(submissions.map(({ placePK }) => String(placePK).slice(0, 12)))).toEqual(new Set(["CHANGES#2022"]));
  });
});

describe("format-9-open-vote, in order", { shuffle: false }, () => {
  const upgraded = useSample("format-9-open-vote");
  itOpensWhole(upgraded, 36);

  it("answers every emailed link as before, after a sweep", async () => {
    const links = Object.entries(upgraded.folder.facts().links);
    await expectLinksToOutlastSweep(upgraded, Object.fromEntries(links.map(([path, { status }]) => [path, status])));
  });

  it("keeps its stored refusal waiting past the day on which it would have lapsed", async () => {
    const { host, folder } = upgraded;
    const readRefused = () =>
      readRows(folder.data).find(({ SK, reference }) => SK === "NOMINATION" && reference === "22-0003");
    const { approvers: _asked, ...refusal } = readRefused()!["refusal"] as Record<string, unknown>;

    await host.clock.advance(12 * 86_400_000, { isIdle: true });
    await host.invoke("SweepDeadlines", {});
    await host.settled();

    expect(refusal).toHaveProperty("proposalId");
    expect(readRefused()).toMatchObject({ state: "in-stage", refusal });
  });

  it("verifies every record", async () => {
    await upgraded.host.invoke("SealRecords", {});
    expect(await verifyAll(upgraded.host)).toEqual([]);
  });
});

describe("format-10-open-vote, in order", { shuffle: false }, () => {
  const upgraded = useSample("format-10-open-vote");
  itOpensWhole(upgraded, 36);

  it("answers every emailed link as before, after a sweep", async () => {
    const links = Object.entries(upgraded.folder.facts().links);
    await expectLinksToOutlastSweep(upgraded, Object.fromEntries(links.map(([path, { status }]) => [path, status])));
  });
});

describe("the open cluster vote of format-12-open-vote", () => {
  const upgraded = useSample("format-12-open-vote");

  it("rejects by its old rule a nominee that a new vote would return, and verifies", async () => {
    const { host, folder } = upgraded;
    const { links } = folder.facts();
    const answersOnPoKo = {
      [demoUsers.voters["Đắk Nông"]]: { returnReason: "Thiếu chữ ký." },
      [demoUsers.voters["Đắk Lắk"]]: "disagree",
      // Its own province is not asked.
      [demoUsers.voters["Kon Tum"]]: "agree",
    } as const;

    for (const [voter, answer] of Object.entries(answersOnPoKo)) {
      const link = linksOf(upgraded, "ballot").find((path) => links[path]?.to === voter) ?? "";
      await castByLink(host.url, link, (name) => (name.includes("Pô Kô") ? answer : "agree"));
    }

    const get = await createApiClient(host, demoUsers.desk);
    const rejected = { agree: 2, returned: 1, needed: 3, outcome: "not-chosen", why: "below-threshold" };
    const nominees = [rejected, { outcome: "chosen" }, { outcome: "chosen" }];
    await expect.poll(() => get("sessions/s-wrsowtktm3vsaiwx")).toMatchObject({ result: { nominees } });
    await host.settled();
    expect(await verifyAll(host)).toEqual([]);
  });
});
