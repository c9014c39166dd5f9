import { expect, it } from "vitest";
import { signedInBrowser, createBrowser, postsTo } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, findLinkPath } from "#infra/scenarios/demo/mailbox.ts";
import { signByLink } from "#infra/scenarios/demo/steps/sign.ts";
import { castByLink } from "#infra/scenarios/demo/steps/vote.ts";
import { objectionDeadline } from "#schemas/rules/deadline.rules.ts";
import { readRows } from "./old-folder.ts";
import type { Sample } from "./open-vote-samples.ts";
import { itOpensWhole, expectLinksToOutlastSweep } from "./opens-whole.ts";
import {
  createApiClient,
  listRecordsExceptCandidates,
  verifyAll,
  type Upgraded,
  useSample,
  linksOf,
} from "./upgraded-host.ts";

/** The host sends what waited for the day's digest when it starts. */
const withQueuedMailsSent = (facts: object) =>
  JSON.parse(JSON.stringify(facts), (_key, value: unknown) =>
    typeof value === "string" && value.endsWith("(đang gửi)")
      ? (expect.stringContaining(value.replace("(đang gửi)", "")) as string)
      : value,
  ) as object;

/** Earlier releases named only a seat's first holder, and the chairman at every step of a decision. */
function correctHolder(released: Record<string, unknown>, { waitsFor }: Record<string, unknown>) {
  const holder = released["holder"] as { people: string[] } | undefined;
  if (!holder) return {};

  if (waitsFor === "draft" || waitsFor === "signed-copy") return { holder: { role: "desk" } };
  if (waitsFor === "proofreading") return { holder: { role: "desk" }, waitsFor };
  if (waitsFor === "copy-confirmation") return { holder: { role: expect.stringMatching(/^(desk|administrator)$/u) } };
  return { holder: { ...holder, people: expect.arrayContaining(holder.people) } };
}

/** A timeline's titles follow the pages' wording, which a release may change. */
function withoutTitles(released: Record<string, unknown>) {
  const timeline = released["timeline"] as Record<string, unknown>[] | undefined;
  return { ...released, ...(timeline && { timeline: timeline.map(({ title: _title, ...entry }) => entry) }) };
}

/** Releases before 0.21.0 named a stage after one department, and those before 0.23.0 another after the chairman. */
const withStagesRenamed = (released: Record<string, unknown>) =>
  JSON.parse(
    JSON.stringify(released)
      .replaceAll("Bước: Ban Tổ chức cán bộ", "Bước: Ban phụ trách khen thưởng")
      .replaceAll("Bước: Chủ tịch ký quyết định", "Bước: Soạn và ký quyết định"),
  ) as object;

/** Earlier releases gave a nomination with an objection its stage's deadline, and not that of the desk's answer. */
function correctObjected({ before, host }: Upgraded, id: string) {
  const objected = before.find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION")?.["objected"];
  if (typeof objected !== "string") return {};

  const { due, isOverdue } = objectionDeadline(objected, new Date(host.clock.now()).toISOString());
  return { due, overdue: isOverdue, paused: false, daysLeft: expect.any(Number) as number };
}

