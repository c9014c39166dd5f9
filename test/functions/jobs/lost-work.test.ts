// @module-tag premerge

import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { allocateReference } from "#functions/adapters/dynamodb/nominations/references.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { sendMail } from "#functions/jobs/email/send-mail.handler.ts";
import { tellOfLostWork } from "#functions/jobs/lost-work/tell-of-lost-work.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";
import { watchOperation } from "#functions/jobs/watch-operation.handler.ts";
import { findRecentLoss } from "#functions/serving/http/recent-loss.ts";
import { resolveBallotLink } from "#functions/votes/ballot/ballot-link.ts";
import { nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range } from "#test/support/bloc-fixture.ts";
import { startRealOutbox } from "#test/support/real-outbox.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

async function setUp(options: Parameters<typeof blocFixture>[0] = {}, hasDossier = true) {
  const seats = [["administrator", "lien-minh-htx-viet-nam", "can-bo-6"]] as const;
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 5))], units: 6, seats, ...options });
  if (hasDossier) await deps.nominate(1);
}

const hoursAgo = (hours: number) => addSeconds(deps.clock.now(), -hours * 3600);
const reportLoss = (lost = hoursAgo(10)) => watchOperation(deps, { outages: [], lost });
const tell = () => tellOfLostWork(deps, createSweepSteps());
const mailsOn = (subject: "work" | "ballot" | "result") =>
  deps.mails.filter(({ id }) => id.startsWith(`check-${subject}-`));
const toldOf = (subject: Parameters<typeof mailsOn>[0]) => mailsOn(subject).map(({ to }) => to.personId);
const officers = (from: number, to: number) => range(from, to).map((unit) => `can-bo-${unit}`);

function listTopics(personId: string) {
  const { text } = mailsOn("work").find(({ to }) => to.personId === personId)!;
  return ["Phiên bỏ phiếu", "giấy khen", "PDF"].filter((topic) => text.replaceAll("\n", " ").includes(topic));
}

async function drawReference() {
  const table = dynamoWorkTable(localConfig.tables.work);
  return (await allocateReference(table, { id: anId("n", 99), createdAt: deps.clock.now() })).reference;
}

describe("references after a restore", () => {
  it("skip 500 and 20 for each lost hour, once", async () => {
    await setUp();
    const before = Number((await drawReference()).slice(3));
    await Promise.all([reportLoss(), reportLoss()]);
    await reportLoss();
    expect(await drawReference()).toBe(`22-0${before + 701}`);
  });

  it("skip in a year that began after the backup", async () => {
    await setUp();
    deps.setNow("2022-12-31T20:00:00.000Z");
    await reportLoss();
    expect(await drawReference()).toBe("23-0701");
  });
});

describe("the backup's time", () => {
  it("is read from a work table that lacks the last check", async () => {
    await setUp();
    await watchOperation(deps, {});
    const checkedAt = deps.clock.now();
    deps.setNow(hoursAgo(-5));
    await deps.lastCheck.save(hoursAgo(1));

    await watchOperation(deps, {});
    expect(await deps.lostWork.find()).toMatchObject({ since: checkedAt });
  });

  it("is refused if the operator gives one in the future, and the copy stays held", async () => {
    await setUp();
    await watchOperation(deps, { sending: "held" });
    await expect(watchOperation(deps, { sending: "live", lost: hoursAgo(-1) })).rejects.toThrow("in the future");
    expect(await deps.operation.load()).toMatchObject({ isHeld: true });
  });

  it("stays that of an earlier restore of which nobody was told", async () => {
    await setUp();
    const first = hoursAgo(10);
    await reportLoss(first);
    deps.setNow(hoursAgo(-24));
    await reportLoss(hoursAgo(2));
    expect(await deps.lostWork.find()).toMatchObject({ since: first });
  });
});

