// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { Unavailable } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { type Mail, MailRecord } from "#schemas/messaging/mail.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { seatChangeDriver } from "../seat-change-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
let seats: ReturnType<typeof seatChangeDriver>;

const admin = signedInAs("admin");
const takeoverForm = {
  from: "chu-tich",
  name: "Ai đó",
  email: "ai@elsewhere.example",
  signsAs: "own",
};
const recipientsOf = (kind: string) => deps.mails.filter((mail) => mail.kind === kind).map(({ to }) => to.email);
const addSecondAdministrator = () =>
  deps.importRegistryFile(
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
  deps = await storedFixture();
  seats = seatChangeDriver(deps);
});
afterEach(() => deps.close());

describe("handing over a decision-making seat", () => {
  it("is not done by an administrator alone: the chairman keeps the seat and is asked", async () => {
    const reply = await seats.propose(admin, "chairman", takeoverForm);
    expect(reply.status).toBe(303);
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect(seats.approversAsked()).toEqual(["chu-tich"]);
    expect(deps.mails.filter(({ to }) => to.email === takeoverForm.email)).toEqual([]);
    const [path = "", query] = (reply.headers?.["location"] ?? "").split(/[?#]/);
    const page = await showRegistry(deps, aSignedInRequest(admin, { path, query: new URLSearchParams(query) }));
    expect(String(page.body)).toContain("Điều được đề nghị dưới đây chưa có hiệu lực");
    expect(String(page.body)).toContain("từ Nguyễn Văn Ký sang Ai đó, ai@elsewhere.example");
  });

  it("takes effect with the outgoing holder's approval, and notifies both people", async () => {
    const deputy = {
      ...takeoverForm,
      name: "Trần Thị Phó",
      email: "pho@vca.example",
      signsAs: "deputy",
    };
    await seats.propose(admin, "chairman", deputy);
    const shown = String((await seats.openProposal("chu-tich")).body);
    expect(shown).toContain("Trần Thị Phó, pho@vca.example");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect((await seats.answer("chu-tich", "agreed")).status).toBe(303);
    const next = (await deps.registry.findPersonByEmail(deputy.email))!.id;
    expect(await seats.holders("chairman")).toEqual([next]);
    expect(recipientsOf("seat-changed")).toEqual(["chutich@vca.example", deputy.email]);
    expect(String((await seats.openProposal("chu-tich")).body)).toContain("vai trò đã chuyển");
    // Resubmitting changes nothing. The chairman returns by the same procedure 30 days later.
    await seats.answer("chu-tich", "agreed");
    expect(recipientsOf("seat-changed")).toHaveLength(2);
    deps.setNow("2022-11-09T03:00:00.000Z");
    const back = {
      ...takeoverForm,
      from: next,
      name: "Nguyễn Văn Ký",
      email: "chutich@vca.example",
    };
    await seats.propose(admin, "chairman", back);
    await seats.answer(next, "agreed");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
  });

  it("is final once refused, and the proposer is notified", async () => {
    await addSecondAdministrator();
    await seats.propose(admin, "chairman", takeoverForm);
    expect(seats.approversAsked()).toEqual(["chu-tich", "admin-2"]);
    await seats.answer("chu-tich", "refused");
    await seats.answer("admin-2", "agreed");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect(recipientsOf("seat-refused")).toEqual(["admin@vca.example"]);
    expect(String((await seats.openProposal("admin-2")).body)).toContain("Không được đồng ý");
  });

  it("records one outcome for two concurrent answers", async () => {
    await addSecondAdministrator();
    await seats.propose(admin, "chairman", takeoverForm);
    await Promise.all([seats.answer("chu-tich", "refused"), seats.answer("admin-2", "agreed")]);
    const [holder] = await seats.holders("chairman");
    const page = String((await seats.openProposal("admin-2")).body);
    expect(page).toContain(holder === "chu-tich" ? "Không được đồng ý" : "vai trò đã chuyển");
    const answers = (await deps.seatChanges.listEvents()).filter(({ kind }) => kind === "refused" || kind === "passed");
    expect(answers).toHaveLength(1);
  });

  it("does not happen after the proposal expires, or for an invalid answer", async () => {
    await seats.propose(admin, "chairman", takeoverForm);
    await expect(seats.answer("chu-tich", "Agreed")).rejects.toMatchObject({
      name: "InvalidInput",
    });
    deps.setNow("2022-10-18T03:00:00.000Z");
    await seats.answer("chu-tich", "agreed");
    expect(await seats.holders("chairman")).toEqual(["chu-tich"]);
    expect(String((await seats.openProposal("chu-tich")).body)).toContain("đã hết hạn");
  });

  it("needs another person's approval for a move to the proposer's own second address", async () => {
    const own = { from: "admin", name: "Trần Quản", email: "quan@elsewhere.example" };
    await seats.propose(admin, "administrator", own);
    // The only administrator: the chairman and the chair of the council are asked instead.
    expect(seats.approversAsked()).toEqual(["chu-tich", "council-1"]);
    await seats.answer("council-1", "agreed");
    expect(await seats.holders("administrator")).not.toContain("admin");
  });

  it("cannot be approved by an account with the proposer's name or mailbox", async () => {
    await addSecondAdministrator();
    for (const duplicate of [
      { id: "admin-2", name: "TRAN QUAN", email: "tq@elsewhere.example" },
      { id: "admin-2", name: "Ai khác", email: "admin+2@vca.example" },
    ]) {
      await deps.importRegistryFile(RegistryFile.parse({ people: [duplicate] }));
      await seats.propose(admin, "chairman", { ...takeoverForm, email: `to-${duplicate.email}` });
    }
    expect(seats.approversAsked()).toEqual(["chu-tich", "chu-tich"]);
  });

  it("cannot be approved by a pair in which one recently appointed the other", async () => {
    await addSecondAdministrator();
    const friend = { from: "admin-2", name: "Bạn", email: "ban@elsewhere.example" };
    await seats.propose(admin, "administrator", friend);
    expect(seats.approversAsked()).toEqual(["admin-2"]);
    await seats.answer("admin-2", "agreed");
    const { id } = (await deps.registry.findPersonByEmail(friend.email))!;
    await seats.propose(admin, "chairman", takeoverForm);
    await seats.propose(await seats.viewer(id), "chairman", {
      ...takeoverForm,
      email: "x@y.example",
    });
    expect(seats.approversAsked()).toEqual(["admin-2", "chu-tich", "chu-tich"]);
    deps.setNow("2022-11-20T03:00:00.000Z");
    await seats.propose(admin, "chairman", { ...takeoverForm, email: "z@y.example" });
    expect(seats.approversAsked().slice(3)).toEqual(["chu-tich", id]);
  });

  it("creates one proposal when the form is submitted twice", async () => {
    await seats.propose(admin, "desk", { ...takeoverForm, from: "desk" });
    await seats.propose(admin, "desk", { ...takeoverForm, from: "desk" });
    expect(await deps.seatChanges.listPending()).toHaveLength(1);
    expect(seats.approversAsked()).toEqual(["desk"]);
  });

  it("queues both emails even if the process dies right after the handover", async () => {
    await seats.propose(admin, "chairman", takeoverForm);
    const written: (readonly Mail[])[] = [];
    const handOverSeat = async (...args: Parameters<Deps["registry"]["handOverSeat"]>) => {
      await deps.registry.handOverSeat(...args);
      written.push(args[3]?.mails ?? []);
      throw new Unavailable("the host has ended");
    };
    const crashing = seatChangeDriver({ ...deps, registry: { ...deps.registry, handOverSeat } });
    await expect(crashing.answer("chu-tich", "agreed")).rejects.toMatchObject({
      name: "Unavailable",
    });
    expect(written.flat().map(({ to }) => to.email)).toEqual(["chutich@vca.example", takeoverForm.email]);
    const table = dynamoWorkTable(localConfig.tables.work);
    const ids = written.flat().map(({ id }) => keys.mail(id));
    const records = await table.getMany(MailRecord, ids);
    expect(records.map(({ state }) => state)).toEqual(["pending", "pending"]);
  });

  it("requires a reason", async () => {
    const reply = await seats.propose(admin, "chairman", { ...takeoverForm, reason: " " });
    const link = parse(String(reply.body)).querySelector("#errors a")?.getAttribute("href");
    expect([reply.status, link]).toEqual([422, "#reason"]);
  });
});
