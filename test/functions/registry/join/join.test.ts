import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import type { Reply } from "../../../../functions/platform/reply.ts";
import { beginNomination } from "../../../../functions/nominations/start/begin-nomination.ts";
import { hindrances } from "../../../../functions/nominations/submit-dossier.ts";
import { answerAsKeeper } from "../../../../functions/registry/admit/answer-as-keeper.ts";
import { answerByLink } from "../../../../functions/registry/admit/answer-by-link.ts";
import { askToJoin } from "../../../../functions/registry/join/ask-to-join.ts";
import { proveAddress } from "../../../../functions/registry/join/prove-address.ts";
import { listOrganisations } from "../../../../functions/registry/organisations/list-organisations.ts";
import { askForCode } from "../../../../functions/auth/sign-in/ask-for-code.ts";
import { enterCode } from "../../../../functions/auth/sign-in/enter-code.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { aVisit, visitBy, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented, signedIn } from "../../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

const namYang = {
  unit: "Hợp tác xã Nam Yang",
  registrationNumber: "5900 123 456",
  province: "Kon Tum",
  place: "xã Nam Yang",
  name: "Ksor Mai",
  position: "Giám đốc",
  phone: "0912 345 678",
  email: "Mai@NamYang.example",
};
type Form = Partial<typeof namYang>;
const mai = "mai@namyang.example";

/** Somebody's phone, which keeps its cookies. */
const aPhone = () => {
  const cookies: Record<string, string> = {};
  const keep = (reply: Reply) => {
    for (const { name, value } of reply.cookies ?? []) cookies[name] = value;
    return reply;
  };
  const post = (fields: Record<string, string>) => ({
    method: "POST" as const,
    cookies: { ...cookies },
    form: new URLSearchParams(fields),
  });
  return {
    ask: async (form: Form = {}) =>
      keep(await askToJoin(world)(aVisit(post({ ...namYang, ...form })))),
    enter: async (code: string) => keep(await proveAddress(world)(aVisit(post({ code })))),
    signIn: async (email: string) => keep(await askForCode(world)(aVisit(post({ email })))),
    enterToSignIn: async (code: string) => keep(await enterCode(world)(aVisit(post({ code })))),
    who: async () => (await world.webSessions.find(cookies["session"] ?? ""))?.personId,
  };
};
const lastCode = () =>
  world.mails.flatMap(({ text }) => /\d{4}-\d{4}/.exec(text)?.[0] ?? []).at(-1) ?? "";

/** Asks for a cooperative and proves the address; answers with what became of it. */
const join = async (form: Form = {}) => {
  const phone = aPhone();
  await phone.ask(form);
  const reply = await phone.enter(lastCode());
  const person = (await phone.who()) ?? "";
  return { reply, person, unit: await unitOf(person) };
};
const unitOf = async (personId: string) => {
  const [seat] = await world.registry.seatsOf(personId, world.clock.now().slice(0, 10));
  return (await world.registry.organisation(seat?.organisationId ?? ""))!;
};

/** What the page sends that somebody sees; posted again, it is the same form. */
const answering = (fields: Record<string, string>, body: Reply["body"]) => {
  const value = (name: string) =>
    new RegExp(`name="${name}"[^>]*? value="([^"]*)"`).exec(String(body))?.[1] ?? "";
  const shown = Object.fromEntries(
    ["seen", "name", "registrationNumber", "place"].map((name) => [name, value(name)]),
  );
  return { ...shown, ...fields };
};
const unitVisit = visitByLink("unit");
const byLink = async (token: string, fields: Record<string, string>) => {
  const { body } = await answerByLink(world)(unitVisit(token));
  return answerByLink(world)(unitVisit(token, answering(fields, body)));
};
const keeperOf = async (unit: string, who: string, fields?: Record<string, string>) => {
  const visit = (form?: Record<string, string>) =>
    answerAsKeeper(world)(
      visitBy(signedIn(who), {
        method: form ? "POST" : "GET",
        params: { organisation: unit },
        form: new URLSearchParams(form),
      }),
    );
  const shown = await visit();
  return fields ? visit(answering(fields, shown.body)) : shown;
};
const asked = () =>
  world.mails.filter(({ kind }) => kind === "unit-asked").map(({ to }) => to.personId);
const tokens = (personId: string) => world.mailedTokens("unit", personId);

/** Begins a draft for a unit as its officer, and says what keeps it from being submitted. */
const draft = async (unitId: string, person: string) => {
  const owner = (await world.registry.organisation(unitId))!;
  const begun = await beginNomination(world)({
    id: anId("n", 7),
    award: "MERIT_CHAIR",
    owner,
    season: (await world.registry.season("dot-xuat"))!,
    nominee: { kind: "collective", name: owner.name },
    seat: { role: "officer", organisationId: unitId, personId: person, from: "2022-10-10" },
  });
  expect(begun.outcome).toBe("begun");
};
const obstacles = async () =>
  (await hindrances(world, await world.nomination(7))).obstacles.map(({ kind }) => kind);