describe("the request to check one's work", () => {
  it("leaves once the copy is live, and only once for each person", async () => {
    await setUp();
    await watchOperation(deps, { sending: "held", lost: "2022-10-09T02:00:00+07:00" });
    await tell();
    expect(toldOf("work")).toEqual([]);

    await watchOperation(deps, { sending: "live" });
    await sweepDeadlines(deps);
    await tell();

    expect(toldOf("work")).toEqual(expect.arrayContaining(["lan", ...officers(1, 6)]));
    expect(toldOf("work")).toEqual([...new Set(toldOf("work"))]);
    expect(mailsOn("work")[0]?.subject).toContain("sau 02:00, Chủ Nhật, 09/10/2022");
  });

  it("waits once four fifths of the mail quota are spent, and leaves on a later day", async () => {
    await setUp();
    const outbox = await startRealOutbox(deps, 5);
    onTestFinished(outbox.close);
    const limited = { ...deps, ...outbox.ports };
    await reportLoss();
    await tellOfLostWork(limited, createSweepSteps());
    const [waiting] = [...(await limited.mailRecords.listUndelivered(hoursAgo(-3))).values()].flat();
    expect(waiting).toMatchObject({ state: "pending", postponedUntil: expect.any(String) });

    for (const hours of [25, 25, 25, 25]) {
      deps.setNow(hoursAgo(-hours));
      await sendMail(limited);
    }
    expect(outbox.sent.map(({ id }) => id)).toContain(waiting!.id);
  });

  it("is not sent after a move, which loses nothing", async () => {
    await setUp();
    await watchOperation(deps, { sending: "held" });
    await watchOperation(deps, { sending: "live" });
    await tell();
    expect(toldOf("work")).toEqual([]);
  });

  it("is sent again after another restore", async () => {
    await setUp();
    await reportLoss();
    await tell();
    deps.setNow(hoursAgo(-24));
    await reportLoss();
    await tell();
    expect(toldOf("work").filter((id) => id === "lan")).toHaveLength(2);
  });

  it("asks an administrator, who is an officer too, to end access again first", async () => {
    await setUp();
    await reportLoss();
    await tell();
    const textOf = (id: string) => mailsOn("work").find(({ to }) => to.personId === id)?.text;
    expect(textOf("can-bo-6")).toContain("Trước hết, xin làm lại mọi lần đổi địa chỉ thư");
    expect(textOf("can-bo-5")).not.toContain("Trước hết");
  });

  it.each([
    ["before the backup, and no dossier is open", "2030-03-01", false, []],
    ["before the backup, and a dossier awaits its vote", "2030-03-01", true, officers(1, 5)],
    ["after the backup", "2030-03-02", false, officers(1, 5)],
  ])("reaches the right officers if intake closed %s", async (_when, closes, hasDossier, expected) => {
    await setUp({ season: { closes } }, hasDossier);
    deps.setNow("2030-03-04T03:00:00.000Z");
    await reportLoss(hoursAgo(48));
    await tell();
    expect(officers(1, 5).filter((id) => toldOf("work").includes(id))).toEqual(expected);
  });

  it.each([
    ["lan", ["Phiên bỏ phiếu", "giấy khen"]],
    ["can-bo-5", ["Phiên bỏ phiếu"]],
    ["can-bo-6", ["Phiên bỏ phiếu", "PDF"]],
  ])("speaks to %s only of %j", async (id, topics) => {
    await setUp();
    await reportLoss();
    await tell();
    expect(listTopics(id)).toEqual(topics);
  });

  it("names the giấy khen and no PDF to the administrator of a system that serves one province", async () => {
    await setUp();
    await deps.ownAlliance.save({ name: "Liên minh HTX tỉnh Kon Tum", province: "Kon Tum" });
    await reportLoss();
    await tell();
    expect(listTopics("can-bo-6")).toEqual(["Phiên bỏ phiếu", "giấy khen"]);
  });

  it("continues with the next province after a sweep that ran out of time", async () => {
    await setUp({ units: 510 });
    await reportLoss();
    await tellOfLostWork(
      deps,
      createSweepSteps(() => true),
    );
    expect(await deps.lostWork.find()).toMatchObject({ isTold: false });

    await tell();
    expect(await deps.lostWork.find()).toMatchObject({ isTold: true });
    expect(toldOf("work").filter((id) => id.startsWith("can-bo-"))).toHaveLength(510);
  });
});

