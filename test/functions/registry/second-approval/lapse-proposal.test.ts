// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { withdrawProposal } from "#functions/registry/second-approval/withdraw-proposal.handler.ts";
import { addSeconds, endOfDay } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../registry-forms.ts";

let deps: StoredFixture;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  forms = registryFormDriver(deps);
});
afterEach(() => deps.close());

const newcomer = { name: "Lê Mới", email: "moi@vca.example" };
const members = ["council-2", "council-3", "council-4", "council-5"];

const findPending = async () => (await deps.seatChanges.listPending()).at(-1)!;

/** Sweeps twice after the proposal's deadline, and returns who was asked. */
const lapse = async () => {
  const before = forms.approversAsked().length;
  deps.setNow(addSeconds((await findPending()).expires, 10 * 3_600));
  expect([(await sweepDeadlines(deps)).failed, (await sweepDeadlines(deps)).failed]).toEqual([0, 0]);
  return forms.approversAsked().slice(before);
};

const newsFor = (personId: string) =>
  deps.mails.filter(({ kind, to }) => kind === "proposal-news" && to.personId === personId);

const homeOf = async (personId: string) =>
  parsePage(await showHome(deps, aSignedInRequest(await forms.viewer(personId)))).text;

const withdraw = async (personId: string, proposal: string) =>
  withdrawProposal(deps, aSignedInRequest(await forms.viewer(personId), { method: "POST", params: { proposal } }));

