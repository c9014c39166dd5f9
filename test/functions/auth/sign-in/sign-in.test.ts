import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Reply } from "../../../../functions/platform/reply.ts";
import type { Asked } from "../../../../functions/platform/request.ts";
import { askForCode } from "../../../../functions/auth/sign-in/ask-for-code.ts";
import { enterCode } from "../../../../functions/auth/sign-in/enter-code.ts";
import { usePasskey } from "../../../../functions/auth/sign-in/use-passkey.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { aVisit } from "../../../support/a-request.ts";
import { anAuthenticator } from "../../../support/an-authenticator.ts";
import { invented } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeAll(async () => {
  world = await storedWorld();
});
afterAll(() => world.close());
// What was tried is forgotten after an hour.
beforeEach(() => {
  later(61);
  world.mails.length = 0;
});

const lan = "lan@kontum.example";
const routes = {
  "/sign-in": askForCode,
  "/sign-in/code": enterCode,
  "/sign-in/passkey": usePasskey,
};

/** Somebody's browser, which keeps its cookies. */
const aBrowser = (cookies: Record<string, string> = {}) => {
  const go = async (path: keyof typeof routes, more: Partial<Asked>): Promise<Reply> => {
    const reply = await routes[path](world)(aVisit({ path, cookies: { ...cookies }, ...more }));
    for (const { name, value } of reply.cookies ?? []) cookies[name] = value;
    return reply;
  };
  const post = (path: keyof typeof routes, fields: Record<string, string>, network = "home") =>
    go(path, { method: "POST", form: new URLSearchParams(fields), network });
  return {
    cookies,
    post,
    look: (path: keyof typeof routes, query: Record<string, string> = {}) =>
      go(path, { query: new URLSearchParams(query) }),
    ask: (email: string, to = "/desk", network?: string) =>
      post("/sign-in", { email, to }, network),
    enter: (code: string) => post("/sign-in/code", { code }),
    who: async () => (await world.webSessions.find(cookies["session"] ?? ""))?.personId,
  };
};
const codes = () => world.mails.flatMap(({ text }) => /\d{4}-\d{4}/.exec(text)?.[0] ?? []);
const later = (minutes: number) => {
  world.setNow(new Date(Date.parse(world.clock.now()) + minutes * 60_000).toISOString());
};

