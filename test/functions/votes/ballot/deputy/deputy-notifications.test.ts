// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { remindVoters } from "#functions/votes/session/manage/remind-voters.handler.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { runWorkSource } from "#test/support/work-sources.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const sessionId = anId("s", 1);
const members = ["an-dak-lak", "an-dak-nong"];
const addressOf = (member: string) => `thay@${member}.example`;

/** Two members each have a deputy. Đắk Nông's deputy votes during the first test. */
beforeAll(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
  const session = await deps.loadSession(1);
  for (const personId of members) {
    const member = session.electorate.find((voter) => voter.personId === personId)!;
    const form = { name: `Thay ${personId}`, position: "Phó", email: addressOf(personId) };
    await nameDeputy(deps, session, member, form);
  }
});
afterAll(() => deps.close());

const mailsOf = (kind: string) => deps.mails.filter((mail) => mail.kind === kind);
const tokenIn = (text: string) => /\/ballot\/([\w-]{43})/.exec(text)?.[1] ?? "";
const mailsTo = (kind: string, email: string) => mailsOf(kind).filter((mail) => mail.to.email === email);

describe("a deputy's emails, in order", { shuffle: false }, () => {
  it("reminds a deputy who has not voted, and the member with different wording, once each", async () => {
    await remindVoters(deps, await deps.loadSession(1), "desk", 1);
    await remindVoters(deps, await deps.loadSession(1), "desk", 1);
    const [deputy] = mailsTo("ballot-reminder", addressOf("an-dak-nong"));
    expect(deputy?.text).toContain("Nếu chưa bỏ phiếu thay An dak-nong");
    const [member] = mailsTo("ballot-reminder", "an@dak-nong.example");
    expect(member?.text).toContain("đã cử Thay an-dak-nong bỏ phiếu thay");
    expect(mailsOf("ballot-reminder")).toHaveLength(7);
    const memberPage = await deps.ballotRoute(aBallotRequest(tokenIn(member!.text)));
    expect(memberPage.body).toContain("Ông/bà đã cử người thay");
    const fields = { step: "cast", ...agreeTo(1, 2) };
    expect((await deps.ballotRoute(aBallotRequest(tokenIn(deputy!.text), fields))).status).toBe(303);
  });

  it("reminds both after the deputy has voted too, so that the outbox shows nothing", async () => {
    await remindVoters(deps, await deps.loadSession(1), "desk", 2);
    expect(mailsTo("ballot-reminder", addressOf("an-dak-nong"))).toHaveLength(2);
    expect(mailsTo("ballot-reminder", "an@dak-nong.example")).toHaveLength(2);
    expect(mailsTo("ballot-reminder", addressOf("an-dak-lak"))).toHaveLength(2);
  });

  it("notifies deputies of an extension, confirming the ballot of those who have voted", async () => {
    const session = await deps.loadSession(1);
    const until = "2022-10-20T10:00:00.000Z";
    const extension = {
      by: "desk",
      at: session.opensAt,
      round: 1,
      from: session.closesAt,
      to: until,
    };
    await deps.ballotBoxes.setClosingTime({ ...session, closesAt: until, extensions: [extension] });
    for (const taskToken of ["two", "three"]) await deps.steps.invite({ sessionId, round: 1, taskToken });
    expect(mailsOf("ballot-extended")).toHaveLength(7);
    const [voted] = mailsTo("ballot-extended", addressOf("an-dak-nong"));
    expect(voted?.text).toContain("Nếu chưa bỏ phiếu thay An dak-nong");
    expect(voted?.text).not.toContain("/sessions/");
    const [waiting] = mailsTo("ballot-extended", addressOf("an-dak-lak"));
    const fields = { step: "cast", ...agreeTo(1, 2) };
    expect((await deps.ballotRoute(aBallotRequest(tokenIn(waiting!.text), fields))).status).toBe(303);
    const [member] = mailsTo("ballot-extended", "an@dak-lak.example");
    expect(member?.text).toContain("Ông/bà đã cử Thay an-dak-lak bỏ phiếu thay");
  });

  it("reminds members and deputies before the closing, with links that work", async () => {
    const before = mailsOf("ballot-reminder").length;
    deps.setNow(addSeconds((await deps.loadSession(1)).closesAt, -20 * 3_600));
    const remind = () => runWorkSource(deps, "Remind of votes");
    expect([await remind(), await remind()]).toEqual([7, 0]);
    const toDeputy = mailsOf("ballot-reminder")
      .slice(before)
      .find(({ to }) => to.email === addressOf("an-dak-lak"));
    expect((await deps.ballotRoute(aBallotRequest(tokenIn(toDeputy!.text)))).status).toBe(200);
    // Two reminders were sent by hand, so this was the third and last.
    deps.setNow(addSeconds(deps.clock.now(), 18 * 3_600));
    expect(await remind()).toBe(0);
  });
});
