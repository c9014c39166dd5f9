// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { requestSignInCode } from "#functions/auth/sign-in/request-sign-in-code.handler.ts";
import { resendOwnLinks } from "#functions/home/resend-links.handler.ts";
import { buildSubmitAttemptEvent } from "#functions/nominations/submit/timely-attempt.rules.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { createStallRecorder } from "#functions/work/stalls/scan-stalls.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { endOfDay } from "#schemas/values/dates.ts";
import { aDraft, stageRecordFor } from "#test/support/a-nomination.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { homeFixture } from "./home-fixture.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
});
afterEach(() => deps.close());

const resend = async (personId: string, task: string) => {
  const form = new URLSearchParams({ task });
  const reply = await resendOwnLinks(deps, { viewer: await deps.seats.viewer(personId), form });
  return reply.headers?.["location"];
};

const askHead = async (email: string, number = 1) => {
  const draft = aDraft({ id: anId("n", number), head: { name: "A Đốc", email, askedBy: "hoa" } });
  await deps.nominations.save({ after: draft, events: [] });
  await deps.tokenOf({
    purpose: "report",
    subjectId: draft.id,
    occasion: 1,
    personId: "head",
    role: "officer",
    organisationId: "htx-po-ko",
    email,
    expires: "2022-11-10T03:00:00.000Z",
  });
};

