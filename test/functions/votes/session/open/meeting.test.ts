// @module-tag premerge

import { createHash } from "node:crypto";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { buildBallotInvitationMail } from "#functions/votes/ballot/ballot-invitation.mails.ts";
import { resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { sessionOpeningDigest } from "#schemas/rules/votes/session-digests.rules.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { councilSession } from "#test/support/sample-minutes.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeEach(async () => {
  deps = await voteFixture();
  const route = [{ name: "council-vote" as const, secondsToAnswer: 1000 }];
  await deps.nominate(1, "kon-tum", { award: "MERIT_BCH", route });
});
afterEach(() => deps.close());

const post = async (step: string, fields: Record<string, string>) =>
  parsePage(
    await openSessionRoute(
      deps,
      aSignedInRequest(signedInAs("desk"), {
        method: "POST",
        query: new URLSearchParams("season=nam-2022&body=council"),
        form: new URLSearchParams({
          id: anId("s", 1),
          title: "Xét tặng Bằng khen",
          date: "2022-10-16",
          time: "17:00",
          nominations: anId("n", 1),
          step,
          ...fields,
        }),
      }),
    ),
  );

it("warns in the preview only if the vote would close on a holiday", async () => {
  const startedAt = deps.clock.now();
  deps.setNow("2022-12-20T03:00:00.000Z");
  onTestFinished(() => {
    deps.setNow(startedAt);
  });
  expect((await post("preview", { date: "2023-01-02" })).text).toMatch(/Ngày làm việc tiếp theo là [^.]*3/u);
  expect((await post("preview", { date: "2023-01-03" })).text).not.toContain("ngày nghỉ");
});

const mixed = { meetingForm: "mixed", meetingPlace: "Hội trường tầng 3", secretary: "Đỗ Thị Mai" };

it.each([
  ["meetingForm", { meetingForm: "picnic" }, "Chọn một hình thức họp"],
  ["meetingForm", { meetingForm: "", attendedInPerson: "council-1" }, "cần chọn hình thức họp"],
  ["meetingPlace", { meetingPlace: " " }, "cần địa điểm"],
  ["meetingPlace", { meetingPlace: "x".repeat(201) }, "tối đa 200"],
  ["secretary", { secretary: "Đỗ Thị Mai".repeat(11) }, "tối đa 100"],
  ["meetingPlace", { meetingPlace: "Hội trường 🌾" }, "U+1F33E"],
  ["note", { note: "Đọc kỹ 🌾" }, "U+1F33E"],
  ["agenda", { agenda: "Khai mạc\nBỏ phiếu 🌾" }, "U+1F33E"],
  ["keptReason", { keptReason: "Chờ 🌾" }, "U+1F33E"],
  ["date", { date: "16/10/22" }, "Có phải “16/10/2022”"],
  ["attendedInPerson", { attendedInPerson: "hoa" }, "không phải là thành viên"],
  ["attendedInPerson", { meetingForm: "written", attendedInPerson: "council-1" }, "dự trực tiếp;"],
  ["attendedRemotely", { meetingForm: "in-person", attendedRemotely: "council-1" }, "dự trực tuyến;"],
  ["attendedRemotely", { attendedInPerson: "council-1", attendedRemotely: "council-1" }, "Chỉ chọn"],
])("shows an error at %s and keeps the input (%#)", async (field, fields, message) => {
  const page = await post("open", { ...mixed, ...fields });
  expect(page.status).toBe(422);
  expect(page.links.find(({ href }) => href === `#${field}`)?.text).toContain(message);
  expect(page.html).toContain('value="Đỗ Thị Mai');
  expect(await deps.sessions.find(anId("s", 1))).toBeUndefined();
});

it("previews the meeting, stores it and names its place in the invitation", async () => {
  const fields = {
    ...mixed,
    attendedInPerson: "council-1",
    date: "16/10/2022",
    time: "5 giờ chiều",
  };
  const preview = await post("preview", fields);
  expect(preview.text).toContain("Họp trực tiếp kết hợp trực tuyến");
  expect(preview.html).toContain('name="attendedInPerson" value="council-1"');
  await post("open", fields);
  expect((await deps.loadSession(1)).meeting).toEqual({
    form: "mixed",
    place: "Hội trường tầng 3",
    secretary: "Đỗ Thị Mai",
    inPerson: ["council-1"],
  });
  expect((await deps.loadSession(1)).closesAt).toBe("2022-10-16T10:00:00.000Z");
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
  expect(deps.mails.at(-1)?.text).toContain("Hội trường tầng 3");
});

it("hashes an entered meeting, and adds nothing to the hash of a session without one", () => {
  const session = councilSession(5, 2);
  expect(sessionOpeningDigest(session, (text) => text)).not.toContain("meeting");
  const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");
  expect(sessionOpeningDigest({ ...session, meeting: { secretary: "Mai" } }, sha256)).not.toBe(
    sessionOpeningDigest(session, sha256),
  );
});

it.each([
  ["counted", "counted", /vắng mặt; người vắng mặt vẫn tính vào tổng số/u],
  ["left-out", "left-out", /vắng mặt; người vắng mặt không tính vào tổng số/u],
  ["counted", "left-out", /đối với Bằng khen.*vẫn tính.*; đối với Chiến s.*không tính vào tổng/u],
] as const)("tells voters how absence counts under the rules %s and %s", (merit, title, text) => {
  const base = resolveVoteRule({ body: "council" }, "MERIT_BCH", "2022-10-10", []);
  const rule = (absent: VoteRule["absent"]) => ({ ...base, absent });
  const rules = { MERIT_BCH: rule(merit), FIGHTER_SECTOR: rule(title) };
  const session = { ...councilSession(5, 2), rules };
  const mail = buildBallotInvitationMail(session, session.electorate[0]!, "https://vca.example/b");
  expect(mail.text.replaceAll(/\s+/gu, " ")).toMatch(text);
});
