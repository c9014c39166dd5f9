// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { managePasskeys } from "#functions/registry/people/passkeys/manage-passkeys.handler.ts";
import { ownPasskeysMessages } from "#functions/registry/people/passkeys/passkeys.messages.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { cutOff, listQueuedRecipients } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { vacateSeats, withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { seatChangeDriver } from "../../seat-change-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;

const chairman = signedInAs("chu-tich");
const post = (fields: Record<string, string>, session = "cookie", using = deps) =>
  managePasskeys(
    using,
    aSignedInRequest(chairman, {
      method: "POST",
      cookies: { session },
      form: new URLSearchParams(fields),
    }),
  );
/** Returns the WebAuthn challenge of the currently rendered page. */
const loadChallenge = async () => {
  const page = await managePasskeys(deps, aSignedInRequest(chairman, { cookies: { session: "cookie" } }));
  const made = parse(String(page.body)).querySelector("input[name=made]");
  return made?.getAttribute("data-challenge") ?? "";
};
const passkeyNames = async () => (await deps.passkeys.listByPerson("chu-tich")).map(({ name }) => name);
const addPasskey = async (name: string, existing?: ReturnType<typeof anAuthenticator>) => {
  const phone = anAuthenticator();
  const challenge = await loadChallenge();
  const proof = existing ? { proof: existing.authenticate(challenge) } : {};
  await post({ act: "add", name, made: phone.register(challenge), ...proof });
  return phone;
};

beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