/** Upgrades a sample with an open vote, and carries its work on. The tests change it in their order. */
export function itContinues({
  name,
  seats,
  openBallots,
  blocSessionIds,
  nextDecision,
  checks,
  opposed = [],
}: Sample): void {
  const upgraded = useSample(name);
  itOpensWhole(upgraded, seats);

  it("gives the same API responses as its release", async () => {
    const { nominations, sessions, decisions } = upgraded.folder.facts();
    const get = await createApiClient(upgraded.host, demoUsers.desk);
    const submitted = Object.entries(nominations).filter(([, { state }]) => state !== "draft");
    expect(submitted.length).toBeGreaterThan(7);
    const closingTimes = Object.values(sessions).map((session) => session["closesAt"]);
    for (const [id, facts] of submitted) {
      // The first sweep gives an awardee the deadline of the office's step, as its release would have.
      const { due: _due, daysLeft: _daysLeft, ...undated } = facts;
      const isInOffice = upgraded.before.some((row) => row["state"] === "signing" && JSON.stringify(row).includes(id));
      // It also moves the deadline of a cluster's vote behind the end of intake.
      const mayMove = facts["stage"] === "cluster-vote" && "due" in facts;
      const answer = await get(`nominations/${id}`);
      const isInVote = answer["waitsFor"] === "ballots";
      // Format 1 gave an awardee another deadline than its decision, which the pages show.
      const hasOwnDue = name === "format-1-open-vote" && answer["waitsFor"] === "signature";
      // Format 23 gave the signer's deadline while the desk was proofreading.
      const isProofread = answer["waitsFor"] === "proofreading";
      const hasOtherDue = isInOffice || mayMove || isInVote || hasOwnDue || isProofread;
      const expected = withoutTitles(hasOtherDue ? undated : facts);
      expect(answer).toMatchObject({
        ...withQueuedMailsSent(withStagesRenamed(expected)),
        ...correctHolder(facts, answer),
        ...correctObjected(upgraded, id),
      });

      if (isInVote) expect(closingTimes).toContain(answer["due"]);
      else if (mayMove) expect([facts["due"], "2023-01-13T16:59:59.999Z"]).toContain(answer["due"]);
    }
    for (const [id, facts] of Object.entries(sessions)) {
      expect(await get(`sessions/${id}`)).toMatchObject(facts);
    }
    expect(await get("decisions/1/2022")).toMatchObject({
      ...decisions["1/2022"]?.[1],
      proof: "confirmed",
    });
  });

  it("answers every emailed link as before, after a sweep", async () => {
    const links = Object.entries(upgraded.folder.facts().links);
    await expectLinksToOutlastSweep(upgraded, Object.fromEntries(links.map(([path, { status }]) => [path, status])));
  });

  it("indexes the open vote and its nominees for the desk", () => {
    const { after, folder } = upgraded;
    const opened = after.filter(({ SK }) => SK.startsWith("OPENED#"));
    expect(new Set(opened.flatMap(({ sessionIds }) => sessionIds))).toEqual(
      new Set([...Object.keys(folder.facts().sessions), ...blocSessionIds]),
    );
    const waiting = after.filter(({ queuePK }) => String(queuePK).startsWith("QUEUE#co-thi-dua-2022#cluster-vote"));
    expect(waiting).toHaveLength((Object.values(folder.facts().sessions)[0]!["nominees"] as unknown[]).length);
    for (const { queuePK, holderPK, clusterId } of waiting) {
      expect(queuePK).toBe(`QUEUE#co-thi-dua-2022#cluster-vote#${String(clusterId)}`);
      expect(holderPK).toMatch(/#VOTES$/u);
    }
  });

  it("finds the open vote by its old links, and shows it on a voter's home page", async () => {
    const { after, folder, host } = upgraded;
    const ballots = after.filter((row) => row.SK === "LINK" && row["purpose"] === "ballot");
    const live = ballots.filter((link) => link["void"] === undefined);
    expect(live.length).toBeGreaterThanOrEqual(5);
    for (const { holderPK } of live) expect(holderPK).toMatch(/^LINKS-TO#/u);
    const voter = await signedInBrowser(host.url, demoUsers.voters["Kon Tum"]);
    const [sessionId] = Object.keys(folder.facts().sessions);
    expect((await voter.open("/")).forms.map(({ action }) => action)).toContain(
      `${host.url}/sessions/${sessionId}/ballot`,
    );
  });

  it.each(checks.map((check) => ({ check, title: check.name })))("$title", ({ check }) => check(upgraded));

  it("finishes the open vote and signs the waiting decision through the old links", async () => {
    const { host, folder } = upgraded;
    const { links } = folder.facts();
    const unused = linksOf(upgraded, "ballot").filter((path) => links[path]?.title.startsWith("Phiếu bầu"));
    // A council member has a second link, from the email about a unit's answer.
    const onePerVoter = [...new Map(unused.map((path) => [links[path]?.to, path])).values()];
    expect(onePerVoter).toHaveLength(openBallots);
    const chooseVote = (nominee: string) => (opposed.includes(nominee) ? "disagree" : "agree");
    for (const link of onePerVoter) expect(await castByLink(host.url, link, chooseVote)).toBeDefined();
    for (const link of unused) expect(await castByLink(host.url, link, () => "agree")).toBeUndefined();
    const liveSigningLinks = linksOf(upgraded, "sign").filter((path) => links[path]?.status === 200);
    for (const link of liveSigningLinks) await signByLink(host.url, link);
    await host.settled();

    const get = await createApiClient(host, demoUsers.desk);
    const begunVotes = Object.entries(folder.facts().sessions).filter(([, { state }]) => state !== "called");
    for (const [id, { state, turnout }] of begunVotes) {
      const before = turnout as { cast: number; of: number };
      const cast = state === "announced" ? before.cast : before.of;
      await expect.poll(() => get(`sessions/${id}`)).toMatchObject({ state: "announced", turnout: { cast } });
    }
    const signed = `decisions/${nextDecision}/2022`;
    await expect.poll(() => get(signed)).toMatchObject({ state: "published", proof: "confirmed" });
    await host.settled();
    for (const id of blocSessionIds)
      expect(readRows(folder.data)).toContainEqual(expect.objectContaining({ SK: "SESSION", id, state: "announced" }));
    const winners = readRows(folder.data).filter(({ queuePK }) => queuePK === "QUEUE#co-thi-dua-2022#appraisal");
    expect(winners.length).toBeGreaterThan(0);

    // Checkpoints cover the old records once those change.
    await host.clock.advance(2 * 3_600_000);
    await host.invoke("SealRecords", {});
    expect(await verifyAll(host, listRecordsExceptCandidates(host))).toEqual([]);
  });

  it.runIf(name === "format-19-open-vote")("shows no choice to the reader of an emailed receipt", async () => {
    const { host } = upgraded;
    const mails = await fetchEmailsTo(host.url, demoUsers.voters["Gia Lai"]);
    const { text } = mails.find(({ subject }) => subject.startsWith("Đã nhận phiếu"))!;
    const browser = createBrowser(host.url);
    const form = await browser.open(/\/receipts\?\S+/u.exec(text)![0]);
    const receipt = /Mã biên nhận: (.+)/u.exec(text)![1]!;

    const status = await browser.send(form, postsTo("/receipts"), { receipt });
    expect(status.text).toContain("đã được đếm");
    expect(status.text).not.toMatch(/đồng ý/iu);
    // A code derives from the receipt, so the list of single ballots would show the choice too.
    const result = await browser.open(
      findLinkPath(
        mails.find((mail) => findLinkPath(mail, "ballot"))!,
        "ballot",
      )!,
    );
    expect(result.text).toContain("có thể đã được gửi qua thư");
    expect(result.html).not.toMatch(/<code>[A-Z2-7]{10}</u);
  });
}
