// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { remindVotersRoute } from "#functions/votes/session/manage/remind-voters.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aSignedInRequest, aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { runWorkSource } from "#test/support/work-sources.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

const sessionId = anId("s", 1);
let deps: Awaited<ReturnType<typeof voteFixture>>;
const invite = (taskToken: string) => deps.steps.invite({ sessionId, round: 1, taskToken });

beforeEach(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.open(1);
  await invite("one");
});
afterEach(() => deps.close());

const remind = (number: number) =>
  remindVotersRoute(
    deps,
    aSignedInRequest(signedInAs("desk"), {
      method: "POST",
      params: { id: sessionId },
      form: new URLSearchParams({ number: String(number) }),
    }),
  );
const sweepAt = async (hoursBeforeClosing: number) => {
  deps.setNow(addSeconds((await deps.loadSession(1)).closesAt, -hoursBeforeClosing * 3_600));
  return runWorkSource(deps, "Remind of votes");
};
const mailsTo = (personId: string, kind: string) =>
  deps.mails.filter((mail) => mail.kind === kind && mail.to.personId === personId);

it("sends three reminders in all, by hand or automatically, and then says so", async () => {
  await remind(1);
  expect(await sweepAt(20)).toBe(5);
  expect((await remind(2)).status).toBe(303);
  const refused = await remind(3);
  expect([refused.status, String(refused.body)]).toEqual([409, expect.stringContaining("Đã nhắc đủ 3 lần")]);
  expect(String(refused.body)).not.toContain('name="number"');
  expect(await sweepAt(2)).toBe(0);
  expect(mailsTo("an-dak-lak", "ballot-reminder")).toHaveLength(3);
});

it("sends no reminder or extension notice to a member whose seat has ended", async () => {
  const [seat] = await deps.registry.listSeatsByPerson("an-dak-nong", "2022-10-10");
  const context = { actor: { kind: "system" }, facts: {} } as const;
  await deps.registry.endSeat({ ...seat!, until: "2022-10-09" }, context);
  await remind(1);
  await sweepAt(20);
  const session = await deps.loadSession(1);
  const [from, to] = [session.closesAt, addSeconds(session.closesAt, 86_400)];
  const extension = { round: 1, from, to, at: deps.clock.now(), by: "desk", reason: "Mưa bão" };
  await deps.sessions.save({ ...session, closesAt: to, extensions: [extension] });
  await invite("two");
  const countMails = (personId: string) => deps.mails.filter(({ to, link }) => to.personId === personId && link).length;
  expect(["an-dak-lak", "an-dak-nong"].map(countMails)).toEqual([4, 1]);
});

it("still resends an undelivered invitation after the last reminder", async () => {
  for (const number of [1, 2, 3]) await remind(number);
  await deps.mailRecords.markBounced(mailsTo("an-dak-lak", "ballot-asked")[0]!.id);
  expect((await remind(4)).headers?.["location"]).toContain("said=invite");
  expect(mailsTo("an-dak-lak", "ballot-asked")).toHaveLength(2);
  expect(mailsTo("an-dak-nong", "ballot-reminder")).toHaveLength(3);
});

it("writes alike to the successors of a seat that has voted and of one that has not", async () => {
  await deps.cast("an-dak-lak", agreeTo(1, 2));
  const session = await deps.loadSession(1);
  const { closesAt: from, opensAt: at } = session;
  const passed = ["dak-lak", "dak-nong"].map((province) => ({
    by: "admin",
    at,
    memberId: `an-${province}`,
    personId: `moi-${province}`,
    name: "Người Mới",
    email: `moi@${province}.example`,
    recusedFrom: [],
  }));
  await deps.importRegistryFile(
    RegistryFile.parse({
      people: passed.map(({ personId, name, email }) => ({ id: personId, name, email })),
      roles: passed.map(({ memberId, personId }) => ({
        ...signedInAs(memberId).seats[0],
        personId,
      })),
    }),
  );
  const to = addSeconds(from, 86_400);
  await deps.ballotBoxes.setClosingTime({
    ...session,
    passed,
    closesAt: to,
    extensions: [{ by: "desk", at, round: 1, from, to }],
  });
  await invite("two");
  await remind(1);
  await sweepAt(20);
  const textsTo = (personId: string) =>
    [...mailsTo(personId, "ballot-extended"), ...mailsTo(personId, "ballot-reminder")].map(({ text }) => text);
  expect(textsTo("moi-dak-lak")).toHaveLength(3);
  expect(textsTo("moi-dak-nong")).toEqual(textsTo("moi-dak-lak"));
  expect([...textsTo("an-dak-lak"), ...textsTo("an-dak-nong")]).toEqual([]);
});

const openLink = async (token: string) => {
  const { status, body } = await deps.ballotRoute(aBallotRequest(token));
  const key = /data-link-key="([^"]+)"/u.exec(String(body))?.[1];
  return { status, key, erasesDraft: String(body).includes("data-obsolete") };
};

it.each(["delivered", "bounced"])(
  "keeps the link and draft of a %s invitation until the ballot is cast",
  async (state) => {
    const first = deps.ballotToken("an-dak-lak");
    const before = await openLink(first);
    if (state === "bounced") await deps.mailRecords.markBounced(mailsTo("an-dak-lak", "ballot-asked")[0]!.id);
    await remind(1);
    const second = deps.ballotToken("an-dak-lak");
    expect(second).not.toBe(first);
    expect(before).toMatchObject({ status: 200, erasesDraft: false });
    expect([await openLink(first), await openLink(second)]).toEqual([before, before]);
    expect((await openLink(deps.ballotToken("an-dak-nong"))).key).not.toBe(before.key);
    await deps.cast("an-dak-lak", agreeTo(1, 2));
    expect(await openLink(first)).toEqual({ ...before, erasesDraft: true });
  },
);

it("erases the draft through a revoked link only after the closing, so that it shows no vote", async () => {
  await deps.cast("an-dak-lak", agreeTo(1, 2));
  await deps.links.revoke(sessionId, "resent");
  const token = deps.ballotToken("an-dak-lak");
  expect(await openLink(token)).toMatchObject({ status: 410, erasesDraft: false });
  deps.setNow((await deps.loadSession(1)).closesAt);
  expect(await openLink(token)).toMatchObject({ status: 410, erasesDraft: true });
});
