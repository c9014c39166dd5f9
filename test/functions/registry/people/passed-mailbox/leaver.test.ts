// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { loadKeyOwner } from "#functions/auth/load-key-owner.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { enterCode } from "#functions/auth/sign-in/enter-code.handler.ts";
import { requestSignInCode } from "#functions/auth/sign-in/request-sign-in-code.handler.ts";
import { signInWithPasskey } from "#functions/auth/sign-in/sign-in-with-passkey.handler.ts";
import { answerDataRequest } from "#functions/personal-data/answer-data-request.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { loadSignIn } from "#functions/serving/http/authentication.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { startRealOutbox } from "#test/support/real-outbox.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { mailbox, mailboxFormDriver, officerSeat, successorName } from "./mailbox-forms.ts";

const { person: hoa, seats } = signedInAs("hoa");
const notice: Mail = {
  id: "notice",
  kind: "reminder",
  subject: "Nhắc việc",
  about: [],
  to: { personId: hoa.id, name: hoa.name, email: hoa.email },
  text: "-",
  html: "-",
};

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(async () => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  await deps.close();
});

/** Hoa gets a role back until midnight, as version 0.17.0 left it, so only the loss of the mailbox can stop her. */
async function passOnLastDay() {
  const forms = mailboxFormDriver(deps);
  deps.setNow(addSeconds(deps.clock.now(), 60));
  await forms.end("lan", "hoa", "10/10/2022");
  expect((await forms.appoint("lan")).status).toBe(303);

  const term = { ...officerSeat, personId: "hoa", from: "2022-10-10", until: "2022-10-10" };
  await deps.importRegistryFile(RegistryFile.parse({ roles: [term] }));
}

const readCookies = ({ cookies = [] }: Reply) => Object.fromEntries(cookies.map(({ name, value }) => [name, value]));
const postFrom = (earlier: Reply, fields: Record<string, string>) =>
  aPageRequest({ method: "POST", cookies: readCookies(earlier), form: new URLSearchParams(fields) });

/** Asks for a code, and returns a function that enters it and says who is then signed in. */
async function requestCode() {
  const asked = await requestSignInCode(deps, postFrom({ status: 200 }, { email: mailbox }));
  const [code] = /\d{4}-\d{4}/u.exec(deps.mails.at(-1)!.text)!;
  return async () => {
    const { session = "" } = readCookies(await enterCode(deps, postFrom(asked, { code })));
    return (await deps.webSessions.find(session))?.personId;
  };
}

/** `loadSignIn` takes its stores and its clock from the providers. */
function connectProviders() {
  vi.stubEnv("TABLE_NAME", localConfig.tables.work);
  vi.stubEnv("ACCESS_KEY_ID", localConfig.keys.access);
  vi.stubEnv("INSTALLATION_ID", "test");
  vi.useFakeTimers({ now: Date.parse(deps.clock.now()), toFake: ["Date"] });
}

