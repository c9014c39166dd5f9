import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import { correctMeeting } from "#functions/votes/session/manage/correct-meeting.handler.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import { sessionOpeningDigest } from "#schemas/rules/votes/session-digests.rules.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

const sessionId = anId("s", 1);
const params = { id: sessionId };
let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeAll(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
});
afterAll(() => deps.close());

const correct = (fields: Record<string, string> = {}, who = "desk") => {
  const form = new URLSearchParams({
    meetingForm: "in-person",
    meetingPlace: "Hội trường A",
    attendedInPerson: "an-gia-lai",
    ...fields,
  });
  return correctMeeting(deps, aSignedInRequest(signedInAs(who), { method: "POST", params, form }));
};
const loadMinutes = async () => {
  const documents: MinutesDocument[] = [];
  const drawMinutes = (document: MinutesDocument) => {
    documents.push(document);
    return Promise.resolve(new Uint8Array());
  };
  await printMinutes({ ...deps, drawMinutes }, aSignedInRequest(signedInAs("desk"), { params }));
  return documents[0]!;
};

describe("correcting a meeting, in order", { shuffle: false }, () => {
  it("corrects a meeting until the announcement, but not over a concurrent edit or in the opening digest", async () => {
    const digest = sessionOpeningDigest(await deps.loadSession(1), sha256Hex);
    const wrong = await correct({ attendedInPerson: "hoa" });
    expect([wrong.status, String(wrong.body)]).toEqual([422, expect.stringContaining("Hội trường A")]);
    await expect(correct({}, "an-dak-lak")).rejects.toThrow("may not manage");
    expect([(await correct()).status, (await correct()).status]).toEqual([303, 303]);
    const corrected = await deps.loadSession(1);
    expect(corrected.meetingCorrections).toHaveLength(1);
    expect(sessionOpeningDigest(corrected, sha256Hex)).toBe(digest);

    const served = await correctMeeting(deps, aSignedInRequest(signedInAs("desk"), { params }));
    const formVersion = parsePage(served).hidden("formVersion");
    expect((await correct({ formVersion, meetingPlace: "Nhà rông" })).status).toBe(303);
    const second = parsePage(await correct({ formVersion, meetingPlace: "Phòng họp 2" }));
    expect([second.status, second.text]).toEqual([
      409,
      expect.stringMatching(/Bản đang lưu Nhà rông Bản của ông\/bà Phòng họp 2/u),
    ]);
    expect((await deps.loadSession(1)).meetingCorrections?.at(-1)?.meeting.place).toBe("Nhà rông");
    expect((await correct({ formVersion: second.hidden("formVersion") })).status).toBe(303);

    for (const voter of ["an-gia-lai", "an-dak-lak", "an-dak-nong", "an-lam-dong"]) await deps.cast(voter, agreeTo(1));
    deps.setNow("2022-10-17T01:00:00.000Z");
    await deps.steps.tally({ sessionId, round: 1 });
    await deps.steps.announce({ sessionId });
    const late = parsePage(await correct({ meetingPlace: "Hội trường B" }));
    expect([late.status, late.text]).toEqual([409, expect.stringContaining("Địa điểm Hội trường B")]);
    const minutes = await loadMinutes();
    expect(minutes.opening).toContain("Địa điểm: Hội trường A.");
    expect(minutes.attendance).toContain("Thành viên dự trực tiếp: 01.");
    expect(JSON.stringify(minutes)).not.toMatch(/[0-9a-f]{64}/u);
  });

  it("keeps the legal bases of the opening when the register is edited later", async () => {
    const { bases } = await loadMinutes();
    expect(bases.join()).toContain("91/2017");
    const change = { number: 1, at: deps.clock.now(), saved: [], removed: ["nd-91-2017"] };
    await deps.registry.saveLegalChange(change, { actor: { kind: "system" }, facts: {} });
    expect((await loadMinutes()).bases).toEqual(bases);
  });

  it("tells the signers of the minutes about stored characters that did not print", async () => {
    expect((await loadMinutes()).closing.join()).not.toContain("không in được");
    await deps.sessions.save({ ...(await deps.loadSession(1)), agenda: ["Được mùa 🌾"] });
    expect((await loadMinutes()).closing.at(-1)).toContain("không in được (U+1F33E)");
  });
});