describe("the hand-over of a chairman who never answers", () => {
  beforeEach(() => forms.handOver("admin", "chairman", "chu-tich", newcomer));

  it("is renewed for the holder and the council's chair, who can then approve it", async () => {
    expect(await lapse()).toEqual(["chu-tich", "council-1"]);
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
    expect(await homeOf("council-1")).toContain("Trần Quản");
    await forms.answer("council-1", "agreed");
    expect(await forms.holders("chairman")).toEqual([(await deps.registry.findPersonByEmail(newcomer.email))?.id]);
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("tells the holder that the council's chair has refused it", async () => {
    await lapse();
    await forms.answer("council-1", "refused");
    expect(newsFor("chu-tich")).toMatchObject([{ text: expect.stringContaining("Ủy viên 1 không đồng ý") }]);
  });

  it("tells the proposer of each lapse, and is renewed only once", async () => {
    await lapse();
    expect(await lapse()).toEqual([]);
    expect(newsFor("admin").map(({ text }) => text)).toEqual([
      expect.stringMatching(/Nguyễn Văn Ký,\sỦy\sviên\s1/u),
      expect.stringContaining("xin gửi đề nghị mới"),
    ]);
    await forms.answer("council-1", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  });

  it("warns the holder that silence is no refusal", async () => {
    await lapse();
    const asked = deps.mails.filter(({ kind, to }) => kind === "seat-proposed" && to.personId === "chu-tich");
    expect(asked.map(({ html }) => html.includes("hỏi thêm người"))).toEqual([true, false]);
  });

  it("can still be refused by the holder", async () => {
    await lapse();
    await forms.answer("chu-tich", "refused");
    await forms.answer("council-1", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
  });

  it("stays lapsed if an earlier release made it", async () => {
    const { renewal: _renewal, ...earlier } = await findPending();
    await deps.seatChanges.save(earlier, { kind: "added", at: earlier.at, actor: { kind: "system" }, facts: {} });
    expect(await lapse()).toEqual([]);
  });

  it("is not renewed once the holder's name has changed", async () => {
    await forms.loadSeat("chairman", { ...signedInAs("chu-tich").person, name: "Tên Khác" }, { from: "2020-01-01" });
    expect(await lapse()).toEqual([]);
    expect(newsFor("admin")).toHaveLength(1);
  });

  it("can be withdrawn by its proposer, twice over, and then proposed again", async () => {
    const { id } = await findPending();
    expect([(await withdraw("admin", id)).status, (await withdraw("admin", id)).status]).toEqual([303, 303]);
    expect(await forms.proposalHtml("chu-tich")).toContain("Đề nghị đã được rút");
    expect(await homeOf("chu-tich")).not.toContain("Trần Quản");
    await forms.answer("chu-tich", "agreed");
    expect(await forms.holders("chairman")).toEqual(["chu-tich"]);
    await forms.handOver("admin", "chairman", "chu-tich", newcomer);
    expect((await findPending()).id).not.toBe(id);
  });

  it("cannot be withdrawn by anyone else", async () => {
    const pending = await findPending();
    await expect(withdraw("desk", pending.id)).rejects.toMatchObject({ name: "NotFound" });
    expect(await findPending()).toEqual(pending);
  });

  it("cannot be withdrawn once it is answered", async () => {
    const { id } = await findPending();
    await forms.answer("chu-tich", "agreed");
    expect((await withdraw("admin", id)).status).toBe(409);
    expect((await deps.seatChanges.find(id))?.answer?.given).toBe("agreed");
  });
});

describe("the stand-in of a chairman who never answers", () => {
  async function propose(until: string) {
    const seat = "chairman@lien-minh-htx-viet-nam";
    const form = new URLSearchParams({ ...newcomer, seat, phone: "", from: "2022-10-10", until });
    await nameStandIn(deps, aSignedInRequest(await forms.viewer("admin"), { method: "POST", form }));
  }
  const promisesRenewal = () =>
    deps.mails.find(({ kind }) => kind === "seat-proposed")?.html.includes("hỏi thêm người");

  it("is proposed again to more people, who can then approve her", async () => {
    await propose("2022-11-30");
    expect(promisesRenewal()).toBe(true);
    expect(await lapse()).toEqual(["chu-tich", "council-1", ...members]);

    await forms.answer("council-3", "agreed");
    expect(await forms.holders("chairman")).toHaveLength(2);
    expect(await forms.seatLogDifferences()).toEqual([]);
  });

  it("can be approved only until her last day", async () => {
    await propose("2022-10-19");
    await lapse();
    expect((await findPending()).expires).toBe(endOfDay("2022-10-19"));
  });

  it("is not proposed again if her days end first, and nobody is told that she will be", async () => {
    await propose("2022-10-12");
    expect(promisesRenewal()).toBe(false);
    expect(await lapse()).toEqual([]);
    expect(newsFor("admin")).toMatchObject([{ text: expect.stringContaining("xin gửi đề nghị mới") }]);
  });

  it("is not proposed again if her days ended during an outage of the sweep", async () => {
    await propose("2022-10-19");
    const asked = forms.approversAsked();
    deps.setNow("2022-10-20T03:00:00.000Z");
    await sweepDeadlines(deps);
    expect(forms.approversAsked()).toEqual(asked);
    expect(newsFor("admin")).toMatchObject([{ text: expect.stringContaining("xin gửi đề nghị mới") }]);
  });
});

it("asks the council's members if its chair is the successor, and tells them the result", async () => {
  await forms.handOver("admin", "chairman", "chu-tich", signedInAs("council-1").person);
  expect(await lapse()).toEqual(["chu-tich", ...members]);
  expect(await homeOf("council-3")).toContain("Trần Quản");
  await forms.answer("council-3", "agreed");
  expect(await forms.holders("chairman")).toEqual(["council-1"]);
  for (const member of members) expect(newsFor(member)[0]?.text).toContain("Ủy viên 3 đã đồng ý");
});

it("does not ask a head whom the proposer appointed, although 30 days have passed at the lapse", async () => {
  await forms.handOver("admin", "council-chair", "council-1", signedInAs("hoa").person);
  await forms.answer("council-1", "agreed");
  deps.setNow("2022-11-07T03:00:00.000Z");
  await forms.handOver("admin", "chairman", "chu-tich", newcomer);
  expect(await lapse()).toEqual(["chu-tich", ...members]);
});

it("asks the heads to replace the only desk officer", async () => {
  await forms.handOver("admin", "desk", "desk", newcomer);
  expect(await lapse()).toEqual(["desk", "chu-tich", "council-1"]);
});

it("renews no correction of an address, but tells its proposer", async () => {
  await forms.correct("admin", "chu-tich", { email: newcomer.email });
  expect(await lapse()).toEqual([]);
  expect(newsFor("admin")).toHaveLength(1);
});

it("lets the sweep tell the council the result if the answer died after its save", async () => {
  await forms.handOver("admin", "chairman", "chu-tich", signedInAs("council-1").person);
  await lapse();
  await cutOff(deps, "seatChanges.save", (dying) => registryFormDriver(dying).answer("council-3", "refused"));
  await sweepLater(deps);
  for (const member of members) expect(newsFor(member)[0]?.text).toContain("Ủy viên 3 không đồng ý");
});
