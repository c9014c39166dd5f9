import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { callHooks } from "../../../functions/api/hooks/call-hooks.ts";
import { readHookUrl } from "../../../functions/api/hooks/hooks.rules.ts";
import { keepHooks } from "../../../functions/api/hooks/keep-hooks.ts";
import { HookCall } from "../../../schemas/hook.ts";
import { aDraft } from "../../support/a-nomination.ts";
import { aViewer, visitBy } from "../../support/a-request.ts";
import { storedWorld, type StoredWorld } from "../../support/stored-fixture.ts";

type Got = {
  readonly id: string;
  readonly signature: string;
  readonly signed: string;
  readonly call: HookCall;
};

/** Another office's system, which answers as it is told. */
const anOffice = async () => {
  const got: Got[] = [];
  let status = 204;
  const server = createServer((request, response) => {
    const parts: Buffer[] = [];
    request.on("data", (part: Buffer) => parts.push(part));
    request.on("end", () => {
      const [id = "", at = "", signature = ""] = ["id", "timestamp", "signature"].map((name) =>
        String(request.headers[`webhook-${name}`]),
      );
      const body = Buffer.concat(parts).toString("utf8");
      if (status === 204) {
        const call = HookCall.parse(JSON.parse(body));
        got.push({ id, signature, signed: `${id}.${at}.${body}`, call });
      }
      response.writeHead(status, { location: "/elsewhere" }).end();
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://localhost:${(server.address() as AddressInfo).port}/calls`,
    got,
    answers: (next: number) => {
      status = next;
    },
    close: () => server.close(),
  };
};

let world: StoredWorld;
let office: Awaited<ReturnType<typeof anOffice>>;
let back: () => void;
const administrator = aViewer("administrator");

beforeAll(async () => {
  world = Object.assign(await storedWorld(), { publicUrl: "http://localhost:3000" });
  back = world.keep();
});
beforeEach(async () => {
  back();
  office = await anOffice();
  return () => office.close();
});
afterAll(() => world.close());

const post = async (fields: Record<string, string>) =>
  keepHooks(world)(visitBy(administrator, { method: "POST", form: new URLSearchParams(fields) }));

/** A nomination that something happens to, at a moment. */
const moves = async (
  id: string,
  at: string,
  kinds: readonly ("closed" | "file-accepted" | "submitted")[],
) => {
  const after = { ...aDraft({ id }), updatedAt: at };
  const actor = { kind: "system" } as const;
  await world.nominations.save({
    after,
    events: kinds.map((kind) => ({
      kind,
      at,
      actor,
      facts: kind === "closed" ? { ending: "rejected", reason: "Thiếu biên bản" } : {},
    })),
  });
};

describe("systems of other offices", () => {
  it("hear in order and signed what happened since they were added, and nothing twice", async () => {
    await moves("n-00000000000000aa", "2022-10-10T02:59:00.000Z", ["submitted"]);
    expect((await post({ url: office.url })).headers).toEqual({
      location: "/registry/hooks?said=added",
    });
    await moves("n-00000000000000bb", "2022-10-31T23:00:00.000Z", ["file-accepted", "submitted"]);
    await moves("n-00000000000000cc", "2022-11-01T01:00:00.000Z", ["closed"]);
    world.setNow("2022-11-01T01:04:00.000Z");
    expect(await callHooks(world)()).toEqual({ taken: 1, failing: 0 });
    world.setNow("2022-11-01T01:05:00.000Z");
    expect(await callHooks(world)()).toEqual({ taken: 1, failing: 0 });
    expect(await callHooks(world)()).toEqual({ taken: 0, failing: 0 });

    expect(office.got.map(({ id, call }) => [id, call.type, call.data.ending])).toEqual([
      ["n-00000000000000bb-2", "nomination.submitted", undefined],
      ["n-00000000000000cc-1", "nomination.closed", "rejected"],
    ]);
    const [{ secret } = { secret: "" }] = await world.hooks.all();
    const key = Buffer.from(secret.replace("whsec_", ""), "base64");
    expect(key).toHaveLength(32);
    for (const { signature, signed } of office.got) {
      expect(signature).toBe(`v1,${createHmac("sha256", key).update(signed).digest("base64")}`);
      expect(signed).not.toContain("Thiếu biên bản");
    }
  });

  it.each([500, 302])("that answer %i get the same again until they take it", async (status) => {
    await post({ url: office.url });
    for (const [at, id] of ["n-00000000000000aa", "n-00000000000000bb"].entries()) {
      await moves(id, `2022-10-10T03:0${at + 1}:00.000Z`, ["submitted"]);
    }
    office.answers(status);
    world.setNow("2022-10-10T03:10:00.000Z");
    expect(await callHooks(world)()).toEqual({ taken: 0, failing: 1 });
    world.setNow("2022-10-12T03:10:00.000Z");
    expect(await callHooks(world)()).toEqual({ taken: 0, failing: 1 });
    expect(await world.hooks.all()).toMatchObject([
      { failing: { since: "2022-10-10T03:10:00.000Z", why: `HTTP ${status}` } },
    ]);
    office.answers(204);
    expect(await callHooks(world)()).toEqual({ taken: 2, failing: 0 });
    expect(office.got.map(({ id }) => id)).toEqual([
      "n-00000000000000aa-1",
      "n-00000000000000bb-1",
    ]);
    expect((await world.hooks.all())[0]?.failing).toBeUndefined();
  });

  it("do not keep each other waiting, and are told no more when they are ended", async () => {
    const deaf = await anOffice();
    deaf.close();
    await post({ url: deaf.url });
    await post({ url: office.url });
    await moves("n-00000000000000aa", "2022-10-10T03:01:00.000Z", ["submitted"]);
    world.setNow("2022-10-10T03:10:00.000Z");
    expect(await callHooks(world)()).toEqual({ taken: 1, failing: 1 });
    for (const { id } of await world.hooks.all()) await post({ hook: id, act: "end" });
    expect(await world.hooks.all()).toEqual([]);
    expect(await callHooks(world)()).toEqual({ taken: 0, failing: 0 });
  });

  it("are ended by a button that says first what is lost", async () => {
    await post({ url: office.url });
    const page = parse(String((await keepHooks(world)(visitBy(aViewer("administrator")))).body));
    const end = page.querySelector('button[value="end"]')?.closest("details");
    expect(end?.querySelector("p")?.textContent).toContain("khóa mới");
  });

  it("can be tried, and say so when they do not listen", async () => {
    await post({ url: office.url });
    const [{ id } = { id: "" }] = await world.hooks.all();
    expect((await post({ hook: id, act: "test" })).headers).toEqual({
      location: "/registry/hooks?said=taken",
    });
    expect(office.got).toMatchObject([{ call: { type: "test" } }]);
    office.answers(404);
    expect((await post({ hook: id, act: "test" })).headers).toEqual({
      location: "/registry/hooks?said=not-taken&why=HTTP%20404",
    });
  });

  it.each([
    ["HTTP%20404", "phần mềm kia trả lời lỗi 404"],
    ["ENOTFOUND", "không có tên miền này"],
    ["ECONNREFUSED", "không kết nối được"],
    ["DEPTH_ZERO_SELF_SIGNED_CERT", "chưa có chứng thư hợp lệ"],
    ["no%20answer", "không trả lời kịp"],
    ["<b>", "không kết nối được"],
  ])("tell an administrator in words why they took nothing: %s", async (why, said) => {
    const query = new URLSearchParams(`said=not-taken&why=${why}`);
    const page = String(
      (await keepHooks(world)(visitBy(aViewer("administrator"), { query }))).body,
    );
    expect(page).toContain(said);
    expect(page).not.toContain("<b>");
  });

  it("are named by an administrator, at an address of the open network", async () => {
    const refused = await post({ url: "http://169.254.169.254/<b>" });
    expect(refused.status).toBe(422);
    expect(refused.body).toContain('value="http://169.254.169.254/&lt;b&gt;"');
    await expect(keepHooks(world)(visitBy(aViewer("desk")))).rejects.toMatchObject({
      name: "Forbidden",
    });
  });
});

describe("an address to call", () => {
  it.each([
    ["https://thidua.example.vn/nhan-tin?a=1", true],
    ["http://thidua.example.vn/", false],
    ["https://127.0.0.1/", false],
    ["https://[::1]/", false],
    ["https://2130706433/", false],
    ["https://localhost/", false],
    ["https://a:b@example.vn/", false],
    ["ftp://example.vn/", false],
    ["thidua.example.vn", false],
  ])("%s: %s", (typed, taken) => {
    expect(readHookUrl(typed, "https://suyton.example") !== undefined).toBe(taken);
  });
});
