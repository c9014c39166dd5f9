// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { enterRegulation } from "#functions/registry/vote-regulations/enter-regulation.handler.ts";
import { simulateRegulation } from "#functions/registry/vote-regulations/simulate-regulation.ts";
import { withdrawRegulation } from "#functions/registry/vote-regulations/withdraw-regulation.handler.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import { agreeTo, voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { aSessionWithResults, type Vote } from "#test/support/a-session-with-results.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { vacateSeats, withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { seatChangeDriver } from "../seat-change-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
let seats: ReturnType<typeof seatChangeDriver>;
beforeAll(async () => {
  deps = await voteFixture();
  seats = seatChangeDriver(deps);
  const votes: Vote[] = [["agree"], ["agree"], ["agree"], ["disagree"], ["disagree"]];
  const past = aSession({ nominees: 1 }, { id: anId("s", 9), opensAt: "2022-03-01T01:00:00.000Z" });
  await deps.sessions.save({ ...aSessionWithResults(past, [{ votes }]), done: true, version: 0 });
});
afterAll(() => deps.close());

const regulationForm = {
  number: "45/QĐ-LMHTXVN",
  issuer: "Liên minh Hợp tác xã Việt Nam",
  date: "01/10/2022",
  subject: "Ban hành Quy chế thi đua, khen thưởng",
  from: "2022-10-20",
  note: "https://vca.example/45",
  passing: "percent",
  percent: "60",
  quorum: "",
  rounds: "same",
  awards: "FLAG_VCA",
  bodies: "cluster",
  absent: "same",
  basis: "same",
  ties: "same",
  alliancePlaces: "",
  cooperativePlaces: "",
};
const post = async (
  fields: Partial<typeof regulationForm> & {
    clusters?: string;
    step?: string;
    shown?: string;
  } = {},
  who = "admin",
) => {
  const form = new URLSearchParams({ ...regulationForm, ...fields });
  const path = "/registry/regulations/new";
  const reply = await enterRegulation(deps, aSignedInRequest(signedInAs(who), { method: "POST", path, form }));
  return { ...reply, text: String(reply.body) };
};
const withdraw = async (regulation: string, reason = "Hoãn đến năm sau") => {
  const form = new URLSearchParams({ reason });
  const request = { method: "POST" as const, params: { regulation }, form };
  const reply = await withdrawRegulation(deps, aSignedInRequest(signedInAs("desk"), request));
  return { ...reply, text: String(reply.body) };
};

/**
 * Three of the four eligible voters agree to the only nominee: enough for two thirds, not for 80
 * per cent.
 */
const vote = async (session: number, nominee: number) => {
  await deps.steps.invite({ sessionId: anId("s", session), round: 1, taskToken: "one" });
  for (const voter of ["an-gia-lai", "an-dak-lak", "an-dak-nong"])
    expect((await deps.cast(voter, agreeTo(nominee))).status).toBe(303);
};
const tallySession = async (session: number) => {
  await deps.steps.tally({ sessionId: anId("s", session), round: 1 });
  const { results } = await deps.loadSession(session);
  return results[0]?.candidates.map(({ agree, needed, outcome }) => [agree, needed, outcome]);
};