describe("a cooperative that is not listed", () => {
  it("asks by a proven address, drafts at once, and submits once it is confirmed by link", async () => {
    const { reply, person, unit } = await join();
    expect([reply.status, reply.headers?.["location"]]).toEqual([303, "/nominations"]);
    expect((await world.registry.person(person))?.email).toBe(mai);
    expect(asked()).toEqual(["lan"]);
    expect(
      (await world.registry.organisationsOf("Kon Tum", "2022-10-10")).map(({ id }) => id),
    ).not.toContain(unit.id);
    await draft(unit.id, person);
    expect(await obstacles()).toEqual(["unit-unconfirmed"]);

    const [token = ""] = tokens("lan");
    for (let looks = 0; looks < 3; looks += 1) {
      expect((await answerByLink(world)(unitVisit(token))).status).toBe(200);
    }
    expect((await unitOf(person)).joining?.answer).toBeUndefined();
    const confirm = { answer: "confirmed", name: "Hợp tác xã Nông nghiệp Nam Yang" };
    expect((await byLink(token, confirm)).status).toBe(303);
    expect((await byLink(token, { answer: "refused", reason: "Không đúng" })).status).toBe(303);

    expect(await obstacles()).toEqual([]);
    expect((await world.nomination(7)).nominee.name).toBe("Hợp tác xã Nông nghiệp Nam Yang");
    expect(
      (await world.registry.holdersOf({ role: "officer", organisationId: unit.id }, "2022-10-10"))
        .length,
    ).toBe(1);
    expect((await world.seatChanges.log()).at(-1)).toMatchObject({
      kind: "added",
      actor: { personId: "lan" },
      facts: { to: person },
    });
    const told = world.mails.filter(({ kind }) => kind === "unit-answered");
    expect(told.map(({ to }) => to.email)).toEqual([mai]);
  });

  it("is refused with a reason, is corrected and asks again for the same drafts", async () => {
    const { person, unit } = await join();
    await draft(unit.id, person);
    const reason = "Hợp tác xã này thuộc tỉnh Gia Lai.";
    expect((await byLink(tokens("lan")[0]!, { answer: "refused" })).status).toBe(422);
    expect((await byLink(tokens("lan")[0]!, { answer: "refused", reason })).status).toBe(303);
    expect(world.mails.at(-1)?.text).toContain(reason);
    const again = await join({ province: "Gia Lai" });
    expect([again.person, again.unit.id]).toEqual([person, unit.id]);
    expect(asked()).toEqual(["lan", "binh"]);
    expect((await answerByLink(world)(unitVisit(tokens("lan")[0]!))).status).toBe(410);
    expect(await obstacles()).toEqual(["unit-unconfirmed"]);
    await byLink(tokens("binh")[0]!, { answer: "confirmed" });
    expect(await obstacles()).toEqual([]);
    expect(await world.nomination(7)).toMatchObject({
      province: "Gia Lai",
      allianceId: "lm-gia-lai",
    });
  });

  it("that is on record already is not made twice: its sender becomes an officer there", async () => {
    const { person, unit } = await join({ unit: "hop tac xa PO KO", registrationNumber: "" });
    await draft(unit.id, person);
    const page = await answerByLink(world)(unitVisit(tokens("lan")[0]!));
    expect(String(page.body)).toContain("Y Hoa");
    await byLink(tokens("lan")[0]!, { answer: "confirmed" });
    const now = await world.nomination(7);
    expect([now.ownerId, now.nominee]).toEqual([
      "htx-po-ko",
      expect.objectContaining({ name: "HTX Pô Kô", organisationId: "htx-po-ko" }),
    ]);
    expect(await unitOf(person)).toMatchObject({ id: "htx-po-ko", name: "HTX Pô Kô" });
    expect(world.mails.map(({ to, kind }) => [to.personId, kind])).toContainEqual([
      "hoa",
      "seat-changed",
    ]);
    // Whoever is an officer there just comes in.
    await join({ unit: "HTX Pô Kô", registrationNumber: "" });
    expect(asked()).toEqual(["lan"]);
  });

  it("that has the name of another is made when its reviewer gives it a name of its own", async () => {
    const { person, unit } = await join({ unit: "HTX Pô Kô", registrationNumber: "" });
    const confirm = { answer: "confirmed", name: "HTX Pô Kô 2" };
    expect((await byLink(tokens("lan")[0]!, confirm)).status).toBe(303);
    expect(await unitOf(person)).toMatchObject({ id: unit.id, name: "HTX Pô Kô 2" });
  });

  it("waits on the list of who keeps the province, and the desk is asked when it is overdue", async () => {
    const { unit } = await join();
    const list = async (who: string) =>
      String((await listOrganisations(world)(visitBy(signedIn(who)))).body).includes(
        `/registry/requests/${unit.id}`,
      );
    expect([await list("lan"), await list("binh"), await list("desk")]).toEqual([
      true,
      false,
      true,
    ]);
    await expect(keeperOf(unit.id, "binh")).rejects.toMatchObject({ name: "NotFound" });
    for (const now of ["2022-10-12T03:00", "2022-10-12T05:00", "2022-10-14T03:00"]) {
      world.setNow(`${now}:00.000Z`);
      expect(await sweepDeadlines(world)()).toMatchObject({ failed: 0 });
    }
    expect(asked()).toEqual(["lan", "lan", "lan", "desk"]);
    expect((await keeperOf(unit.id, "desk", { answer: "confirmed" })).status).toBe(303);
    expect(await list("lan")).toBe(false);
  });

  it("is answered once of two answers at the same moment", async () => {
    const { person, unit } = await join();
    await Promise.all([
      byLink(tokens("lan")[0]!, { answer: "confirmed" }),
      keeperOf(unit.id, "desk", { answer: "refused", reason: "Không có thật" }),
    ]);
    const { answer } = (await unitOf(person)).joining!;
    const told = world.mails.filter(({ kind }) => kind === "unit-answered");
    expect(told).toHaveLength(1);
    expect(told[0]?.subject).toMatch(answer?.given === "confirmed" ? /^Đã xác/ : /^Chưa/);
  });
});