describe("the home page", () => {
  it("lists an officer's tasks by deadline, then what was sent and where it is", async () => {
    await deps.nominations.save({ after: aDraft(), events: [] });
    const holder = { role: "officer", organisationId: "htx-po-ko" } as const;
    await deps.waitAt(2, "province-review", { state: "returned", holder });
    await deps.waitAt(3, "appraisal");
    const page = await deps.home("hoa");
    expect(page.headings).toEqual([
      "3 việc chờ ông/bà",
      "Bổ sung và nộp lại: HTX Số 2",
      "Làm tiếp và nộp: HTX Pô Kô",
      "Đang nhận đề nghị khen thưởng: Đột xuất 2022",
      "Đã xong phần ông/bà",
    ]);
    expect(page.text).toMatch(/HTX Số 3 Cờ thi đua Đang ở bước: .* Hạn 20\/10\/2022/u);
  });

  it("shows a new officer the open seasons, until they close", async () => {
    const page = await deps.home("khac");
    expect(page.headings).toEqual(["1 việc chờ ông/bà", "Đang nhận đề nghị khen thưởng: 2 đợt xét"]);
    expect(page.links[0]).toEqual({ text: "Lập đề nghị", href: "/nominations/new" });
    deps.setNow("2023-01-01T03:00:00.000Z");
    expect(await deps.rows("khac")).toEqual([]);
  });

  it("says that the list of sent dossiers is cut, and leads to the rest", async () => {
    const more = { text: "Xem các hồ sơ khác", href: "/nominations" };
    for (let number = 1; number <= 8; number += 1) await deps.waitAt(number, "appraisal");
    expect((await deps.home("hoa")).links).not.toContainEqual(more);
    await deps.waitAt(9, "appraisal");
    expect((await deps.home("hoa")).links).toContainEqual(more);
  });

  it("calls a missed season missed", async () => {
    await deps.nominations.save({ after: aDraft(), events: [] });
    deps.setNow("2023-01-14T03:00:00.000Z");
    expect(await deps.rows("hoa")).toEqual(["Đã lỡ hạn nộp: HTX Pô Kô"]);
  });

  it("does not call a draft missed while a press on the closing day may still count", async () => {
    const pressedAt = "2022-12-31T16:58:00.000Z";
    const events = [buildSubmitAttemptEvent(pressedAt, { actor: { kind: "system" }, at: pressedAt })];
    await deps.nominations.save({ after: aDraft(), events });
    deps.setNow("2023-01-01T03:00:00.000Z");
    expect(await deps.rows("hoa")).toEqual(["Làm tiếp và nộp: HTX Pô Kô"]);
    deps.setNow("2023-01-02T03:00:00.000Z");
    expect(await deps.rows("hoa")).toEqual(["Đã lỡ hạn nộp: HTX Pô Kô"]);
  });

  it("offers the desk to extend a season that a finished draft missed, until it is extended", async () => {
    const { id, seasonId } = await deps.nominations.save({ after: aDraft(), events: [] });
    const season = (await deps.registry.findSeason(seasonId))!;
    const due = endOfDay(season.closes);
    await deps.stalls.saveMissedDrafts({ seasonId, due, nominationIds: [id] });
    deps.setNow("2023-01-14T03:00:00.000Z");
    const page = await deps.home("desk");
    expect(page.headings.slice(1)).toEqual(["Xét gia hạn cho hồ sơ lỡ hạn nộp: HTX Pô Kô"]);
    expect(page.links[0]).toEqual({
      text: "Gia hạn đợt xét",
      href: `/registry/seasons/${seasonId}`,
    });
    const seasons = [{ ...season, closes: "2023-01-31" }];
    await deps.importRegistryFile(RegistryFile.parse({ seasons }));
    expect(await deps.rows("desk")).toEqual([]);
  });

  it("gives a province its reviews, newcomers, earlier awards and missing submission", async () => {
    await deps.waitAt(1, "province-review");
    await deps.waitAt(2, "province-review");
    await deps.applyToJoin(1);
    await deps.enterEarlierAward(1);
    const inReview = await deps.waitAt(3, "province-review");
    const seat = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
    await deps.nominations.save({
      before: inReview,
      after: {
        ...inReview,
        route: [...inReview.route, { name: "cluster-vote", secondsToAnswer: 1000 }],
        current: 1,
        holder: { role: "cluster-voter", organisationId: "lm-lam-dong" },
      },
      events: [],
      stage: {
        ...stageRecordFor(inReview, "review"),
        version: 1,
        answeredAt: deps.clock.now(),
        answeredBy: { kind: "person", personId: "lan", ...seat },
      },
    });
    expect((await deps.rows("lan")).toSorted()).toEqual([
      "Lập tờ trình của tỉnh: HTX Số 3",
      "Thẩm định: 2 hồ sơ",
      "Xác nhận hợp tác xã mới: HTX Mới 1",
      "Xác nhận khen thưởng đã tặng: HTX Pô Kô",
    ]);
    expect(await deps.rows("binh")).toEqual([]);
    expect(await deps.rows("desk")).toEqual([]);
    deps.setNow("2022-10-18T03:00:00.000Z");
    expect(await deps.rows("desk")).toContain("Xác nhận hợp tác xã mới: HTX Mới 1");
  });

  it.each([
    ["lan", "lm-kon-tum", true],
    ["binh", "lm-gia-lai", false],
  ])("links a dossier that %s of %s appraised only if they may read it", async (personId, organisationId, isLinked) => {
    const seat = { role: "reviewer", organisationId } as const;
    const before = await deps.waitAt(1, "province-review", { holder: seat });
    await deps.nominations.save({
      before,
      after: {
        ...before,
        state: "returned",
        holder: { role: "officer", organisationId: before.ownerId },
      },
      events: [],
      stage: {
        ...stageRecordFor(before, "review"),
        version: 1,
        answeredAt: deps.clock.now(),
        answeredBy: { kind: "person", personId, ...seat },
      },
    });
    const { links } = await deps.home(personId);
    expect(links.some(({ href }) => href === `/nominations/${before.id}`)).toBe(isLinked);
  });

  it("asks only the leader to open a cluster's vote, and the desk once it has passed on", async () => {
    const nomination = await deps.waitAt(1, "cluster-vote");
    expect(await deps.rows("an-lam-dong")).toEqual(["Mở phiên bỏ phiếu của cụm: HTX Số 1"]);
    expect([await deps.rows("an-gia-lai"), await deps.rows("desk")]).toEqual([[], []]);
    const wait = { passedOn: { at: deps.clock.now(), to: "desk" } } as const;
    await deps.nominations.save({ before: nomination, after: { ...nomination, wait }, events: [] });
    expect(await deps.rows("desk")).toEqual(["Mở phiên bỏ phiếu thay cụm trưởng: HTX Số 1"]);
    expect(await deps.rows("an-lam-dong")).toEqual(["Mở phiên bỏ phiếu của cụm: HTX Số 1"]);
    expect(await deps.rows("an-gia-lai")).toEqual([]);
  });

  it("offers nobody a passed-on vote whose cluster has too few voters", async () => {
    const wait = { passedOn: { at: deps.clock.now(), to: "desk" } } as const;
    const { id } = await deps.waitAt(1, "cluster-vote", { wait });
    const roles = sampleRegistry.roles
      .filter(({ role, personId }) => role === "cluster-voter" && personId !== "an-lam-dong")
      .map((seat) => ({ ...seat, until: "2022-10-09" }));
    await deps.importRegistryFile(RegistryFile.parse({ roles }));
    const page = await deps.home("desk");
    expect(page.headings.slice(1)).toEqual(["Gỡ vướng mắc: HTX Số 1"]);
    expect(page.links[0]?.href).toBe(`/nominations/${id}`);
    expect(await deps.rows("an-lam-dong")).toEqual([]);
  });

  it("puts what stands still first for the desk, and omits a vote that cannot be opened yet", async () => {
    await deps.waitAt(1, "appraisal");
    await deps.waitAt(2, "decision", { due: "2022-10-12T16:59:59.999Z" });
    await deps.objectTo(await deps.waitAt(3, "province-review"));
    const published = { from: deps.clock.now(), until: "2022-10-14T16:59:59.999Z" };
    await deps.waitAt(4, "council-vote", { published });
    expect(await deps.rows("desk")).toEqual([
      "Trả lời ý kiến phản đối: HTX Số 3",
      "Lập quyết định để trình ký: HTX Số 2",
      "Thẩm định: HTX Số 1",
    ]);
    deps.setNow("2022-10-17T03:00:00.000Z");
    expect(await deps.rows("desk")).toContain("Mở phiên bỏ phiếu của Hội đồng: HTX Số 4");
  });

  it("tells the desk of an overdue dossier, with the deadline that its holder sees", async () => {
    const nomination = await deps.waitAt(1, "province-review");
    deps.setNow("2022-10-24T03:00:00.000Z");
    const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
    const recordStalls = await createStallRecorder(deps, []);
    await recordStalls([{ nomination, stage, adrift: false }]);
    expect(await deps.rows("desk")).toEqual(["Đôn đốc nơi đang giữ: HTX Số 1"]);
    for (const personId of ["desk", "lan"])
      expect((await deps.home(personId)).text).toContain("Quá hạn 2 ngày làm việc");
    expect((await deps.home("hoa")).text).toContain("Đã hết hạn 20/10/2022");
  });

  it.each([
    ["2022-10-18", "Hạn 20/10/2022"],
    ["2022-10-20", "Hạn là hôm nay"],
    ["2022-10-21", "Quá hạn 1 ngày làm việc"],
  ])("states a task's deadline once on %s", async (day, deadline) => {
    await deps.waitAt(1, "province-review");
    deps.setNow(`${day}T03:00:00.000Z`);
    expect((await deps.home("lan")).text).toContain(`. ${deadline} Mở hồ sơ`);
  });

  it.each([
    ["province-review", {}, "Tỉnh chưa thẩm định"],
    [
      "province-review",
      { state: "returned", holder: { role: "officer", organisationId: "htx-po-ko" } },
      "chưa được nộp lại",
    ],
    ["cluster-vote", {}, "Cụm chưa mở phiên"],
    ["council-vote", {}, "chưa mở phiên Hội đồng"],
    ["decision", {}, "chưa lập quyết định"],
  ] as const)("names the one dossier that is late at %s %j, and why", async (stage, overrides, cause) => {
    await deps.waitAt(1, stage, { ...overrides, due: "2022-11-20T16:59:59.999Z" });
    const { id } = await deps.waitAt(2, stage, overrides);
    deps.setNow("2022-10-24T03:00:00.000Z");
    const { headings, text, links } = await deps.home("admin");
    expect(headings).toContain("Đôn đốc nơi đang giữ: HTX Số 2");
    expect(text).toContain(cause);
    expect(links.map(({ href }) => href)).toContain(`/nominations/${id}`);
  });

  it("sends the desk to the dossier when the council has too few members for a vote", async () => {
    const { id } = await deps.waitAt(1, "council-vote");
    const leaving = sampleRegistry.roles.filter(({ role }) => role === "council-member");
    const roles = leaving.map((seat) => ({ ...seat, until: "2022-10-09" }));
    await deps.importRegistryFile(RegistryFile.parse({ roles }));
    const page = await deps.home("desk");
    expect(page.headings.slice(1)).toEqual(["Gỡ vướng mắc: HTX Số 1"]);
    expect(page.links[0]?.href).toBe(`/nominations/${id}`);
  });

  it("puts a vote that decided nothing before work that is on time", async () => {
    await deps.waitAt(1, "appraisal", { due: "2022-10-12T16:59:59.999Z" });
    const [at, to] = [deps.clock.now(), "2022-10-20T16:59:59.999Z"];
    const wait = { extensions: [{ at, from: to, to, reason: "vote-undecided" as const }] };
    await deps.waitAt(2, "council-vote", { wait });
    expect((await deps.rows("desk"))[0]).toBe("Mở phiên bỏ phiếu của Hội đồng: HTX Số 2");
  });

  it("drops a stall as soon as the seat is filled or the dossier has moved", async () => {
    const holder = { role: "reviewer", organisationId: "lm-dak-lak" } as const;
    const waiting = [
      await deps.waitAt(1, "province-review", { holder }),
      await deps.waitAt(2, "province-review", { holder }),
    ] as const;
    const recordStalls = await createStallRecorder(deps, []);
    await recordStalls(
      waiting.map((nomination) => ({
        nomination,
        stage: stageRecordFor(nomination, "review"),
        adrift: false,
      })),
    );
    expect(await deps.rows("desk")).toEqual(["Gỡ vướng mắc: 2 hồ sơ"]);
    const [before] = waiting;
    await deps.nominations.save({ before, after: { ...before, visit: 2 }, events: [] });
    expect(await deps.rows("desk")).toEqual(["Gỡ vướng mắc: HTX Số 2"]);
    expect((await deps.home("desk")).text).toContain("Nơi đang giữ chưa có ai phụ trách.");
    const roles = [{ ...holder, personId: "khac", from: "2022-10-10" }];
    await deps.importRegistryFile(RegistryFile.parse({ roles }));
    expect(await deps.rows("desk")).toEqual([]);
  });

  it("gives an administrator an objection once the desk has stayed silent", async () => {
    await deps.objectTo(await deps.waitAt(1, "appraisal"));
    const row = "Trả lời ý kiến phản đối: HTX Số 1";
    expect(await deps.rows("admin")).not.toContain(row);
    deps.setNow("2022-10-20T03:00:00.000Z");
    expect(await deps.rows("admin")).toContain(row);
  });

  it("shows the chairman the decisions to sign", async () => {
    await deps.awaitSignature(1);
    const page = await deps.home("chu-tich");
    expect(page.headings).toEqual(["1 việc chờ ông/bà", "Ký: HTX Số 1"]);
    expect(page.links).toContainEqual({ text: "Xem và ký", href: "/sign" });
  });

  it("tells the chairman that a decision revokes an award, alone or among others", async () => {
    await deps.awaitSignature(1, "HTX Số 1", 1, {
      act: "revoke",
      decisionId: anId("d", 2),
      number: 4,
      date: "2022-10-01",
      subject: "Về việc tặng Bằng khen",
      changes: [],
      whole: false,
      lines: [{ name: "HTX Số 1" }],
      reason: "Kê khai gian dối",
      basis: "Điều 8 Quy chế",
      askedBy: "Liên minh HTX tỉnh",
    });
    const label = "Thu hồi khen thưởng tại Quyết định số 04/QĐ-LMHTXVN";
    expect((await deps.home("chu-tich")).text).toContain(label);
    await deps.awaitSignature(3);
    expect((await deps.home("chu-tich")).text).toContain(label);
  });

  it("names an awardee as the draft prints the name", async () => {
    await deps.awaitSignature(1, "HTX Sô 1");
    const draft = (await deps.decisions.find(anId("d", 1)))!;
    const respelled = { at: deps.clock.now(), by: { kind: "system" }, line: { name: "HTX Số 1" } } as const;
    await deps.decisions.save({ ...draft, awardees: draft.awardees.map((one) => ({ ...one, respelled })) });
    expect(await deps.rows("chu-tich")).toEqual(["Ký: HTX Số 1"]);
  });

  it("counts the awardees of a long decision instead of cutting their names", async () => {
    await deps.awaitSignature(1, "HTX Số 1", 40);
    expect(await deps.rows("chu-tich")).toEqual(["Ký: HTX Số 1 và 39 trường hợp khác"]);
    await deps.awaitSignature(100, "HTX Số 100", 7);
    expect((await deps.home("chu-tich")).text).toMatch(/Bằng khen.* \(40\), Bằng khen.* \(7\)/u);
  });

  it("shows an administrator the vacant seats", async () => {
    const page = await deps.home("admin");
    expect(page.headings[1]).toBe("Cử người vào vị trí còn trống: 3 vị trí");
    expect(page.text).toContain("Liên minh HTX tỉnh Đắk Lắk (người thẩm định)");
    expect(page.links[0]?.href).toBe("/registry/organisations/lm-dak-lak/people?role=reviewer");
  });

  it("gives a stand-in the holder's tasks for the days of the absence", async () => {
    await deps.waitAt(1, "province-review");
    const [name, email] = ["Y Thay", "thay@kontum.example"];
    const days = { from: "2022-10-10", until: "2022-10-12" };
    const form = new URLSearchParams({ seat: "reviewer@lm-kon-tum", name, email, ...days });
    await nameStandIn(deps, aSignedInRequest(signedInAs("lan"), { method: "POST", form }));
    const { id } = (await deps.registry.findPersonByEmail(email))!;
    expect(await deps.rows(id)).toEqual(["Thẩm định: HTX Số 1"]);
    expect((await deps.home(id)).text).toContain("đang làm thay một người vắng mặt");
    deps.setNow("2022-10-13T03:00:00.000Z");
    expect(await deps.rows(id)).not.toContain("Thẩm định: HTX Số 1");
  });

  it("also counts distant work with emails of its own, which the daily digest leaves out", async () => {
    await deps.waitAt(1, "province-review");
    await deps.applyToJoin(1);
    await sendDailyDigestNow(deps, signedInAs("lan").person);
    expect((await deps.home("lan")).headings[0]).toBe("2 việc chờ ông/bà");
    expect(deps.mails.at(-1)?.text).toContain("1 hồ sơ chờ ý kiến");
  });
});

