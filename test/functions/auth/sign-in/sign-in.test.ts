import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { enterCode } from "#functions/auth/sign-in/enter-code.handler.ts";
import { requestSignInCode } from "#functions/auth/sign-in/request-sign-in-code.handler.ts";
import { signInWithPasskey } from "#functions/auth/sign-in/sign-in-with-passkey.handler.ts";
import { signOut } from "#functions/auth/sign-in/sign-out.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest, aViewer } from "#test/support/a-request.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeAll(async () => {
  deps = await storedFixture();
});
afterAll(() => deps.close());
// Rate limits reset after an hour.
beforeEach(() => {
  advanceMinutes(61);
  deps.mails.length = 0;
});

const lan = "lan@kontum.example";
const routes = {
  "/sign-in": requestSignInCode,
  "/sign-in/code": enterCode,
  "/sign-in/passkey": signInWithPasskey,
};

/** Simulates a browser that keeps its cookies between requests. */
const aBrowser = (cookies: Record<string, string> = {}) => {
  const send = async (path: keyof typeof routes, overrides: Partial<ParsedRequest>): Promise<Reply> => {
    const reply = await routes[path](deps, aPageRequest({ path, cookies: { ...cookies }, ...overrides }));
    for (const { name, value } of reply.cookies ?? []) cookies[name] = value;
    return reply;
  };
  const post = (path: keyof typeof routes, fields: Record<string, string>, network = "home") =>
    send(path, { method: "POST", form: new URLSearchParams(fields), network });
  return {
    cookies,
    post,
    get: (path: keyof typeof routes, query: Record<string, string> = {}) =>
      send(path, { query: new URLSearchParams(query) }),
    requestCode: (email: string, to = "/desk", network?: string) => post("/sign-in", { email, to }, network),
    enter: (code: string) => post("/sign-in/code", { code }),
    signedInPersonId: async () => (await deps.webSessions.find(cookies["session"] ?? ""))?.personId,
  };
};
const mailedCodes = () => deps.mails.flatMap(({ text }) => /\d{4}-\d{4}/.exec(text)?.[0] ?? []);
const advanceMinutes = (minutes: number) => {
  deps.setNow(new Date(Date.parse(deps.clock.now()) + minutes * 60_000).toISOString());
};