describe("managing one's own passkeys", () => {
  it("accepts a first passkey only for this challenge and origin, and confirms by email", async () => {
    const asked = await loadChallenge();
    const phone = anAuthenticator();
    for (const made of [
      "",
      "{}",
      phone.register("another challenge"),
      phone.register(asked, "https://suy-ton.example"),
      phone.authenticate(asked),
      anAuthenticator("https://elsewhere.example").register(asked),
    ]) {
      expect((await post({ act: "add", name: "Điện thoại", made })).status).toBe(409);
    }
    expect((await post({ act: "add", name: " ", made: phone.register(asked) })).status).toBe(422);
    const made = phone.register(asked);
    expect((await post({ act: "add", name: "Điện thoại", made })).status).toBe(303);
    expect(await passkeyNames()).toEqual(["Điện thoại"]);
    // A replay fails because the challenge changes with the list of passkeys.
    expect((await post({ act: "add", name: "Lần hai", made })).status).toBe(409);
    // An attacker with mailbox access could have added it, so the administrators are notified too.
    expect(deps.mails.map(({ to, kind }) => [to.personId, kind])).toEqual([
      ["chu-tich", "passkeys-changed"],
      ["admin", "passkeys-changed"],
    ]);
    expect(deps.mails[0]?.text).toContain("https://suyton.example/passkeys");
  });

  it("notifies the chairman and the council’s chair when the only administrator adds a first passkey", async () => {
    const admin = { cookies: { session: "cookie" } };
    const page = parse(String((await managePasskeys(deps, aSignedInRequest(signedInAs("admin"), admin))).body));
    const asked = page.querySelector("input[name=made]")?.getAttribute("data-challenge") ?? "";
    const form = { act: "add", name: "Điện thoại", made: anAuthenticator().register(asked) };
    const reply = await managePasskeys(
      deps,
      aSignedInRequest(signedInAs("admin"), {
        ...admin,
        method: "POST",
        form: new URLSearchParams(form),
      }),
    );
    expect(reply.status).toBe(303);
    expect(deps.mails.map(({ to }) => to.personId)).toEqual(["admin", "chu-tich", "council-1"]);
  });

  it("lists each passkey in a row of its own, with the button that removes it", async () => {
    await addPasskey("Máy tính", await addPasskey("Điện thoại"));
    const page = await managePasskeys(deps, aSignedInRequest(chairman, { cookies: { session: "cookie" } }));

    const rows = parse(String(page.body)).querySelectorAll("main .tasks > li");

    const namesAndButtons = rows.map((row) => [row.querySelector("strong")?.text, row.querySelector("button")?.text]);
    expect(Object.fromEntries(namesAndButtons)).toEqual({
      "Điện thoại": "Gỡ khóa này – Điện thoại",
      "Máy tính": "Gỡ khóa này – Máy tính",
    });
  });

  it("requires the first passkey to add a second, so mailbox access is not enough", async () => {
    const first = await addPasskey("Điện thoại");
    await addPasskey("Của kẻ trộm");
    await addPasskey("Của kẻ trộm", anAuthenticator());
    expect(await passkeyNames()).toEqual(["Điện thoại"]);
    await addPasskey("Máy tính", first);
    expect(await passkeyNames()).toHaveLength(2);
  });

  it("requires another passkey to remove one", async () => {
    const first = await addPasskey("Điện thoại");
    const removal = { act: "remove", id: first.id };
    expect((await post({ ...removal, proof: first.authenticate(await loadChallenge()) })).status).toBe(409);
    const second = await addPasskey("Máy tính", first);
    expect((await post({ ...removal, proof: first.authenticate(await loadChallenge()) })).status).toBe(409);
    expect((await post(removal)).status).toBe(409);
    expect(await passkeyNames()).toHaveLength(2);
    expect((await post({ ...removal, proof: second.authenticate(await loadChallenge()) })).status).toBe(303);
    expect(await passkeyNames()).toEqual(["Máy tính"]);
  });

  it("removes all lost passkeys with a second person's approval", async () => {
    await addPasskey("Điện thoại");
    const { answer, approversAsked, openProposal } = seatChangeDriver(deps);
    expect((await post({ act: "ask", reason: "Mất điện thoại." })).status).toBe(303);
    expect(approversAsked()).toEqual(["admin"]);
    expect(await passkeyNames()).toHaveLength(1);
    expect(String((await openProposal("admin")).body)).toContain("Gỡ khóa truy cập bị mất");
    deps.setNow("2022-10-11T03:00:00.000Z");
    await answer("admin", "agreed");
    expect(await passkeyNames()).toEqual([]);
    expect((await deps.seatChanges.listEvents()).at(-1)?.kind).toBe("passkeys-removed");
    const log = String((await showSeatLog(deps, aSignedInRequest(signedInAs("admin")))).body);
    expect(log).toContain("Xin gỡ khóa truy cập bị mất");
    expect(log).not.toMatch(/Đề nghị thay người|→/u);
    // Replaying the approval later does not remove the new passkey.
    deps.setNow("2022-10-12T03:00:00.000Z");
    await addPasskey("Điện thoại mới");
    await answer("admin", "agreed");
    expect(await passkeyNames()).toEqual(["Điện thoại mới"]);
  });

  it("keeps the passkeys when the approver refuses, and the email refers to passkeys, not the role", async () => {
    await addPasskey("Điện thoại");
    await post({ act: "ask", reason: "Mất điện thoại." });
    await seatChangeDriver(deps).answer("admin", "refused");
    expect(await passkeyNames()).toHaveLength(1);
    const refusalMail = deps.mails.findLast(({ kind }) => kind === "seat-refused")!;
    expect(refusalMail.to.personId).toBe("chu-tich");
    expect(refusalMail.subject).toContain("gỡ khóa truy cập");
    expect(refusalMail.text).not.toContain("thay người");
  });
});

describe("an approval by a person who has a passkey", () => {
  it("requires a passkey assertion for the proposal that was shown", async () => {
    const phone = await addPasskey("Điện thoại");
    const seats = seatChangeDriver(deps);
    const next = { from: "chu-tich", name: "Ai", email: "ai@elsewhere.example", signsAs: "own" };
    await seats.propose(signedInAs("admin"), "chairman", next);
    const page = parse(String((await seats.openProposal("chu-tich")).body));
    const asked = page.querySelector("input[name=proof]")?.getAttribute("data-challenge") ?? "";
    expect((await seats.answer("chu-tich", "agreed")).status).toBe(409);
    const other = { proof: phone.authenticate("another proposal") };
    expect((await seats.answer("chu-tich", "agreed", other)).status).toBe(409);
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    await seats.answer("chu-tich", "agreed", { proof: phone.authenticate(asked) });
    expect(await seats.holders("chairman")).not.toEqual(["chu-tich"]);
  });
});