it.each([
  ["/desk?overdue=yes", "/desk?overdue=yes"],
  ["//elsewhere.example", "/"],
])("the sign-in page for %s sends a signed-in person on to %s", async (to, location) => {
  const request = aPageRequest({ query: new URLSearchParams({ to }) }, signedInAs("desk"));
  expect(await requestSignInCode(deps, request)).toMatchObject({ headers: { location } });
});

describe("a lost email", () => {
  it("about reviews is sent again, once for a form that arrives twice", async () => {
    await deps.waitAt(1, "province-review");
    expect([await resend("lan", "review"), await resend("lan", "review")]).toEqual(["/?said=sent", "/?said=sent"]);
    expect(deps.mailedTokens("review", "lan")).toHaveLength(1);
  });

  it("about a proposal is sent again until it is answered", async () => {
    const next = { from: "chu-tich", signsAs: "own", name: "Trần Kế", email: "ke@vca.example" };
    await deps.seats.propose(signedInAs("admin"), "chairman", next);
    const [approver = ""] = deps.seats.approversAsked();
    expect((await deps.rows(approver))[0]).toContain("Xét đề nghị thay đổi danh bạ: Trần Quản");
    expect(await resend(approver, "seat")).toBe("/?said=sent");
    expect(deps.mailedTokens("seat", approver)).toHaveLength(2);
    await deps.seats.answer(approver, "refused");
    expect(await deps.rows(approver)).toEqual([]);
    expect(await resend(approver, "seat")).toBe("/?said=gone");
  });

  it("to the head of a unit is found by its address", async () => {
    const head = { id: "giam-doc", name: "A Đốc", email: "doc@poko.example" };
    await deps.importRegistryFile(RegistryFile.parse({ people: [head] }));
    await askHead(head.email);
    expect(await deps.rows(head.id)).toEqual(["Xác nhận báo cáo thành tích: HTX Pô Kô"]);
    expect(await resend(head.id, "report")).toBe("/?said=sent");
    expect(deps.mails.at(-1)?.to.email).toBe(head.email);
    expect(await resend("hoa", "report")).toBe("/?said=gone");
  });

  it("to a head without an account is sent again from the sign-in form", async () => {
    const email = "doc@poko.example";
    await askHead(email);
    for (const address of [email, email, "ai@example.com"]) {
      const form = new URLSearchParams({ email: address });
      await requestSignInCode(deps, aPageRequest({ method: "POST", path: "/sign-in", form }));
    }
    const resent = deps.mails.filter(({ kind }) => kind === "link-resent");
    expect(resent.map(({ to }) => to.email)).toEqual([email]);
    const [token = ""] = deps.mailedTokens("report");
    expect(await deps.links.find(token)).toMatchObject({ subjectId: anId("n", 1), email });
  });

  it("says so when only the first of many links are sent", async () => {
    const head = { id: "giam-doc", name: "A Đốc", email: "doc@poko.example" };
    for (let number = 1; number <= 6; number += 1) await askHead(head.email, number);
    const form = new URLSearchParams({ email: head.email });
    await requestSignInCode(deps, aPageRequest({ method: "POST", path: "/sign-in", form }));
    expect(deps.mails.at(-1)?.text).toContain("Còn 3 đường dẫn cũ hơn");
    await deps.importRegistryFile(RegistryFile.parse({ people: [head] }));
    expect(await resend(head.id, "report")).toBe("/?said=sentFirst");
  });

  it("is sent at most five times an hour", async () => {
    await deps.waitAt(1, "province-review");
    for (let count = 0; count < 5; count += 1) await resend("lan", "review");
    expect(await resend("lan", "review")).toBe("/?said=tooOften");
  });
});
