// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { requestSignInCode } from "#functions/auth/sign-in/request-sign-in-code.handler.ts";
import { notRegisteredMail } from "#functions/auth/sign-in/sign-in.mails.ts";
import { publicMailLimits } from "#functions/auth/sign-in/sign-in.rules.ts";
import { sendVerificationCode } from "#functions/auth/verify-email.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const requestCode = (email: string, network: string) =>
  requestSignInCode(deps, aPageRequest({ method: "POST", form: new URLSearchParams({ email }), network }));

it("limits one client's emails to strangers, also in a burst, and no other client's", async () => {
  const lines = captureLog();
  const flood = (from: number, length: number) =>
    Promise.all(Array.from({ length }, (_, n) => requestCode(`s${from + n}@x.example`, "script")));
  await flood(0, 1);
  expect((await flood(1, 25)).map(({ status }) => status)).toEqual(Array(25).fill(200));
  await flood(100, 60);
  expect(deps.mails.length).toBeLessThanOrEqual(publicMailLimits.client);
  expect((await requestCode("last@x.example", "script")).status).toBe(429);
  expect(lines).toContainEqual(expect.objectContaining({ PublicMailLimited: 1 }));
  expect((await requestCode("other@x.example", "home")).status).toBe(200);
});

it("emails only registered people at the system's ceiling, without revealing who is", async () => {
  for (let sent = 0; sent < publicMailLimits.system; sent += 1)
    await deps.webSessions.tryConsumeRateLimit("public mail", publicMailLimits.system);
  const [known, unknown] = ["lan@kontum.example", "nobody@kontum.example"];
  const pages = [];
  for (const email of [known, unknown]) {
    const { status, body } = await requestCode(email, `network of ${email}`);
    expect([status, String(body)]).toEqual([429, expect.stringContaining(`value="${email}"`)]);
    pages.push(String(body).replaceAll(email, "").replaceAll(encodeURIComponent(email), ""));
  }
  expect(pages[0]).toBe(pages[1]);
  expect(deps.mails.map(({ to }) => to.email)).toEqual([known]);
  for (const purpose of ["join", "object"] as const) {
    const grant = { email: unknown, returnTo: "/" };
    const result = await sendVerificationCode(deps, purpose, aPageRequest({}), grant, () => {
      throw new Error("No email may be built");
    });
    expect(result).toEqual({ outcome: "crowded", status: 429 });
  }
});

const wait = (seconds: number) => {
  deps.setNow(addSeconds(deps.clock.now(), seconds));
};
/** SES may report a bounce more than once. */
const bounceAll = () => Promise.all([...deps.mails, ...deps.mails].map(({ id }) => recordBounce(deps, { mailId: id })));
const requestJoinCode = (email: string, network: string) =>
  sendVerificationCode(deps, "join", { ...aPageRequest({}), network }, { email, returnTo: "/" }, (id) =>
    notRegisteredMail(`join-${id}`, email, deps.publicUrl),
  );

it("stops a network for a day once its emails bounce, but no other network and no registered person", async () => {
  const lines = captureLog();
  for (let hour = 0; hour < 3; hour += 1) {
    for (let n = 0; n < 15; n += 1) await requestCode(`dead-${hour}-${n}@x.example`, "stranger");
    await bounceAll();
    wait(3_601);
  }
  expect(deps.mails).toHaveLength(15);
  expect(lines).toContainEqual(expect.objectContaining({ metric: "PublicMailLimited", limit: "bounces" }));
  expect(await requestJoinCode("dead@x.example", "stranger")).toMatchObject({ outcome: "crowded" });
  await requestCode("lan@kontum.example", "stranger");
  expect(deps.mails.at(-1)?.to.email).toBe("lan@kontum.example");
  for (let n = 0; n < 20; n += 1)
    expect(await requestJoinCode(`new-${n}@x.example`, "commune")).toMatchObject({ outcome: "sent" });
  wait(21 * 3_600);
  expect(await requestJoinCode("new@x.example", "stranger")).toMatchObject({ outcome: "sent" });
});

it("suggests another network to a stopped one, because an hour's wait would not help", async () => {
  captureLog();
  for (let n = 0; n < 10; n += 1) await requestCode(`dead-${n}@x.example`, "office");
  await bounceAll();
  expect(JSON.stringify(await requestCode("guest@x.example", "office"))).toContain("mạng khác");
});

it("stops a network at its tenth bounce, and not at its ninth", async () => {
  captureLog();
  const outcomes = [];
  for (let n = 0; n < 11; n += 1) {
    outcomes.push((await requestJoinCode(`dead-${n}@x.example`, "office")).outcome);
    await bounceAll();
  }
  expect(outcomes).toEqual([...Array<string>(10).fill("sent"), "crowded"]);
});