describe("the officers of a merged province's former provinces", () => {
  const load = (file: object) => deps.importRegistryFile(RegistryFile.parse(file));
  const officerIds = ["can-bo-2", "can-bo-gia-lai", "can-bo-lam-dong"];

  /** Merges Kon Tum and Gia Lai, but not Lâm Đồng, long after every season has closed. */
  async function setUpMerger(hasDossier: boolean) {
    const seats = ["gia-lai", "lam-dong"].map((id) => ["officer", `htx-${id}`, `can-bo-${id}`] as const);
    await setUp({ seats }, hasDossier);
    const predecessors = ["lm-kon-tum", "lm-gia-lai"];
    const ending = await deps.registry.findOrganisations(predecessors);
    const successor = { ...ending[0], id: "lm-moi", province: "Tỉnh Mới", predecessors, from: "2030-01-01" };
    await load({ organisations: [...ending.map((one) => ({ ...one, until: "2029-12-31" })), successor] });
    deps.setNow("2030-03-04T03:00:00.000Z");
  }

  async function listToldOfficers() {
    await reportLoss();
    await tell();
    return officerIds.filter((id) => toldOf("work").includes(id));
  }

  it("are all told if a dossier of one is open", async () => {
    await setUpMerger(true);
    expect(await listToldOfficers()).toEqual(["can-bo-2", "can-bo-gia-lai"]);
  });

  it("are all told if its season took dossiers", async () => {
    await setUpMerger(false);
    const dates = { year: 2030, opens: "2030-03-01", closes: "2030-03-29" };
    await load({ seasons: [{ ...blocSeason, ...dates, id: "lm-moi-2030", allianceId: "lm-moi" }] });
    expect(await listToldOfficers()).toEqual(["can-bo-2", "can-bo-gia-lai"]);
  });

  it("are not told if nothing was open", async () => {
    await setUpMerger(false);
    expect(await listToldOfficers()).toEqual([]);
  });
});

describe("an open vote after a restore", () => {
  it("gives each voter a link that shows whether her ballot is there", async () => {
    await setUp();
    await deps.openVote("lan", [1]);
    await deps.cast(2, [1], () => true);
    await reportLoss();
    deps.mails.length = 0;
    await tell();

    const openLink = (id: string) => resolveBallotLink(deps, aBallotRequest(deps.mailedTokens("ballot", id).at(-1)!));
    expect(toldOf("ballot").toSorted()).toEqual(officers(2, 5));
    expect(await openLink("can-bo-2")).toMatchObject({ outcome: "already-cast" });
    expect(await openLink("can-bo-3")).toMatchObject({ outcome: "open" });
  });

  it("tells a deputy, and asks the organiser about an announced result", async () => {
    await setUp();
    await deps.openVote("lan", [1]);
    const session = (await deps.sessions.find(deps.sessionId))!;
    const member = session.electorate.find(({ personId }) => personId === "can-bo-3")!;
    await nameDeputy(deps, session, member, { name: "Y Phó", position: "Phó giám đốc", email: "pho@mau.example" });
    await reportLoss();
    await tell();

    expect(mailsOn("ballot").map(({ to }) => to.email)).toContain("pho@mau.example");
    expect(toldOf("result").filter((id) => id === "lan")).toHaveLength(1);
  });

  it("warns its voters that the receipt of a lost ballot finds nothing", async () => {
    await setUp();
    await deps.openVote("lan", [1]);
    await reportLoss();
    await tell();
    expect(JSON.stringify(mailsOn("ballot")[0])).toContain("Mã biên nhận của phiếu đã mất không còn dùng được");
  });

  it("is left alone if it opened after the restore", async () => {
    await setUp();
    await reportLoss();
    await deps.openVote("lan", [1]);
    await tell();
    expect([...toldOf("ballot"), ...toldOf("result")]).toEqual([]);
  });
});

it("asks the organiser of a tied vote about an announced result, and no voter about her ballot", async () => {
  await setUp();
  await deps.openVote("lan", [1]);
  await deps.sessions.save({ ...(await deps.sessions.find(deps.sessionId))!, state: "tied" });
  await reportLoss();
  await tell();

  expect(mailsOn("result").find(({ to }) => to.personId === "lan")?.text).toContain("phiên đã kiểm phiếu");
  expect(toldOf("ballot")).toEqual([]);
});

it("lets pages mention a loss for 30 days", async () => {
  await setUp();
  await reportLoss();
  deps.setNow(hoursAgo(1 - 30 * 24));
  expect(await findRecentLoss(deps)).toBeDefined();
  deps.setNow(hoursAgo(-1));
  expect(await findRecentLoss(deps)).toBeUndefined();
});
