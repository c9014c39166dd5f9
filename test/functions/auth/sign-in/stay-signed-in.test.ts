// @module-tag premerge

import { describe, expect, it } from "vitest";
import { operation, random, webSessions } from "#functions/adapters/providers.ts";
import { handler as enterCode } from "#functions/auth/sign-in/enter-code.handler.ts";
import { handler as requestCode } from "#functions/auth/sign-in/request-sign-in-code.handler.ts";
import { handler as signOut } from "#functions/auth/sign-in/sign-out.handler.ts";
import { handler as openTask } from "#functions/home/open-task.handler.ts";
import { handler as showHome } from "#functions/home/show-home.handler.ts";
import { createCsrfToken, loadSignIn } from "#functions/serving/http/authentication.ts";
import { handler as listSessions } from "#functions/votes/session/view/list-sessions.handler.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import {
  browserId,
  hoa,
  officerTerm,
  passHours,
  register,
  send,
  useSignedInSite,
} from "#test/functions/serving/signed-in-site.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";

const meter = inProcessReadMeter();
useSignedInSite(meter.through);

const now = () => new Date().toISOString();
const reviewerTerm = { ...officerTerm, role: "reviewer", organisationId: "lm-kon-tum" };
const startLong = (person = hoa) => webSessions.get().start(person, [], { isLong: true });
const isStillSignedIn = async (cookie: string) => (await loadSignIn(cookie)).old !== undefined;
const stayBox = (html = "") => /<input[^>]*name="stay"[^>]*>/u.exec(html)?.[0];

/** Enters a valid code, or a link's secret, and returns the session cookie with its lifetime in hours. */
async function signIn(fields: Record<string, string>, { linkSecret = "", session = "" } = {}) {
  const grant = { email: hoa.email, returnTo: "/sessions", expires: addSeconds(now(), 600) };
  await webSessions.get().savePendingSignIn(linkSecret || `${browserId}12345678`, grant);
  const reply = await send(enterCode, "/sign-in/code", session, { code: linkSecret || "1234-5678", ...fields });
  const [, cookie = "", seconds] = /session=([^;]+);.*Max-Age=(\d+)/u.exec(reply.cookies?.join("\n") ?? "") ?? [];
  return { cookie, hours: Number(seconds) / 3600, reply };
}

describe("the box to stay signed in", () => {
  it("is unticked at first", async () => {
    const box = stayBox((await send(enterCode, "/sign-in/code", "")).body);
    expect(box).toContain('type="checkbox"');
    expect(box).not.toContain("checked");
  });

  it("stays ticked after a wrong code", async () => {
    const reply = await send(enterCode, "/sign-in/code", "", { code: "0000-0000", stay: "yes" });
    expect(stayBox(reply.body)).toContain("checked");
  });

  it("is in the form that asks for a new code", async () => {
    const { body } = await send(enterCode, "/sign-in/code", "", { code: "0000-0000", email: hoa.email });
    const [, formId] = /<button[^>]* form="([^"]+)" formaction="\/sign-in">Send a new code/u.exec(body ?? "") ?? [];
    expect(stayBox(new RegExp(`<form[^>]* id="${formId}".*?</form>`, "su").exec(body ?? "")?.[0])).toBeDefined();
  });

  it("keeps an officer signed in for 30 days, which use does not extend", async () => {
    const { cookie, hours } = await signIn({ stay: "yes" });
    expect(hours).toBe(30 * 24);
    passHours(30 * 24 - 1);
    expect((await send(showHome, "/", cookie)).body).toContain(hoa.name);
    passHours(1);
    expect(await loadSignIn(cookie)).toEqual({});
  });

  it.each([{}, { stay: "" }, { stay: "no" }, { stay: "9999" }])("gives twelve hours for %j", async (fields) => {
    const { cookie, hours } = await signIn(fields);
    expect(hours).toBe(12);
    passHours(12);
    expect(await loadSignIn(cookie)).toEqual({});
    expect(await loadSignIn(`${cookie}.long`)).toEqual({});
  });

  it.each([
    ["another role", reviewerTerm],
    ["another role from a later day", { ...reviewerTerm, from: "2023-01-01" }],
    ["another role as a stand-in", { ...reviewerTerm, isStandIn: true, until: "2022-10-10" }],
    ["no role left", { ...officerTerm, until: "2022-10-09" }],
  ])("gives twelve hours to somebody with %s", async (_who, term) => {
    await register([term]);
    expect((await signIn({ stay: "yes" })).hours).toBe(12);
  });

  it("serves an officer whose other role has ended", async () => {
    await register([{ ...reviewerTerm, until: "2022-10-09" }]);
    const { cookie } = await signIn({ stay: "yes" });
    passHours(120);
    expect(await isStillSignedIn(cookie)).toBe(true);
  });

  it("is ignored with a link that works in any browser", async () => {
    expect((await signIn({ stay: "yes" }, { linkSecret: random.get().token() })).hours).toBe(12);
  });
});

