// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { withdrawDeputy, nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const sessionId = anId("s", 1);
const invite = (round: number) => deps.steps.invite({ sessionId, round, taskToken: `token ${round}` });
const deputyToken = (email: string) =>
  deps.mails
    .filter(({ kind, to }) => kind === "deputy-asked" && to.email === email)
    .map(({ text }) => /\/ballot\/([\w-]{43})/.exec(text)?.[1] ?? "")
    .at(-1) ?? "";

/** One place and two nominees, who tie for it after the first round. */
beforeAll(async () => {
  deps = await voteFixture({ flagsPerCluster: 1 });
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.open(1);
  await invite(1);
  const session = await deps.loadSession(1);
  for (const member of ["an-kon-tum", "an-lam-dong", "an-dak-nong"]) {
    const voter = session.electorate.find(({ personId }) => personId === member)!;
    const email = `thay@${member}.example`;
    await nameDeputy(deps, session, voter, { name: "Thay", position: "Phó", email });
  }
});
afterAll(() => deps.close());

it("carries a deputy over to the second round, where the member can still revoke the mandate", async () => {
  const abstain = (entry: number) => ({ [`choice-${anId("n", entry)}`]: "abstain" });
  for (const member of ["an-lam-dong", "an-dak-nong"]) {
    const fields = { step: "cast", ...abstain(1), ...abstain(2) };
    await deps.ballotRoute(aBallotRequest(deputyToken(`thay@${member}.example`), fields));
  }
  await deps.ballotRoute(aBallotRequest(deputyToken("thay@an-kon-tum.example"), { step: "cast", ...abstain(2) }));
  await deps.cast("an-gia-lai", abstain(1));
  await deps.cast("an-dak-lak", { ...abstain(1), ...abstain(2) });
  // No nominee passed, so the test writes the tie directly to start a second round.
  const { closesAt } = await deps.loadSession(1);
  await deps.steps.tally({ sessionId, round: 1 });
  const counted = await deps.loadSession(1);
  const result = counted.results[0]!;
  await deps.sessions.save({
    ...counted,
    state: "open",
    round: 2,
    closesAt,
    results: [
      {
        ...result,
        candidates: result.candidates.map((entry) => ({
          ...entry,
          outcome: "second-round",
          why: "tie-at-last-place",
        })),
      },
    ],
  });

  const before = deps.mails.length;
  await invite(2);
  const second = deps.mails.slice(before);
  expect(second.filter(({ kind }) => kind === "deputy-asked").map(({ to }) => to.email)).toEqual(
    expect.arrayContaining(["thay@an-kon-tum.example", "thay@an-lam-dong.example", "thay@an-dak-nong.example"]),
  );
  expect(second.find(({ kind }) => kind === "deputy-asked")).toMatchObject({
    subject: expect.stringMatching(/^Cần bỏ phiếu thay vòng 2, /u),
    text: expect.stringContaining("Đây là vòng 2"),
  });
  const toMember = second.find(({ to }) => to.personId === "an-lam-dong");
  expect(toMember?.text).toContain("Thay tiếp tục bỏ phiếu thay ông/bà");

  const session = await deps.loadSession(1);
  const member = session.electorate.find(({ personId }) => personId === "an-lam-dong")!;
  const mandate = (await deps.seating.findMandate(sessionId, 2, member.personId))!;
  expect(await withdrawDeputy(deps, session, member, mandate)).toBe("done");
  await invite(2);
  expect(await deps.seating.findMandate(sessionId, 2, member.personId)).toBeUndefined();
  expect(deps.mails.slice(before + second.length).map(({ kind }) => kind)).toEqual(["mandate-ended"]);
  expect((await deps.cast("an-lam-dong", agreeTo(1))).status).toBe(422);
  expect((await deps.cast("an-lam-dong", { ...agreeTo(1), ...abstain(2) })).status).toBe(303);
  const token = deputyToken("thay@an-dak-nong.example");
  expect((await deps.ballotRoute(aBallotRequest(token, { step: "cast", ...agreeTo(1), ...abstain(2) }))).status).toBe(
    303,
  );
});

it("emails the result to deputies too, once each", async () => {
  deps.setNow("2022-10-30T10:00:00.000Z");
  await deps.steps.tally({ sessionId, round: 2 });
  for (let times = 1; times <= 2; times += 1) await deps.steps.announce({ sessionId });
  const resultMails = deps.mails.filter(({ kind }) => kind === "result-told");
  const addresses = resultMails.map(({ to }) => to.email);
  expect(new Set(addresses).size).toBe(addresses.length);
  expect(addresses).toContain("thay@an-kon-tum.example");
  expect(addresses).toContain("an@kon-tum.example");
});