describe("an emailed sign-in code", () => {
  it("signs a registered user in once and redirects to the requested page", async () => {
    const browser = aBrowser();
    expect((await browser.requestCode(" LAN@KonTum.example ")).status).toBe(200);
    expect(deps.mails.map(({ to }) => to.email)).toEqual([lan]);
    const [code = ""] = mailedCodes();
    const entered = await browser.enter(code);
    expect([entered.status, entered.headers?.["location"]]).toEqual([303, "/desk"]);
    expect(await browser.signedInPersonId()).toBe("lan");
    advanceMinutes(1);
    expect((await browser.enter(code)).status).toBe(422);
  });

  it.each([
    [{ stay: "yes" }, true],
    [{}, false],
  ])("is sent again with the box to stay signed in as it was: %j", async (box, isTicked) => {
    const { body } = await aBrowser().post("/sign-in", { email: lan, code: "", ...box });
    expect(mailedCodes()).toHaveLength(1);
    expect(/name="stay"[^>]* checked/u.test(String(body))).toBe(isTicked);
  });

  it.each([
    [{ stay: "yes" }, true],
    [{}, false],
  ])(
    "keeps the box from a page that was opened from the email, which asks for the address: %j",
    async (box, isTicked) => {
      const browser = aBrowser();
      await browser.requestCode(lan);
      const opened = await browser.get("/sign-in/code", { code: mailedCodes()[0]! });
      expect(opened.body).toContain('formaction="/sign-in"');

      const addressPage = await browser.post("/sign-in", { email: "", code: mailedCodes()[0]!, ...box });
      expect([addressPage.status, mailedCodes().length]).toEqual([200, 1]);
      const { body } = await browser.post("/sign-in", { email: lan, stay: parsePage(addressPage).hidden("stay") });
      expect(/name="stay"[^>]* checked/u.test(String(body))).toBe(isTicked);
    },
  );

  it("keeps the tick when a new code is refused", async () => {
    const browser = aBrowser();
    const askAgain = () => browser.post("/sign-in", { email: lan, code: "", stay: "yes" });
    let reply = await askAgain();
    for (let attempt = 0; attempt < 20 && reply.status === 200; attempt += 1) reply = await askAgain();
    expect([reply.status, parsePage(reply).hidden("stay")]).toEqual([429, "yes"]);
  });

  it.each(["12345678", "1234 5678", " 1234–5678 ", "1234.5678"])("is accepted in the format %s", async (formInput) => {
    const browser = aBrowser();
    await browser.requestCode(lan);
    const digits = mailedCodes()[0]!.replace("-", "");
    const written = formInput.replace("1234", digits.slice(0, 4)).replace("5678", digits.slice(4));
    expect((await browser.enter(written)).status).toBe(303);
  });

  it("does not work in another browser, which is shown what to do", async () => {
    const browser = aBrowser();
    await browser.requestCode(lan);
    const [code = ""] = mailedCodes();
    const without = await aBrowser().enter(code);
    expect([without.status, String(without.body)]).toEqual([422, expect.stringContaining(code)]);
    const other = aBrowser();
    await other.requestCode("khac@example.com");
    expect((await other.enter(code)).status).toBe(422);
    expect((await browser.enter(code)).status).toBe(303);
  });

  it("is not consumed by opening its link", async () => {
    const browser = aBrowser();
    await browser.requestCode(lan);
    const [code = ""] = mailedCodes();
    for (const reader of [browser, aBrowser(), browser]) {
      const page = await reader.get("/sign-in/code", { code });
      expect([page.status, page.cookies]).toEqual([200, undefined]);
    }
    expect((await browser.enter(code)).status).toBe(303);
  });

  it("is the only text from the link that the page displays", async () => {
    for (const code of ["Gọi 0900 000 000", "4321-8765 và mật khẩu", "4321-876"]) {
      const page = await aBrowser().get("/sign-in/code", { code });
      expect(page.body).not.toContain(code.slice(0, 8));
    }
  });

  it("expires after ten minutes or when its owner's address changes", async () => {
    const browser = aBrowser();
    await browser.requestCode(lan);
    await browser.requestCode(lan);
    const [first = "", second = ""] = mailedCodes();
    advanceMinutes(9.9);
    expect((await browser.enter(first)).status).toBe(303);
    advanceMinutes(0.2);
    expect((await browser.enter(second)).status).toBe(422);

    await browser.requestCode("binh@gialai.example");
    const binh = sampleRegistry.people.find(({ id }) => id === "binh")!;
    const moved = { ...binh, email: "binh@moi.example" };
    await deps.importRegistryFile(RegistryFile.parse({ people: [moved] }));
    expect((await browser.enter(mailedCodes().at(-1)!)).status).toBe(422);
  });

  it("works for both codes of a double-submitted form", async () => {
    const browser = aBrowser();
    await browser.get("/sign-in");
    await Promise.all([browser.requestCode(lan), browser.requestCode(lan)]);
    expect(mailedCodes()).toHaveLength(2);
    for (const code of mailedCodes()) expect((await browser.enter(code)).status).toBe(303);
  });

  it("signs two windows of one browser in, each as the code's recipient", async () => {
    const browser = aBrowser();
    await browser.requestCode(lan, "/nominations");
    await browser.requestCode("hoa@poko.example");
    const [first = "", second = ""] = mailedCodes();
    await browser.enter(second);
    expect(await browser.signedInPersonId()).toBe("hoa");
    const before = browser.cookies["session"]!;
    expect((await browser.enter(first)).headers?.["location"]).toBe("/nominations");
    expect(await browser.signedInPersonId()).toBe("lan");
    expect(await deps.webSessions.find(before)).toBeUndefined();
  });

  it("gives a double click the same outcome, in that browser alone and until it signs out", async () => {
    const browser = aBrowser();
    await browser.requestCode(lan);
    const [code = ""] = mailedCodes();
    const replies = await Promise.all([browser.enter(code), browser.enter(code)]);
    replies.push(await browser.enter(code));
    expect(replies.map(({ headers }) => headers?.["location"])).toEqual(["/desk", "/desk", "/desk"]);
    expect(await browser.signedInPersonId()).toBe("lan");
    expect((await browser.enter("0000-0000")).status).toBe(422);

    const { cookies } = browser;
    const form = new URLSearchParams({ nonce: createCsrfToken(cookies["session"] ?? "") });
    await signOut(deps, aPageRequest({ method: "POST", form, cookies }, aViewer("officer")));
    expect((await browser.enter(code)).status).toBe(422);
  });

  it("lets only the first browser repeat a link that works in any", async () => {
    const code = deps.random.token();
    const expires = "2099-01-01T00:00:00.000Z";
    await deps.webSessions.savePendingSignIn(code, { email: lan, returnTo: "/", expires });
    const [first, other] = [aBrowser(), aBrowser()];
    const statuses: number[] = [];
    for (const browser of [first, other]) await browser.get("/sign-in/code", { code });
    for (const browser of [first, other, first]) statuses.push((await browser.enter(code)).status);
    expect(statuses).toEqual([303, 422, 303]);
  });

  it.each(["https://evil.example", "//evil.example", "/\\evil.example"])(
    "redirects to the home page instead of %s",
    async (to) => {
      const browser = aBrowser();
      await browser.requestCode(lan, to);
      expect((await browser.enter(mailedCodes()[0]!)).headers?.["location"]).toBe("/");
    },
  );
});