describe("a mailed code", () => {
  it("lets whoever is registered in, once, to where they were going", async () => {
    const browser = aBrowser();
    expect((await browser.ask(" LAN@KonTum.example ")).status).toBe(200);
    expect(world.mails.map(({ to }) => to.email)).toEqual([lan]);
    const [code = ""] = codes();
    const entered = await browser.enter(code);
    expect([entered.status, entered.headers?.["location"]]).toEqual([303, "/desk"]);
    expect(await browser.who()).toBe("lan");
    expect((await browser.enter(code)).status).toBe(422);
  });

  it.each(["12345678", "1234 5678", " 1234–5678 ", "1234.5678"])(
    "is taken however it is typed: %s",
    async (typed) => {
      const browser = aBrowser();
      await browser.ask(lan);
      const digits = codes()[0]!.replace("-", "");
      const written = typed.replace("1234", digits.slice(0, 4)).replace("5678", digits.slice(4));
      expect((await browser.enter(written)).status).toBe(303);
    },
  );

  it("is worth nothing in another browser, which is told where to go", async () => {
    const browser = aBrowser();
    await browser.ask(lan);
    const [code = ""] = codes();
    const without = await aBrowser().enter(code);
    expect([without.status, String(without.body)]).toEqual([422, expect.stringContaining(code)]);
    const other = aBrowser();
    await other.ask("khac@example.com");
    expect((await other.enter(code)).status).toBe(422);
    expect((await browser.enter(code)).status).toBe(303);
  });

  it("signs nobody in when its link is only looked at", async () => {
    const browser = aBrowser();
    await browser.ask(lan);
    const [code = ""] = codes();
    for (const reader of [browser, aBrowser(), browser]) {
      const page = await reader.look("/sign-in/code", { code });
      expect([page.status, page.cookies]).toEqual([200, undefined]);
    }
    expect((await browser.enter(code)).status).toBe(303);
  });

  it("is all that a link can put on the page", async () => {
    for (const code of ["Gọi 0900 000 000", "4321-8765 và mật khẩu", "4321-876"]) {
      const page = await aBrowser().look("/sign-in/code", { code });
      expect(page.body).not.toContain(code.slice(0, 8));
    }
  });

  it("works for ten minutes, and until its owner gets another address", async () => {
    const browser = aBrowser();
    await browser.ask(lan);
    await browser.ask(lan);
    const [first = "", second = ""] = codes();
    later(9.9);
    expect((await browser.enter(first)).status).toBe(303);
    later(0.2);
    expect((await browser.enter(second)).status).toBe(422);

    await browser.ask("binh@gialai.example");
    const binh = invented.people.find(({ id }) => id === "binh")!;
    const moved = { ...binh, email: "binh@moi.example" };
    await world.registry.load(RegistryFile.parse({ people: [moved] }));
    expect((await browser.enter(codes().at(-1)!)).status).toBe(422);
  });

  it("works whichever it is of a form that was sent twice by a double click", async () => {
    const browser = aBrowser();
    await browser.look("/sign-in");
    await Promise.all([browser.ask(lan), browser.ask(lan)]);
    expect(codes()).toHaveLength(2);
    for (const code of codes()) expect((await browser.enter(code)).status).toBe(303);
  });

  it("lets two windows of one browser each in as who was written to", async () => {
    const browser = aBrowser();
    await browser.ask(lan, "/nominations");
    await browser.ask("hoa@poko.example");
    const [first = "", second = ""] = codes();
    await browser.enter(second);
    expect(await browser.who()).toBe("hoa");
    const before = browser.cookies["session"]!;
    expect((await browser.enter(first)).headers?.["location"]).toBe("/nominations");
    expect(await browser.who()).toBe("lan");
    expect(await world.webSessions.find(before)).toBeUndefined();
  });

  it("lets one in of many who enter it at the same moment", async () => {
    const browser = aBrowser();
    await browser.ask(lan);
    const [code = ""] = codes();
    const all = await Promise.all(Array.from({ length: 8 }, () => browser.enter(code)));
    expect(all.filter(({ status }) => status === 303)).toHaveLength(1);
  });

  it.each(["https://evil.example", "//evil.example", "/\\evil.example"])(
    "leads to the first page, not to %s",
    async (to) => {
      const browser = aBrowser();
      await browser.ask(lan, to);
      expect((await browser.enter(codes()[0]!)).headers?.["location"]).toBe("/");
    },
  );
});

describe("a stranger", () => {
  it("gets the same answer as who is registered, after the same time, and a mail without a code", async () => {
    const waited: number[] = [];
    const pause = (milliseconds: number) => Promise.resolve(void waited.push(milliseconds));
    const answers = await Promise.all(
      [lan, "x@kontum.example"].map((email) =>
        askForCode({ ...all(), pause })(
          aVisit({ method: "POST", path: "/sign-in", form: new URLSearchParams({ email }) }),
        ).then(({ status, body }) => [status, String(body).replaceAll(email, "…")]),
      ),
    );
    expect(answers[0]).toEqual(answers[1]);
    expect(waited).toEqual([1_000, 1_000]);
    expect(world.mails).toHaveLength(2);
    expect(codes()).toHaveLength(1);
  });

  it("is told like who is registered when the mail service takes nothing, and what to do", async () => {
    world.engine.mails = false;
    const answers = [];
    for (const email of [lan, "x@kontum.example"]) {
      const { status, body } = await aBrowser().ask(email);
      expect(body).toContain(`value="${email}"`);
      answers.push([status, String(body).replaceAll(email, "…")]);
    }
    world.engine.mails = true;
    expect(answers[0]).toEqual(answers[1]);
    expect(answers[0]).toEqual([503, expect.stringContaining("bấm lại sau vài phút")]);
  });

  it.each(["", "lan", "lan@", `${lan}, ai@kontum.example`, '"<b>x</b>"'])(
    "who types no address is told so, with what was typed: %s",
    async (email) => {
      const { status, body } = await aBrowser().ask(email);
      expect(status).toBe(422);
      expect(body).not.toContain("<b>x");
      expect(world.mails).toEqual([]);
    },
  );
});