describe("entering a regulation, in order", { shuffle: false }, () => {
  it("proposes no regulation if nobody else could approve it", async () => {
    onTestFinished(deps.keep());
    await vacateSeats(deps, "chairman", "council-chair", "desk");
    expect((await withoutWrites(deps, () => post({ step: "propose" }))).status).toBe(409);
  });

  describe("a manually entered regulation", () => {
    it("is simulated on past sessions without changing anything", async () => {
      const { status, text } = await post();
      expect(status).toBe(200);
      expect(text).toContain("1 kết quả sẽ khác, trong 1 phiên");
      expect(text).toContain("Không đạt: 3/5 phiếu đồng ý, cần ít nhất 4.");
      expect(text).toContain("Đạt: 3/5 phiếu đồng ý, cần ít nhất 3.");
      expect((await post({ percent: "75" })).text).toContain("Không có kết quả nào khác, trong 1");
      expect((await post({ awards: "MEDAL_COOP" })).text).toContain("Chưa có phiên nào");
      expect(await deps.registry.listRegulations()).toEqual([]);
      expect(seats.approversAsked()).toEqual([]);
    });

    it("takes effect after a second approval, for sessions opened on or after its start date", async () => {
      await deps.nominate(1, "kon-tum");
      expect(await deps.open(1, { date: "2022-10-21" })).toMatchObject({ outcome: "opened" });
      await vote(1, 1);

      expect((await post({ step: "propose", percent: "80" })).status).toBe(303);
      expect((await post({ step: "propose", percent: "80" })).status).toBe(303);
      expect(seats.approversAsked()).toEqual(["desk"]);
      expect(await deps.registry.listRegulations()).toEqual([]);
      expect(String((await seats.openProposal("desk")).body)).toContain("Không có kết quả nào khác, trong 1");
      await seats.answer("desk", "agreed");
      await seats.answer("desk", "refused");
      expect(await deps.registry.listRegulations()).toMatchObject([{ number: regulationForm.number }]);
      expect(deps.mails.filter(({ subject }) => subject.startsWith("Đã được đồng ý"))).toHaveLength(1);

      deps.setNow("2022-10-21T11:00:00.000Z");
      await deps.nominate(2, "kon-tum");
      expect(await deps.open(2, { date: "2022-10-25" })).toMatchObject({ outcome: "opened" });
      await vote(2, 2);
      expect(await tallySession(1)).toEqual([[3, 3, "chosen"]]);
      deps.setNow("2022-10-25T11:00:00.000Z");
      // Three ballots cannot give the four votes that are now needed, so the quorum rises too.
      expect(await tallySession(2)).toEqual([[3, 4, "waiting"]]);
    });

    it("is cited by number in the minutes, and logged with proposer and approver", async () => {
      const documents: MinutesDocument[] = [];
      for (const session of [1, 2]) {
        await deps.steps.announce({ sessionId: anId("s", session) });
        const params = { id: anId("s", session) };
        await printMinutes(
          {
            ...deps,
            drawMinutes: (paper) => {
              documents.push(paper);
              return Promise.resolve(new Uint8Array());
            },
          },
          aSignedInRequest(signedInAs("desk"), { params }),
        );
      }
      const cited = "Quyết định số 45/QĐ-LMHTXVN";
      const [before, after] = documents.map(({ bases, threshold }) => [...bases, ...threshold].join());
      expect(before).not.toContain(cited);
      expect(after).toContain(`Căn cứ ${cited} ngày 01 tháng 10 năm 2022 của Liên minh Hợp tác xã Việt Nam`);
      expect(after).toContain(`theo ${cited}`);
      const log = String((await showSeatLog(deps, aSignedInRequest(signedInAs("admin")))).body);
      expect(log).toContain("Đã đồng ý quy định mới về bỏ phiếu");
      expect(log).toContain("Người đề nghị: Trần Quản");
    });

    it("can be withdrawn until it is in force, unless a session was already opened under it", async () => {
      expect((await withdraw("45-qd-lmhtxvn")).text).toContain("không rút được nữa");
      await post({ step: "propose", number: "50/QĐ-LMHTXVN", from: "2022-11-01", percent: "70" });
      await seats.answer("desk", "agreed");
      await deps.nominate(3, "kon-tum");
      const later = { opensDate: "2022-11-02", opensTime: "08:00", date: "2022-11-05" };
      expect(await deps.open(3, later)).toMatchObject({ outcome: "opened" });
      expect(await withdraw("50-qd-lmhtxvn")).toMatchObject({ status: 409 });
      const sooner = { number: "54/QĐ-LMHTXVN", from: "2022-11-02" };
      expect((await post(sooner)).text).toContain("vẫn theo quy tắc cũ");
      expect((await post({ ...sooner, from: "2022-11-03" })).text).not.toContain("vẫn theo quy tắc");
      await deps.sessions.save({ ...(await deps.loadSession(3)), state: "cancelled" });
      expect(await withdraw("50-qd-lmhtxvn", "")).toMatchObject({ status: 422 });
      expect(await withdraw("50-qd-lmhtxvn")).toMatchObject({ status: 303 });
      expect(await withdraw("50-qd-lmhtxvn")).toMatchObject({ status: 303 });
      expect(await deps.registry.listRegulations()).toHaveLength(1);
      const notices = deps.mails.filter(({ subject }) => subject.startsWith("Đã rút"));
      expect(notices.map(({ to }) => to.personId)).toEqual(["admin", "desk"]);
    });

    it("can be proposed again after it was refused or withdrawn", async () => {
      const again = { number: "55/QĐ-LMHTXVN", from: "2023-02-01" };
      const propose = async () => {
        const [, shown = ""] = /name="shown" value="(\d+)"/.exec((await post(again)).text) ?? [];
        expect((await post({ ...again, step: "propose", shown })).status).toBe(303);
        return (await deps.seatChanges.listPending()).find(({ regulates }) => regulates)?.id ?? "";
      };
      await propose();
      await seats.answer("desk", "refused");
      expect(await withdraw(await propose())).toMatchObject({ status: 303 });
      expect(String((await seats.openProposal("desk")).body)).toContain("Quy tắc bỏ phiếu vẫn như cũ");
      await propose();
      await seats.answer("desk", "agreed");
      expect((await deps.registry.listRegulations()).map(({ number }) => number)).toContain(again.number);
      expect(await withdraw("55-qd-lmhtxvn")).toMatchObject({ status: 303 });
    });

    it("is withdrawn from the page of its proposal, although that was approved meanwhile", async () => {
      await post({ step: "propose", number: "56/QĐ-LMHTXVN", from: "2023-02-01" });
      const [proposal] = await deps.seatChanges.listPending();
      await seats.answer("desk", "agreed");
      expect(await withdraw(proposal!.id)).toMatchObject({ status: 303 });
      expect((await deps.registry.listRegulations()).map(({ number }) => number)).not.toContain("56/QĐ-LMHTXVN");
      expect(await withdraw(proposal!.id)).toMatchObject({ status: 303 });
      expect(await withdraw(proposal!.id, "Một lý do khác")).toMatchObject({ status: 409 });
    });

    it("is not reported as withdrawn if its proposal was refused", async () => {
      await post({ step: "propose", number: "57/QĐ-LMHTXVN", from: "2023-02-01" });
      const [proposal] = await deps.seatChanges.listPending();
      await seats.answer("desk", "refused");
      const late = await withdraw(proposal!.id);
      expect([late.status, late.text]).toEqual([409, expect.stringContaining("Hoãn đến năm sau")]);
    });

    it("is void when a conflicting regulation was approved in the meantime", async () => {
      await post({ step: "propose", number: "51/QĐ-LMHTXVN", from: "2022-12-01", percent: "70" });
      await post({ step: "propose", number: "52/QĐ-LMHTXVN", from: "2022-12-01", percent: "75" });
      const [first, second] = deps.mailedTokens("seat", "desk").slice(-2);
      expect(first).not.toBe(second);
      await seats.answer("desk", "agreed");
      expect(await deps.registry.listRegulations()).toHaveLength(2);
      expect((await post({ number: "53", from: "2022-12-01" })).text).toContain("văn bản 52/QĐ-LMHTXVN quy định khác");
    });
  });

  it("simulates past sessions in pages, each with a cursor to the next", async () => {
    const regulation = (await deps.registry.listRegulations())[0]!;
    for (let number = 100; number < 165; number += 1) {
      const past = aSession({ nominees: 1 }, { id: anId("s", number) });
      const votes = Array<Vote>(5).fill(["agree"]);
      await deps.sessions.save({ ...aSessionWithResults(past, [{ votes }]), version: 0 });
    }
    const first = await simulateRegulation(deps, regulation);
    expect(first.next).toBeDefined();
    const second = await simulateRegulation(deps, regulation, first.next);
    expect(second.next).toBeUndefined();
    expect(first.recountedCount + second.recountedCount).toBe(65 + 3);
  });

  it("shows field errors and preserves the form input", async () => {
    const postInvalid = async (fields: Parameters<typeof post>[0]) => {
      const { status, text } = await post({ number: "60/QĐ-LMHTXVN", from: "2022-12-05", ...fields });
      expect(status).toBe(422);
      expect(text).toContain('value="https://vca.example/45"');
      return text;
    };
    expect(await postInvalid({ percent: "0" })).toContain("Ghi số phần trăm từ 1 đến 100");
    expect(await postInvalid({ percent: "101" })).toContain("Ghi số phần trăm từ 1 đến 100");
    expect(await postInvalid({ from: "2017-09-30" })).toContain("Ngày này sớm hơn");
    expect(await postInvalid({ number: "45/qđ-lmhtxvn" })).toContain("Văn bản mang số này đã có");
    expect(await postInvalid({ number: "429/QĐ-LMHTXVN" })).toContain("Văn bản mang số này đã có");
    expect(await postInvalid({ quorum: "4/3" })).toContain("Ghi phân số không quá 1");
    expect(await postInvalid({ percent: "4/3" })).toContain("hoặc phân số không quá 1");
    expect(await postInvalid({ alliancePlaces: "1" })).toContain("Ghi số cờ cho hợp tác xã");
    const tooMany = await postInvalid({ alliancePlaces: "2", cooperativePlaces: "4" });
    expect(tooMany).toContain("không quá số thành viên của cụm");
    expect(tooMany).toMatch(/name="cooperativePlaces"[^>]*value="4"/u);
    expect(await postInvalid({ clusters: "khong-co" })).toContain("không còn trong danh sách");
    expect(await postInvalid({ passing: "same" })).toContain("Chưa có gì thay đổi");
    expect(await postInvalid({ awards: "", bodies: "" })).toContain("Chọn ít nhất một nơi bỏ phiếu");
  });

  it("gives a cluster its own rule, which its next session stores", async () => {
    const clusterRule = {
      number: "70/QĐ-LMHTXVN",
      from: "2022-12-10",
      clusters: "tay-nguyen",
      percent: "3/4",
      absent: "left-out",
      basis: "all-members",
      ties: "votes-only",
      rounds: "1",
      alliancePlaces: "1",
      cooperativePlaces: "1",
    };
    const { text } = await post(clusterRule);
    expect(text).toContain("Đạt khi từ 3/4 trở lên đồng ý.");
    expect(text).toContain("Thành viên vắng mặt: không tính vào tổng số.");
    expect(text).toContain("1 cho Liên minh HTX tỉnh, 1 cho hợp tác xã");
    expect((await post({ ...clusterRule, step: "propose" })).status).toBe(303);
    await seats.answer("desk", "agreed");
    const later = { opensDate: "2022-12-10", opensTime: "08:00", date: "2022-12-14" };
    // The one place for a cooperative went to the first session's nominee.
    expect(await deps.open(4, later)).toMatchObject({ errors: [{ problem: "no-places-of-kind" }] });
    await deps.nominate(4, "gia-lai", {
      nominee: { kind: "collective", name: "Liên minh HTX Gia Lai", organisationId: "lm-gia-lai" },
    });
    const allianceOnly = { ...later, nominations: [anId("n", 4)], keptReason: "Hết cờ" };
    expect(await deps.open(4, allianceOnly)).toMatchObject({ outcome: "opened" });
    expect(await deps.loadSession(4)).toMatchObject({
      rules: {
        FLAG_VCA: {
          passing: { parts: 3, of: 4 },
          absent: "left-out",
          basis: "all-members",
          ties: "votes-only",
          rounds: 1,
          source: clusterRule.number,
        },
      },
      placesByKind: { alliance: 1, cooperative: 0 },
      candidates: [{ placeKind: "alliance" }],
    });
  });
});