describe("an unregistered address", () => {
  it("gets the same response and delay as a registered one, and an email without a code", async () => {
    const waited: number[] = [];
    const pause = (milliseconds: number) => Promise.resolve(void waited.push(milliseconds));
    const answers = await Promise.all(
      [lan, "x@kontum.example"].map((email) =>
        requestSignInCode(
          { ...copyDeps(), pause },
          aPageRequest({ method: "POST", path: "/sign-in", form: new URLSearchParams({ email }) }),
        ).then(({ status, body }) => [status, String(body).replaceAll(email, "…")]),
      ),
    );
    expect(answers[0]).toEqual(answers[1]);
    expect(waited).toEqual([1_000, 1_000]);
    expect(deps.mails).toHaveLength(2);
    expect(mailedCodes()).toHaveLength(1);
  });

  it("gets the same error and advice as a registered one when email sending fails", async () => {
    deps.engine.mails = false;
    const answers = [];
    for (const email of [lan, "x@kontum.example"]) {
      const { status, body } = await aBrowser().requestCode(email);
      expect(body).toContain(`value="${email}"`);
      answers.push([status, String(body).replaceAll(email, "…")]);
    }
    deps.engine.mails = true;
    expect(answers[0]).toEqual(answers[1]);
    expect(answers[0]).toEqual([503, expect.stringContaining("bấm lại sau vài phút")]);
  });

  it("learns that a restored copy sends nothing, and uses up no limit by asking", async () => {
    const browser = aBrowser();
    deps.engine.isHeld = true;
    for (let attempt = 0; attempt < 12; attempt += 1) {
      const { status, body } = await browser.requestCode(attempt % 2 ? lan : "x@kontum.example");
      expect([status, body]).toEqual([503, expect.stringContaining("bản dữ liệu khôi phục")]);
      expect(body).not.toContain("vài phút");
    }
    deps.engine.isHeld = false;
    expect((await browser.requestCode(lan)).status).toBe(200);
  });

  it.each(["", "lan", "lan@", `${lan}, ai@kontum.example`, '"<b>x</b>"'])(
    "is rejected, escaped, when it is malformed: %s",
    async (email) => {
      const { status, body } = await aBrowser().requestCode(email);
      expect(status).toBe(422);
      expect(body).not.toContain("<b>x");
      expect(deps.mails).toEqual([]);
    },
  );
});