describe("whoever guesses", () => {
  it("has twenty tries within the hour, however many at once, and the next one waits", async () => {
    const browser = aBrowser();
    await browser.ask(lan);
    const guess = async (_: unknown, at: number) =>
      (await browser.enter(`0000-00${at + 10}`)).status;
    const answers = await Promise.all(Array.from({ length: 30 }, guess));
    for (let at = 0; at < 25; at += 1) answers.push(await guess(undefined, at + 30));
    expect(answers.filter((status) => status === 422)).toHaveLength(20);
    expect((await browser.enter(codes()[0]!)).status).toBe(429);
    later(61);
    await browser.ask(lan);
    expect((await browser.enter(codes().at(-1)!)).status).toBe(303);
  });

  it("can neither flood a mailbox, nor keep its owner out who was here before", async () => {
    const own = aBrowser();
    await own.ask(lan);
    await own.enter(codes()[0]!);
    const asked: number[] = [];
    for (let at = 0; at < 16; at += 1) asked.push((await aBrowser().ask(lan)).status);
    expect(asked.filter((status) => status === 200)).toHaveLength(12);
    expect(world.mails).toHaveLength(13);
    // Nor somebody in a new browser elsewhere, as long as it is not the whole world that asks.
    const elsewhere = (network: string) => aBrowser().ask(lan, "/", network);
    expect((await elsewhere("198.51.100.7")).status).toBe(200);
    const crowd = [];
    for (let at = 0; at < 95; at += 1) crowd.push((await elsewhere(`2001:db8:${at}`)).status);
    expect(crowd.filter((status) => status === 200)).toHaveLength(86);
    expect((await own.ask(lan)).status).toBe(200);
    expect((await own.enter(codes().at(-1)!)).status).toBe(303);
    later(61);
    expect((await aBrowser().ask(lan)).status).toBe(200);
  });

  it("has no use of a cookie of an own making", async () => {
    const browser = aBrowser({ browser: "" });
    await browser.ask(lan);
    expect(browser.cookies["browser"]).toMatch(/^[\w-]{43}$/);
    expect((await aBrowser({ browser: "" }).enter(codes()[0]!)).status).toBe(422);
  });
});

describe("a passkey", () => {
  const questionIn = ({ body }: Reply) =>
    /name="challenge" value="([^"]+)"/.exec(String(body))![1]!;
  const phoneOf = async (personId: string) => {
    const phone = anAuthenticator();
    const owner = { personId, name: "Điện thoại" };
    expect(await world.passkeys.add(owner, phone.makes("made"), "made")).toBe(true);
    return phone;
  };

  it("lets its owner in by itself, and each question is answered once", async () => {
    const phone = await phoneOf("chu-tich");
    const browser = aBrowser();
    const challenge = questionIn(await browser.look("/sign-in/passkey", { to: "/decisions" }));
    const proof = phone.answers(challenge, undefined, "chu-tich");
    const elsewhere = await aBrowser().post("/sign-in/passkey", { challenge, proof });
    expect(elsewhere.status).toBe(422);
    const entered = await browser.post("/sign-in/passkey", { challenge, proof });
    expect([entered.status, entered.headers?.["location"]]).toEqual([303, "/decisions"]);
    expect(await browser.who()).toBe("chu-tich");
    expect((await browser.post("/sign-in/passkey", { challenge, proof })).status).toBe(422);
  });

  it("is nobody else's, and nobody's without an answer to this very question", async () => {
    const phone = await phoneOf("lan");
    const browser = aBrowser();
    for (const proofFor of [
      (asked: string) => phone.answers(asked, undefined, "chu-tich"),
      (asked: string) => phone.answers(asked),
      (asked: string) => phone.answers(asked, "https://evil.example", "lan"),
      () => phone.answers("another question", undefined, "lan"),
      () => "",
    ]) {
      const challenge = questionIn(await browser.look("/sign-in/passkey"));
      const { status } = await browser.post("/sign-in/passkey", {
        challenge,
        proof: proofFor(challenge),
      });
      expect(status).toBe(422);
    }
    expect(await browser.who()).toBeUndefined();
  });
});

/** The parts of the world, to exchange some: a spread of the guarded whole has them all. */
const all = () => ({ ...world });
