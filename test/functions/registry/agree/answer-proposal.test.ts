import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { Unavailable } from "../../../../functions/platform/pure/errors.ts";
import { showRegistry } from "../../../../functions/registry/show/show-registry.ts";
import type { World } from "../../../../functions/ports/deps.ts";
import { nationalAllianceId } from "../../../../schemas/catalogue/national-alliance.ts";
import { product } from "../../../../infra/local/product.ts";
import { type Mail, MailRecord } from "../../../../schemas/mail.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";
import { changing } from "../a-registry.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
let seats: ReturnType<typeof changing>;

const admin = signedIn("admin");
const thief = { from: "chu-tich", name: "Ai đó", email: "ai@elsewhere.example", signsAs: "own" };
const told = (kind: string) =>
  world.mails.filter((mail) => mail.kind === kind).map(({ to }) => to.email);
const secondAdministrator = () =>
  world.registry.load(
    RegistryFile.parse({
      people: [{ id: "admin-2", name: "Lê Quản", email: "admin2@vca.example" }],
      roles: [
        {
          role: "administrator",
          organisationId: nationalAllianceId,
          personId: "admin-2",
          from: "2020-01-01",
        },
      ],
    }),
  );

beforeEach(async () => {
  world = await storedWorld();
  seats = changing(world);
});
afterEach(() => world.close());

