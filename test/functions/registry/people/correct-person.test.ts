// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { checkSeats } from "#functions/audit/checks/check-seats.rules.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aReviewRequest, aSeatRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const correct = async (person: string, fields: Readonly<Record<string, string>>, by = "admin", using = deps) => {
  const { name = "", email = "" } = (await deps.registry.findPerson(person)) ?? {};
  const formInput = {
    name,
    email,
    was: email,
    shown: "1",
    reason: "Đổi hộp thư cơ quan",
    ...fields,
  };
  return correctPerson(
    using,
    aSignedInRequest(signedInAs(by), {
      method: "POST",
      path: `/registry/people/${person}`,
      params: { person },
      form: new URLSearchParams(formInput),
    }),
  );
};
const notifiedAddresses = () =>
  deps.mails.filter(({ id }) => id.startsWith("record-corrected")).map(({ to }) => to.email);
const listDigestAddresses = () =>
  deps.mails.filter(({ kind, to }) => kind === "daily" && to.personId === "lan").map(({ to }) => to.email);
const firstErrorField = async (reply: ReturnType<typeof correct>) =>
  /href="#(\w+)"/.exec(String((await reply).body).split('id="errors"')[1] ?? "")?.[1];

describe("correcting a person's email address", () => {
  it("sends new links for pending work, voids the old ones, and notifies both addresses once", async () => {
    await deps.nominate(1);
    const [old = ""] = deps.tokens("lan");
    const moved = { email: "lan@lmhtx-kontum.example", was: "lan@kontum.example" };
    expect((await correct("lan", moved)).status).toBe(303);
    expect((await correct("lan", moved)).status).toBe(303);
    expect(notifiedAddresses()).toEqual(["lan@kontum.example", "lan@lmhtx-kontum.example"]);
    const staleReply = await reviewDossier(deps, aReviewRequest(old, { answer: "approve" }));
    expect(staleReply.status).toBe(410);
    const [, next = "", ...others] = deps.tokens("lan");
    expect(others).toEqual([]);
    expect((await reviewDossier(deps, aReviewRequest(next, { answer: "approve" }))).status).toBe(303);
  });

  it("sends the reviewer's link with the next sweep if the request dies after its first write", async () => {
    await deps.nominate(1);
    const email = "lan@lmhtx-kontum.example";
    await cutOff(deps, "registry.saveEdit", (dying) => correct("lan", { email }, "admin", dying));
    await sweepLater(deps);

    expect(listDigestAddresses()).toEqual(["lan@kontum.example", email]);
    const approval = aReviewRequest(deps.tokens("lan").at(-1)!, { answer: "approve" });
    expect((await reviewDossier(deps, approval)).status).toBe(303);
  });

  it("sends one link for each change, although the sweep comes on the next day", async () => {
    await deps.nominate(1);
    deps.setNow("2022-10-10T16:59:00.000Z");
    const addresses = ["nham@kontum.example", "lan@kontum.example"];
    for (const email of addresses) await correct("lan", { email });
    await sweepLater(deps);
    expect(listDigestAddresses().slice(1)).toEqual(addresses);
  });

  it("does not repeat a link that the day's digest has brought to the new address", async () => {
    await correct("lan", { email: "moi@kontum.example" });
    deps.setNow("2022-10-10T08:00:00.000Z");
    await deps.nominate(1);
    await sweepLater(deps);
    expect(listDigestAddresses()).toEqual(["moi@kontum.example"]);
  });

  it("survives reloading a registry file whose entry is unchanged", async () => {
    await correct("lan", { name: "Y Lan Anh", email: "lan.anh@kontum.example" });
    const file = { ...sampleRegistry, seasons: sampleRegistry.seasons.slice(1) };
    await deps.importRegistryFile({ ...file, roles: file.roles.slice(1) });
    expect(await deps.registry.findPerson("lan")).toMatchObject({ name: "Y Lan Anh" });
    const editedPeople = file.people.map((one) => (one.id === "lan" ? { ...one, name: "Lan Hai" } : one));
    await deps.importRegistryFile({ ...file, people: editedPeople });
    expect(await deps.registry.findPerson("lan")).toMatchObject({ name: "Lan Hai" });
  });

  it("is allowed to a provincial reviewer only for officers of that province", async () => {
    expect((await correct("hoa", { name: "Y Hoa Mai" }, "lan")).status).toBe(303);
    for (const [person, by, refusal] of [
      ["hoa", "binh", "NotFound"],
      ["an-kon-tum", "lan", "Forbidden"],
      ["hoa", "khac", "Forbidden"],
    ] as const)
      await expect(correct(person, { name: "X" }, by)).rejects.toMatchObject({ name: refusal });
    expect(await deps.registry.findPerson("hoa")).toMatchObject({ name: "Y Hoa Mai" });
  });

  it("requires an unused address and a reason", async () => {
    expect(await firstErrorField(correct("lan", { email: "binh@gialai.example" }))).toBe("email");
    expect(await firstErrorField(correct("lan", { reason: "" }))).toBe("reason");
  });
});