describe("an old sign-in", () => {
  it.each([
    ["another role", { ...reviewerTerm, from: "2022-10-12" }],
    ["another role that was backdated", reviewerTerm],
    ["another role from a later day", { ...reviewerTerm, from: "2023-01-01" }],
    ["another role that has ended again", { ...reviewerTerm, from: "2022-10-11", until: "2022-10-12" }],
    ["a new term at another unit", { ...officerTerm, organisationId: "htx-b", from: "2022-10-11" }],
    ["the end of her last role", { ...officerTerm, until: "2022-10-14" }],
  ])("is stopped by %s", async (_cause, term) => {
    const cookie = await startLong();
    passHours(120);
    expect(await isStillSignedIn(cookie)).toBe(true);
    await register([term]);
    expect(await loadSignIn(cookie)).toEqual({});
  });

  it("does not return when she is appointed again", async () => {
    const cookie = await startLong();
    passHours(120);
    await register([
      { ...officerTerm, until: "2022-10-11" },
      { ...officerTerm, from: "2022-10-14" },
    ]);
    expect(await loadSignIn(cookie)).toEqual({});
  });

  it("keeps only the remaining unit when one of two roles ends", async () => {
    await register([{ ...officerTerm, organisationId: "htx-b", until: "2022-10-11" }]);
    const cookie = await startLong();
    passHours(120);
    expect((await loadSignIn(cookie)).old?.seats).toMatchObject([officerTerm]);
  });

  it("is stopped by a change of address, also when that is changed back", async () => {
    const cookie = await startLong();
    passHours(120);
    await register([], { ...hoa, email: "hoa@khac.example" });
    expect(await loadSignIn(cookie)).toEqual({});
    await register([]);
    expect(await loadSignIn(cookie)).toEqual({});
  });

  it("works neither in a restored copy nor after that goes live, unlike a later one", async () => {
    const cookie = await startLong();
    passHours(120);
    await operation.get().update((status) => ({ ...status, isHeld: true }));
    expect(await loadSignIn(cookie)).toEqual({});

    await operation.get().update((status) => ({ ...status, isHeld: false, liveSince: now() }));
    const later = await startLong();
    passHours(120);
    expect([await isStillSignedIn(cookie), await isStillSignedIn(later)]).toEqual([false, true]);
  });

  it("takes no more requests to the table than a recent one", async () => {
    const old = await startLong();
    passHours(120);
    const recent = await webSessions.get().start(hoa);
    const countRequests = async (cookie: string) => (await meter.measure(() => send(showHome, "/", cookie))).requests;
    // The first request also loads the calendar.
    await countRequests(recent);
    expect(await countRequests(old)).toBe(await countRequests(recent));
  });

  it("is asked for a code on another page, with the box ticked, and then returns there", async () => {
    const old = await startLong();
    expect((await send(listSessions, "/sessions", old)).statusCode).toBe(200);
    passHours(12);
    expect((await send(listSessions, "/sessions", old)).headers?.["location"]).toBe("/sign-in?to=%2Fsessions");
    expect((await send(requestCode, "/sign-in", old)).body).toContain("only for work on your unit’s dossiers");
    expect(stayBox((await send(enterCode, "/sign-in/code", old)).body)).toContain("checked");

    const { cookie, reply } = await signIn({ stay: "yes" }, { session: old });
    expect(reply.headers?.["location"]).toBe("/sessions");
    expect((await send(listSessions, "/sessions", cookie)).statusCode).toBe(200);
    expect(await loadSignIn(old)).toEqual({});
  });

  it("gets no link from a task's button, whose form is kept for after the code", async () => {
    const old = await startLong();
    passHours(12);
    const { statusCode, body } = await send(openTask, "/open", old, { nonce: createCsrfToken(old), task: "ballot" });
    expect(statusCode).toBe(401);
    expect(body).toContain("This needs a new sign-in");
    expect(body).toContain('name="kept:task"');
  });
});

describe("signing out", () => {
  const postSignOut = (cookie: string) => send(signOut, "/sign-out", cookie, { nonce: createCsrfToken(cookie) });
  const isStored = async (cookie: string) => (await webSessions.get().find(cookie)) !== undefined;

  it("ends her 30-day sign-ins on other devices, and no other sign-in", async () => {
    const lostPhone = await startLong();
    passHours(120);
    const recentPhone = await startLong();
    const [office, here] = [await webSessions.get().start(hoa), await webSessions.get().start(hoa)];
    const ofSameMailbox = await startLong({ ...hoa, id: "successor" });

    expect((await postSignOut(here)).statusCode).toBe(303);
    const stored = await Promise.all([here, lostPhone, recentPhone, office, ofSameMailbox].map(isStored));
    expect(stored).toEqual([false, false, false, true, true]);
  });

  it("works from an old sign-in", async () => {
    const [here, other] = [await startLong(), await startLong()];
    passHours(120);
    await postSignOut(here);
    expect([await isStored(here), await isStored(other)]).toEqual([false, false]);
  });
});