describe("a request to remove lost passkeys", () => {
  const fields = { act: "ask", reason: "Mất điện thoại." };
  beforeEach(async () => {
    await addPasskey("Điện thoại");
  });

  it("needs a reason", async () => {
    const { status, body } = await withoutWrites(deps, () => post({ ...fields, reason: "" }));
    expect([status, body]).toEqual([422, expect.stringContaining('href="#reason"')]);
  });

  it("is refused if nobody else could approve it", async () => {
    await vacateSeats(deps, "administrator", "council-chair", "desk");
    const { status, alerts } = parsePage(await withoutWrites(deps, () => post(fields)));
    expect([status, alerts[0]]).toEqual([409, ownPasskeysMessages.vi.nobody]);
  });

  it("is refused to a person who no longer holds a seat", async () => {
    const request = aSignedInRequest({ ...chairman, seats: [] }, { method: "POST", form: new URLSearchParams(fields) });
    const { status, alerts } = parsePage(await withoutWrites(deps, () => managePasskeys(deps, request)));
    expect([status, alerts[0]]).toEqual([409, ownPasskeysMessages.vi.nobody]);
  });
});

describe("a request that dies after its save", () => {
  it("has queued the warnings about a first passkey", async () => {
    const fields = { act: "add", name: "Điện thoại", made: anAuthenticator().register(await loadChallenge()) };
    await cutOff(deps, "passkeys.register", (dying) => post(fields, "cookie", dying));
    expect(await listQueuedRecipients("passkeys-changed")).toEqual(["admin", "chu-tich"]);
  });

  it("has removed the lost passkeys and queued their owner's notice", async () => {
    await addPasskey("Điện thoại");
    await post({ act: "ask", reason: "Mất điện thoại." });
    deps.setNow("2022-10-11T03:00:00.000Z");
    await cutOff(deps, "seatChanges.save", (dying) => seatChangeDriver(dying).answer("admin", "agreed"));
    expect(await passkeyNames()).toEqual([]);
    expect(await listQueuedRecipients("passkeys-changed"), "after two about the addition").toEqual([
      "admin",
      "chu-tich",
      "chu-tich",
    ]);
  });

  it("has queued the proposer's notice of a refusal", async () => {
    await addPasskey("Điện thoại");
    await post({ act: "ask", reason: "Mất điện thoại." });
    await cutOff(deps, "seatChanges.save", (dying) => seatChangeDriver(dying).answer("admin", "refused"));
    expect(await listQueuedRecipients("seat-refused")).toEqual(["chu-tich"]);
  });
});

describe("a second click that overtakes the first", () => {
  async function postTwice(method: "register" | "remove", fillForm: () => Record<string, string>) {
    const spy = vi.spyOn(deps.passkeys, method).mockImplementation((async (...args: never[]) => {
      spy.mockRestore();
      await post(fillForm());
      return Reflect.apply(deps.passkeys[method], undefined, args) as unknown;
    }) as never);
    return (await post(fillForm())).status;
  }

  it("announces a new passkey once", async () => {
    const made = anAuthenticator().register(await loadChallenge());
    expect(await postTwice("register", () => ({ act: "add", name: "Điện thoại", made }))).toBe(303);
    expect(deps.mails.map(({ to }) => to.personId)).toEqual(["chu-tich", "admin"]);
  });

  it("announces a removal once", async () => {
    const laptop = await addPasskey("Máy tính", await addPasskey("Điện thoại"));
    const { id } = (await deps.passkeys.listByPerson("chu-tich")).find(({ name }) => name === "Điện thoại")!;
    deps.mails.length = 0;
    const challenge = await loadChallenge();
    expect(await postTwice("remove", () => ({ act: "remove", id, proof: laptop.authenticate(challenge) }))).toBe(303);
    expect([await passkeyNames(), deps.mails.length]).toEqual([["Máy tính"], 1]);
  });
});