describe("the record of a decision-maker or voter", () => {
  const today = () => deps.clock.now().slice(0, 10);
  const next = { name: "Nguyễn Văn Ký", email: "ky@elsewhere.example" };

  it("is corrected only with a second approval, which may come from the old address", async () => {
    const reply = await correct("chu-tich", next);
    expect(reply.headers?.["location"]).toMatch(/^\/registry\?proposed=/);
    expect(await deps.registry.findPerson("chu-tich")).toMatchObject({
      email: "chutich@vca.example",
    });
    const approvalMails = deps.mails.filter(({ kind }) => kind === "seat-proposed");
    // The council's chair is asked too, because the chairman's address may be the mistake.
    expect(approvalMails.map(({ to }) => to.personId)).toEqual(["chu-tich", "council-1"]);
    expect(approvalMails[0]?.text.replaceAll(/\s+/g, " ")).toContain("Sửa thành: Nguyễn Văn Ký, ky@");
    const token = deps.mailedTokens("seat", "chu-tich")[0] ?? "";
    await answerProposal(deps, aSeatRequest(token, { answer: "agreed" }));
    expect(await deps.registry.findPerson("chu-tich")).toMatchObject(next);
    expect(notifiedAddresses()).toEqual(["chutich@vca.example", "ky@elsewhere.example"]);
    expect(String((await answerProposal(deps, aSeatRequest(token))).body)).toContain("đã được sửa");

    const log = String((await showSeatLog(deps, aSignedInRequest(signedInAs("admin")))).body);
    expect(log).toContain("chutich@vca.example → Nguyễn Văn Ký, ky@elsewhere.example");
    const events = await deps.seatChanges.listEvents();
    const seat = { role: "chairman", organisationId: nationalAllianceId } as const;
    const [held] = await deps.registry.listSeatHolders(seat, today());
    const decider = { ...held!.role, email: held!.person.email };
    const checks = checkSeats({ events, end: await deps.seatChanges.getLogHead() }, [decider], today(), sha256Hex);
    expect(checks.flatMap(({ differences }) => differences).join()).not.toContain("chairman");
  });

  it("is unchanged when the second approver refuses", async () => {
    await correct("an-kon-tum", { email: "an@elsewhere.example" });
    const token = deps.mailedTokens("seat", "desk")[0] ?? "";
    await answerProposal(deps, aSeatRequest(token, { answer: "refused" }));
    expect(await deps.registry.findPerson("an-kon-tum")).toMatchObject({
      email: "an@kon-tum.example",
    });
    expect(deps.mails.at(-1)?.subject).toContain("sửa thông tin của An kon-tum");
  });
});

describe("a phone number that is corrected together with a name", () => {
  const fields = { name: "Tên Mới", phone: "0912345678" };

  it.each([
    ["the correction", "lan", "registry.saveEdit"],
    ["the proposal", "chu-tich", "seatChanges.save"],
  ] as const)("is saved with %s", async (_case, id, lastCall) => {
    await deps.registry.savePhone(id, "0905111222");
    await cutOff(deps, lastCall, (dying) => correct(id, fields, "admin", dying));
    expect(await deps.registry.findPerson(id)).toMatchObject({ phone: fields.phone });
  });

  it("is saved if the proposal was already made", async () => {
    await correct("chu-tich", fields);
    await correct("chu-tich", { ...fields, phone: "0905111222" });
    expect(await deps.registry.findPerson("chu-tich")).toMatchObject({ phone: "0905111222" });
  });
});