describe("somebody who left her mailbox to a successor", () => {
  it("is signed out", async () => {
    connectProviders();
    const cookie = await deps.webSessions.start(hoa);
    expect(await loadSignIn(cookie)).toHaveProperty("recent");
    await passOnLastDay();
    expect(await loadSignIn(cookie)).toEqual({});
  });

  it("loses a 30-day sign-in", async () => {
    const today = deps.clock.now();
    deps.setNow(addSeconds(today, -5 * 86_400));
    const cookie = await deps.webSessions.start(hoa, [], { isLong: true });
    deps.setNow(today);
    connectProviders();
    expect(await loadSignIn(cookie)).toHaveProperty("old");
    await passOnLastDay();
    expect(await loadSignIn(cookie)).toEqual({});
  });

  it("cannot use a code that she asked for earlier, while a new one signs in the successor", async () => {
    const enterEarlierCode = await requestCode();
    await passOnLastDay();
    expect(await enterEarlierCode()).toBeUndefined();

    const enterNewCode = await requestCode();
    expect(await deps.registry.findPerson((await enterNewCode())!)).toMatchObject({ name: successorName });
  });

  it("cannot sign in with her passkey", async () => {
    const phone = anAuthenticator();
    await deps.passkeys.register({ personId: "hoa", name: "Điện thoại" }, phone.register("made"), "made");
    const signIn = async () => {
      const shown = await signInWithPasskey(deps, aPageRequest());
      const challenge = parsePage(shown).hidden("challenge");
      const proof = phone.authenticate(challenge, undefined, "hoa");
      return (await signInWithPasskey(deps, postFrom(shown, { challenge, proof }))).status;
    };
    expect(await signIn()).toBe(303);
    await passOnLastDay();
    expect(await signIn()).toBe(422);
  });

  it("cannot use her API key", async () => {
    const createdAt = deps.clock.now();
    const terms = seats.map(({ role, organisationId, from }) => ({ role, organisationId, from }));
    const key = { id: "a".repeat(64), personId: "hoa", name: "Kế toán", seats: terms, maySubmit: true, createdAt };
    await deps.apiKeys.create({ ...key, expires: addSeconds(createdAt, 86_400) }, hoa, notice);
    expect(await loadKeyOwner(deps, key)).toBeDefined();
    await passOnLastDay();
    expect(await loadKeyOwner(deps, key)).toBeUndefined();
  });

  it("leaves no link in the mailbox that shows anything, not even a replaced one", async () => {
    const expires = addSeconds(deps.clock.now(), 86_400);
    const link = { ...officerSeat, purpose: "review", subjectId: anId("n", 1), personId: "hoa", expires } as const;
    const tokens = [
      await deps.tokenOf({ ...link, email: mailbox, occasion: 1 }),
      await deps.tokenOf({ ...link, email: mailbox, occasion: 2 }),
    ];
    await mailboxFormDriver(deps).handOver();
    for (const token of tokens)
      expect(await resolveLink(deps, token, "review")).toMatchObject({ outcome: "dead", why: "mailbox-passed" });
  });

  it("gets no email, and the mailbox gets only the successor's", async () => {
    const outbox = await startRealOutbox(deps);
    try {
      await mailboxFormDriver({ ...deps, ...outbox.ports }).handOver();
      await outbox.ports.mailer.send(notice);
      expect(outbox.sent.map(({ to }) => to)).toEqual([mailbox]);
      expect(outbox.sent[0]?.body).toContain(successorName);
    } finally {
      await outbox.close();
    }
  });

  it("does not get the address back from an outdated registry file", async () => {
    const forms = mailboxFormDriver(deps);
    await forms.handOver();
    await deps.importRegistryFile({ ...sampleRegistry, people: sampleRegistry.people.toReversed() });
    expect(await forms.listHolders()).toEqual([`${successorName}, ${mailbox}`]);
    expect((await deps.registry.findPerson("hoa"))?.email).not.toBe(mailbox);
  });

  it("is not found by the address", async () => {
    await passOnLastDay();
    const { holders } = await deps.registry.searchHolders(mailbox, "2022-10-10");
    expect(holders.map(({ person }) => person.name)).toEqual([successorName]);
  });

  it.each([
    ["the unit's page", editOrganisation],
    ["the hand-over form", handOverRole],
    ["the log", showSeatLog],
    ["her record", correctPerson],
  ])("is named on %s without her reserved address", async (_page, show) => {
    await passOnLastDay();
    const params = { organisation: officerSeat.organisationId, role: "officer", person: "hoa" };
    const { html, text } = parsePage(await show(deps, aSignedInRequest(signedInAs("admin"), { params })));
    expect(html).toContain("Y Hoa");
    expect(text).not.toContain(".invalid");
  });

  it("has a record that promises no email to the mailbox that she left", async () => {
    await passOnLastDay();
    const request = aSignedInRequest(signedInAs("admin"), { params: { person: "hoa" } });
    expect(parsePage(await correctPerson(deps, request)).text).not.toContain("địa chỉ cũ");
  });
});

describe("the leaver's personal data", () => {
  const ask = (fields: Record<string, string>) =>
    answerDataRequest(
      deps,
      aSignedInRequest(signedInAs("admin"), { method: "POST", form: new URLSearchParams(fields) }),
    );

  it("is exported with the mailbox as a former address only", async () => {
    await mailboxFormDriver(deps).handOver();
    const json = new TextDecoder().decode((await ask({ person: "hoa", step: "json" })).body as Uint8Array);
    expect(json.match(/[\w.]+@[\w.]+/gu)).toEqual([mailbox]);
    expect(JSON.parse(json)).toMatchObject({ formerDetails: [{ name: "Y Hoa", email: mailbox }] });
  });

  it("can be erased, which leaves the successor signed in", async () => {
    await mailboxFormDriver(deps).handOver();
    const successor = (await deps.registry.findPersonByEmail(mailbox))!;
    const cookie = await deps.webSessions.start(successor);

    expect((await ask({ person: "hoa", step: "erase", consent: "yes" })).status).toBe(303);
    expect((await deps.registry.findPerson("hoa"))?.email).toBe("hoa@erased.invalid");
    expect(await deps.registry.findPersonByEmail(mailbox)).toEqual(successor);
    expect(await deps.webSessions.find(cookie)).toMatchObject({ personId: successor.id });
  });
});