describe("a seat that decides", () => {
  it("is not an administrator's to give: the chairman keeps it and is asked", async () => {
    const reply = await seats.propose(admin, "chairman", thief);
    expect(reply.status).toBe(303);
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect(seats.asked()).toEqual(["chu-tich"]);
    expect(world.mails.filter(({ to }) => to.email === thief.email)).toEqual([]);
    const [path = "", query] = (reply.headers?.["location"] ?? "").split(/[?#]/);
    const page = await showRegistry(world)(
      visitBy(admin, { path, query: new URLSearchParams(query) }),
    );
    expect(String(page.body)).toContain("Chưa có gì thay đổi");
    expect(String(page.body)).toContain("từ Nguyễn Văn Ký sang Ai đó, ai@elsewhere.example");
  });

  it("passes with the word of whoever leaves, and both are told", async () => {
    const deputy = { ...thief, name: "Trần Thị Phó", email: "pho@vca.example", signsAs: "deputy" };
    await seats.propose(admin, "chairman", deputy);
    const shown = String((await seats.look("chu-tich")).body);
    expect(shown).toContain("Trần Thị Phó, pho@vca.example");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect((await seats.answer("chu-tich", "agreed")).status).toBe(303);
    const next = (await world.registry.personByEmail(deputy.email))!.id;
    expect(await seats.holders("chairman")).toEqual([next]);
    expect(told("seat-changed")).toEqual(["chutich@vca.example", deputy.email]);
    expect(String((await seats.look("chu-tich")).body)).toContain("vai trò đã chuyển");
    // Sent again, nothing more happens; and the chairman comes back the same way, 30 days later.
    await seats.answer("chu-tich", "agreed");
    expect(told("seat-changed")).toHaveLength(2);
    world.setNow("2022-11-09T03:00:00.000Z");
    const back = { ...thief, from: next, name: "Nguyễn Văn Ký", email: "chutich@vca.example" };
    await seats.propose(admin, "chairman", back);
    await seats.answer(next, "agreed");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
  });

  it("stays when somebody says no, whatever is said later, and the proposer learns it", async () => {
    await secondAdministrator();
    await seats.propose(admin, "chairman", thief);
    expect(seats.asked()).toEqual(["chu-tich", "admin-2"]);
    await seats.answer("chu-tich", "refused");
    await seats.answer("admin-2", "agreed");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect(told("seat-refused")).toEqual(["admin@vca.example"]);
    expect(String((await seats.look("admin-2")).body)).toContain("Không được đồng ý");
  });

  it("goes one way when two answer at the same moment", async () => {
    await secondAdministrator();
    await seats.propose(admin, "chairman", thief);
    await Promise.all([seats.answer("chu-tich", "refused"), seats.answer("admin-2", "agreed")]);
    const [holder] = await seats.holders("chairman");
    const page = String((await seats.look("admin-2")).body);
    expect(page).toContain(holder === "chu-tich" ? "Không được đồng ý" : "vai trò đã chuyển");
    const answers = (await world.seatChanges.log()).filter(
      ({ kind }) => kind === "refused" || kind === "passed",
    );
    expect(answers).toHaveLength(1);
  });

  it("stays when nobody answers in time, and for anything but an offered answer", async () => {
    await seats.propose(admin, "chairman", thief);
    await expect(seats.answer("chu-tich", "Agreed")).rejects.toMatchObject({
      name: "InvalidInput",
    });
    world.setNow("2022-10-18T03:00:00.000Z");
    await seats.answer("chu-tich", "agreed");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect(String((await seats.look("chu-tich")).body)).toContain("đã hết hạn");
  });

  it("cannot be handed to a second address of one's own by oneself", async () => {
    const own = { from: "admin", name: "Trần Quản", email: "quan@elsewhere.example" };
    await seats.propose(admin, "administrator", own);
    // The only administrator: the chairman and the chair of the council are asked instead.
    expect(seats.asked()).toEqual(["chu-tich", "council-1"]);
    await seats.answer("council-1", "agreed");
    expect(await seats.holders("administrator")).not.toContain("admin");
  });

  it("is not passed by two accounts of one name or mailbox", async () => {
    await secondAdministrator();
    for (const twin of [
      { id: "admin-2", name: "TRAN QUAN", email: "tq@elsewhere.example" },
      { id: "admin-2", name: "Ai khác", email: "admin+2@vca.example" },
    ]) {
      await world.registry.load(RegistryFile.parse({ people: [twin] }));
      await seats.propose(admin, "chairman", { ...thief, email: `to-${twin.email}` });
    }
    expect(seats.asked()).toEqual(["chu-tich", "chu-tich"]);
  });

  it("is not passed by two, one of whom has just brought in the other", async () => {
    await secondAdministrator();
    const friend = { from: "admin-2", name: "Bạn", email: "ban@elsewhere.example" };
    await seats.propose(admin, "administrator", friend);
    expect(seats.asked()).toEqual(["admin-2"]);
    await seats.answer("admin-2", "agreed");
    const { id } = (await world.registry.personByEmail(friend.email))!;
    await seats.propose(admin, "chairman", thief);
    await seats.propose(await seats.viewer(id), "chairman", { ...thief, email: "x@y.example" });
    expect(seats.asked()).toEqual(["admin-2", "chu-tich", "chu-tich"]);
    world.setNow("2022-11-20T03:00:00.000Z");
    await seats.propose(admin, "chairman", { ...thief, email: "z@y.example" });
    expect(seats.asked().slice(3)).toEqual(["chu-tich", id]);
  });

  it("makes one proposal of a form that is sent twice", async () => {
    await seats.propose(admin, "desk", { ...thief, from: "desk" });
    await seats.propose(admin, "desk", { ...thief, from: "desk" });
    expect(await world.seatChanges.waiting()).toHaveLength(1);
    expect(seats.asked()).toEqual(["desk"]);
  });

  it("is told to both, though the host ends right after it has passed", async () => {
    await seats.propose(admin, "chairman", thief);
    const written: (readonly Mail[])[] = [];
    const handOver = async (...given: Parameters<World["registry"]["handOver"]>) => {
      await world.registry.handOver(...given);
      written.push(given[3]?.mails ?? []);
      throw new Unavailable("the host has ended");
    };
    const ending = changing({ ...world, registry: { ...world.registry, handOver } });
    await expect(ending.answer("chu-tich", "agreed")).rejects.toMatchObject({
      name: "Unavailable",
    });
    expect(written.flat().map(({ to }) => to.email)).toEqual(["chutich@vca.example", thief.email]);
    const table = dynamoWorkTable(product.tables.work);
    const ids = written.flat().map(({ id }) => keys.mail(id));
    const kept = await table.getMany(MailRecord, ids);
    expect(kept.map(({ state }) => state)).toEqual(["pending", "pending"]);
  });

  it("asks for a reason", async () => {
    const reply = await seats.propose(admin, "chairman", { ...thief, reason: " " });
    const link = parse(String(reply.body)).querySelector("#errors a")?.getAttribute("href");
    expect([reply.status, link]).toEqual([422, "#reason"]);
  });
});
