import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showSeatLog } from "../../../../functions/registry/log/show-seat-log.ts";
import { keepPasskeys } from "../../../../functions/registry/passkeys/keep-passkeys.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anAuthenticator } from "../../../support/an-authenticator.ts";
import { signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";
import { changing } from "../a-registry.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;

const chairman = signedIn("chu-tich");
const post = (fields: Record<string, string>, session = "cookie") =>
  keepPasskeys(world)(
    visitBy(chairman, { method: "POST", cookies: { session }, form: new URLSearchParams(fields) }),
  );
/** What the page asks passkeys to answer now. */
const challenge = async () => {
  const page = await keepPasskeys(world)(visitBy(chairman, { cookies: { session: "cookie" } }));
  const made = parse(String(page.body)).querySelector("input[name=made]");
  return made?.getAttribute("data-challenge") ?? "";
};
const own = async () => (await world.passkeys.of("chu-tich")).map(({ name }) => name);
const added = async (name: string, old?: ReturnType<typeof anAuthenticator>) => {
  const phone = anAuthenticator();
  const asked = await challenge();
  const proof = old ? { proof: old.answers(asked) } : {};
  await post({ act: "add", name, made: phone.makes(asked), ...proof });
  return phone;
};

beforeEach(async () => {
  world = await storedWorld();
});
afterEach(() => world.close());

describe("the own passkeys", () => {
  it("take a first one that was made for this page and site, and say so by mail", async () => {
    const asked = await challenge();
    const phone = anAuthenticator();
    for (const made of [
      "",
      "{}",
      phone.makes("another challenge"),
      phone.makes(asked, "https://suy-ton.example"),
      phone.answers(asked),
      anAuthenticator("https://elsewhere.example").makes(asked),
    ]) {
      expect((await post({ act: "add", name: "Điện thoại", made })).status).toBe(409);
    }
    expect((await post({ act: "add", name: " ", made: phone.makes(asked) })).status).toBe(422);
    const made = phone.makes(asked);
    expect((await post({ act: "add", name: "Điện thoại", made })).status).toBe(303);
    expect(await own()).toEqual(["Điện thoại"]);
    // The same answer again: the list is another one by now.
    expect((await post({ act: "add", name: "Lần hai", made })).status).toBe(409);
    // A thief who reads the mails could have added it: the administrators hear of it too.
    expect(world.mails.map(({ to, kind }) => [to.personId, kind])).toEqual([
      ["chu-tich", "passkeys-changed"],
      ["admin", "passkeys-changed"],
    ]);
    expect(world.mails[0]?.text).toContain("https://suyton.example/passkeys");
  });

  it("are told of to the chairman and the council’s chair when the only administrator adds the first", async () => {
    const admin = { cookies: { session: "cookie" } };
    const page = parse(String((await keepPasskeys(world)(visitBy(signedIn("admin"), admin))).body));
    const asked = page.querySelector("input[name=made]")?.getAttribute("data-challenge") ?? "";
    const form = { act: "add", name: "Điện thoại", made: anAuthenticator().makes(asked) };
    const reply = await keepPasskeys(world)(
      visitBy(signedIn("admin"), {
        ...admin,
        method: "POST",
        form: new URLSearchParams(form),
      }),
    );
    expect(reply.status).toBe(303);
    expect(world.mails.map(({ to }) => to.personId)).toEqual(["admin", "chu-tich", "council-1"]);
  });

  it("take a second one only with the first: a thief with the mailbox has none", async () => {
    const first = await added("Điện thoại");
    await added("Của kẻ trộm");
    await added("Của kẻ trộm", anAuthenticator());
    expect(await own()).toEqual(["Điện thoại"]);
    await added("Máy tính", first);
    expect(await own()).toHaveLength(2);
  });

  it("lose one only with another one", async () => {
    const first = await added("Điện thoại");
    const gone = { act: "remove", id: first.id };
    expect((await post({ ...gone, proof: first.answers(await challenge()) })).status).toBe(409);
    const second = await added("Máy tính", first);
    expect((await post({ ...gone, proof: first.answers(await challenge()) })).status).toBe(409);
    expect((await post(gone)).status).toBe(409);
    expect(await own()).toHaveLength(2);
    expect((await post({ ...gone, proof: second.answers(await challenge()) })).status).toBe(303);
    expect(await own()).toEqual(["Máy tính"]);
  });

  it("are removed, when all are lost, with a second person's word", async () => {
    await added("Điện thoại");
    const { answer, asked, look } = changing(world);
    expect((await post({ act: "ask", reason: "Mất điện thoại." })).status).toBe(303);
    expect(asked()).toEqual(["admin"]);
    expect(await own()).toHaveLength(1);
    expect(String((await look("admin")).body)).toContain("Gỡ khóa truy cập bị mất");
    world.setNow("2022-10-11T03:00:00.000Z");
    await answer("admin", "agreed");
    expect(await own()).toEqual([]);
    expect((await world.seatChanges.log()).at(-1)?.kind).toBe("passkeys-removed");
    const log = String((await showSeatLog(world)(visitBy(signedIn("admin")))).body);
    expect(log).toContain("Xin gỡ khóa truy cập bị mất");
    expect(log).not.toMatch(/Đề nghị thay người|→/u);
    // Sent again later, it leaves the new one alone.
    world.setNow("2022-10-12T03:00:00.000Z");
    await added("Điện thoại mới");
    await answer("admin", "agreed");
    expect(await own()).toEqual(["Điện thoại mới"]);
  });

  it("stay when the second person says no, and the mail speaks of them, not of the role", async () => {
    await added("Điện thoại");
    await post({ act: "ask", reason: "Mất điện thoại." });
    await changing(world).answer("admin", "refused");
    expect(await own()).toHaveLength(1);
    const told = world.mails.findLast(({ kind }) => kind === "seat-refused")!;
    expect(told.to.personId).toBe("chu-tich");
    expect(told.subject).toContain("gỡ khóa truy cập");
    expect(told.text).not.toContain("thay người");
  });
});

describe("the word of somebody who has a passkey", () => {
  it("counts with it only, and for the proposal that was shown", async () => {
    const phone = await added("Điện thoại");
    const seats = changing(world);
    const next = { from: "chu-tich", name: "Ai", email: "ai@elsewhere.example", signsAs: "own" };
    await seats.propose(signedIn("admin"), "chairman", next);
    const page = parse(String((await seats.look("chu-tich")).body));
    const asked = page.querySelector("input[name=proof]")?.getAttribute("data-challenge") ?? "";
    expect((await seats.answer("chu-tich", "agreed")).status).toBe(409);
    const other = { proof: phone.answers("another proposal") };
    expect((await seats.answer("chu-tich", "agreed", other)).status).toBe(409);
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    await seats.answer("chu-tich", "agreed", { proof: phone.answers(asked) });
    expect(await seats.holders("chairman")).not.toEqual(["chu-tich"]);
  });
});