describe("nobody", () => {
  it("confirms an own request, by whatever account", async () => {
    const { unit } = await join({ email: "lan@KonTum.example" });
    expect(asked()).toEqual(["desk"]);
    await keeperOf(unit.id, "lan", { answer: "confirmed" });
    expect((await world.registry.organisation(unit.id))?.joining?.answer).toBeUndefined();
    expect((await join({ name: "Y Lan" })).unit.joining?.answer).toBeUndefined();
    expect(asked()).toEqual(["desk", "desk"]);
  });

  it("is answered otherwise because of an address or a cooperative that is known", async () => {
    const answers = await Promise.all(
      [{}, { email: "hoa@poko.example" }, { unit: "HTX Pô Kô" }].map(async (form) => {
        const { status, body } = await aPhone().ask(form);
        const { email, unit } = { ...namYang, ...form };
        return [status, String(body).replaceAll(email, "…").replaceAll(unit, "…")];
      }),
    );
    expect(new Set(answers.map(String)).size).toBe(1);
    // The mail says nothing that a stranger typed.
    for (const { text } of world.mails) expect(text).not.toMatch(/Nam Yang|Pô Kô|Ksor/);
  });

  it("sends a request without the code, twice, from elsewhere, or by a code to sign in", async () => {
    const phone = aPhone();
    await phone.ask();
    const code = lastCode();
    expect((await aPhone().enter(code)).status).toBe(422);
    expect((await phone.enter("0000-0000")).status).toBe(422);
    expect((await phone.enterToSignIn(code)).status).toBe(422);
    expect((await phone.enter(code)).status).toBe(303);
    expect((await phone.enter(code)).status).toBe(422);
    await phone.signIn("hoa@poko.example");
    expect((await phone.enter(lastCode())).status).toBe(422);
    await phone.ask();
    world.setNow("2022-10-10T04:01:00.000Z");
    expect((await phone.enter(lastCode())).status).toBe(422);
    expect(asked()).toEqual(["lan"]);
  });

  it("puts addresses into mails, or floods a province", async () => {
    const bad = { unit: "HTX https://evil.example", province: "Atlantis", phone: "gọi tôi" };
    const reply = await aPhone().ask(bad);
    expect(reply.status).toBe(422);
    for (const text of Object.values(bad))
      if (text !== "Atlantis") expect(reply.body).toContain(text);
    for (let at = 0; at < 30; at += 1) {
      expect(await world.webSessions.allows("requests of Kon Tum", 30)).toBe(true);
    }
    const { reply: late, person } = await join();
    expect([late.status, person]).toEqual([429, ""]);
    expect(late.body).toContain("Ksor Mai");
    expect(asked()).toEqual([]);
  });
});

it("asks an administrator where neither reviewer nor desk may answer", async () => {
  const until = "2022-10-01";
  const ended = invented.roles
    .filter(({ role }) => role === "reviewer" || role === "desk")
    .map((role) => ({ ...role, until }));
  await world.registry.load(RegistryFile.parse({ roles: ended }));
  await join();
  expect(asked()).toEqual(["admin"]);
});