describe("an attacker who guesses codes", () => {
  it("is limited to twenty attempts an hour, even concurrent ones", async () => {
    const browser = aBrowser();
    await browser.requestCode(lan);
    const guess = async (_: unknown, index: number) => (await browser.enter(`0000-00${index + 10}`)).status;
    const answers = await Promise.all(Array.from({ length: 30 }, guess));
    for (let index = 0; index < 25; index += 1) answers.push(await guess(undefined, index + 30));
    expect(answers.filter((status) => status === 422)).toHaveLength(20);
    expect((await browser.enter(mailedCodes()[0]!)).status).toBe(429);
    advanceMinutes(61);
    await browser.requestCode(lan);
    expect((await browser.enter(mailedCodes().at(-1)!)).status).toBe(303);
  });

  it("can neither flood a mailbox nor lock out its owner's known browser", async () => {
    const ownersBrowser = aBrowser();
    await ownersBrowser.requestCode(lan);
    await ownersBrowser.enter(mailedCodes()[0]!);
    const asked: number[] = [];
    for (let index = 0; index < 16; index += 1) asked.push((await aBrowser().requestCode(lan)).status);
    expect(asked.filter((status) => status === 200)).toHaveLength(12);
    expect(deps.mails).toHaveLength(13);
    // A new browser on another network still works, until the limit across all networks is reached.
    const elsewhere = (network: string) => aBrowser().requestCode(lan, "/", network);
    expect((await elsewhere("198.51.100.7")).status).toBe(200);
    const crowd = [];
    for (let index = 0; index < 95; index += 1) crowd.push((await elsewhere(`2001:db8:${index}`)).status);
    expect(crowd.filter((status) => status === 200)).toHaveLength(86);
    expect((await ownersBrowser.requestCode(lan)).status).toBe(200);
    expect((await ownersBrowser.enter(mailedCodes().at(-1)!)).status).toBe(303);
    advanceMinutes(61);
    expect((await aBrowser().requestCode(lan)).status).toBe(200);
  });

  it("gains nothing from a forged browser cookie", async () => {
    const browser = aBrowser({ browser: "" });
    await browser.requestCode(lan);
    expect(browser.cookies["browser"]).toMatch(/^[\w-]{43}$/);
    expect((await aBrowser({ browser: "" }).enter(mailedCodes()[0]!)).status).toBe(422);
  });
});

describe("a passkey", () => {
  const extractChallenge = ({ body }: Reply) => /name="challenge" value="([^"]+)"/.exec(String(body))![1]!;
  const registerPasskey = async (personId: string) => {
    const phone = anAuthenticator();
    const owner = { personId, name: "Điện thoại" };
    expect(await deps.passkeys.register(owner, phone.register("made"), "made")).toBe(true);
    return phone;
  };

  it("signs its owner in without a code, and each challenge works once", async () => {
    const phone = await registerPasskey("chu-tich");
    const browser = aBrowser();
    const challenge = extractChallenge(await browser.get("/sign-in/passkey", { to: "/decisions" }));
    const proof = phone.authenticate(challenge, undefined, "chu-tich");
    const elsewhere = await aBrowser().post("/sign-in/passkey", { challenge, proof });
    expect(elsewhere.status).toBe(422);
    const entered = await browser.post("/sign-in/passkey", { challenge, proof });
    expect([entered.status, entered.headers?.["location"]]).toEqual([303, "/decisions"]);
    expect(await browser.signedInPersonId()).toBe("chu-tich");
    expect((await browser.post("/sign-in/passkey", { challenge, proof })).status).toBe(422);
  });

  it("is rejected for another user, origin or challenge", async () => {
    const phone = await registerPasskey("lan");
    const browser = aBrowser();
    for (const proofFor of [
      (asked: string) => phone.authenticate(asked, undefined, "chu-tich"),
      (asked: string) => phone.authenticate(asked),
      (asked: string) => phone.authenticate(asked, "https://evil.example", "lan"),
      () => phone.authenticate("another question", undefined, "lan"),
      () => "",
    ]) {
      const challenge = extractChallenge(await browser.get("/sign-in/passkey"));
      const { status } = await browser.post("/sign-in/passkey", {
        challenge,
        proof: proofFor(challenge),
      });
      expect(status).toBe(422);
    }
    expect(await browser.signedInPersonId()).toBeUndefined();
  });
});

/** Returns a plain copy of the guarded dependencies, so that a test can replace some. */
const copyDeps = () => ({ ...deps });

it("signs nobody in until the box is ticked, and keeps the code usable", async () => {
  const browser = aBrowser();
  await browser.requestCode(lan);
  const fields = { code: mailedCodes()[0]!, consentAsked: "yes" };
  const unticked = await withoutWrites(deps, () => browser.post("/sign-in/code", fields));
  expect([unticked.status, await browser.signedInPersonId()]).toEqual([422, undefined]);
  expect((await browser.post("/sign-in/code", { ...fields, consent: "yes" })).status).toBe(303);
});
