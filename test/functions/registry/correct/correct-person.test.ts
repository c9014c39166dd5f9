import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { digest } from "../../../../functions/adapters/dynamodb/keys.ts";
import { checkSeats } from "../../../../functions/audit/check-seats.rules.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { answerProposal } from "../../../../functions/registry/agree/answer-proposal.ts";
import { correctPerson } from "../../../../functions/registry/correct/correct-person.ts";
import { showSeatLog } from "../../../../functions/registry/log/show-seat-log.ts";
import { nationalAllianceId } from "../../../../schemas/catalogue/national-alliance.ts";
import { reviewVisit, seatVisit, visitBy } from "../../../support/a-request.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented, signedIn } from "../../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

const correct = async (person: string, fields: Readonly<Record<string, string>>, by = "admin") => {
  const { name = "", email = "" } = (await world.registry.person(person)) ?? {};
  const typed = { name, email, was: email, shown: "1", reason: "Đổi hộp thư cơ quan", ...fields };
  return correctPerson(world)(
    visitBy(signedIn(by), {
      method: "POST",
      path: `/registry/people/${person}`,
      params: { person },
      form: new URLSearchParams(typed),
    }),
  );
};
const told = () =>
  world.mails.filter(({ id }) => id.startsWith("record-corrected")).map(({ to }) => to.email);
const problem = async (reply: ReturnType<typeof correct>) =>
  /href="#(\w+)"/.exec(String((await reply).body).split('id="errors"')[1] ?? "")?.[1];

describe("an address that is corrected", () => {
  it("gets new links for what waits, voids the old ones, and both addresses are told, once", async () => {
    await world.nominate(1);
    const [old = ""] = world.tokens("lan");
    const moved = { email: "lan@lmhtx-kontum.example", was: "lan@kontum.example" };
    expect((await correct("lan", moved)).status).toBe(303);
    expect((await correct("lan", moved)).status).toBe(303);
    expect(told()).toEqual(["lan@kontum.example", "lan@lmhtx-kontum.example"]);
    const dead = await reviewDossier(world)(reviewVisit(old, { answer: "approve" }));
    expect(dead.status).toBe(410);
    const [, next = "", ...more] = world.tokens("lan");
    expect(more).toEqual([]);
    expect((await reviewDossier(world)(reviewVisit(next, { answer: "approve" }))).status).toBe(303);
  });

  it("stays corrected when the registry file is loaded again that says it as before", async () => {
    await correct("lan", { name: "Y Lan Anh", email: "lan.anh@kontum.example" });
    const file = { ...invented, seasons: invented.seasons.slice(1) };
    await world.registry.load({ ...file, roles: file.roles.slice(1) });
    expect(await world.registry.person("lan")).toMatchObject({ name: "Y Lan Anh" });
    const said = file.people.map((one) => (one.id === "lan" ? { ...one, name: "Lan Hai" } : one));
    await world.registry.load({ ...file, people: said });
    expect(await world.registry.person("lan")).toMatchObject({ name: "Lan Hai" });
  });

  it("is an officer's for whoever keeps the province, and nobody else's there", async () => {
    expect((await correct("hoa", { name: "Y Hoa Mai" }, "lan")).status).toBe(303);
    for (const [person, by] of [
      ["hoa", "binh"],
      ["an-kon-tum", "lan"],
      ["hoa", "khac"],
    ] as const)
      await expect(correct(person, { name: "X" }, by)).rejects.toThrow(/./);
  });

  it("must be free, and takes a reason", async () => {
    expect(await problem(correct("lan", { email: "binh@gialai.example" }))).toBe("email");
    expect(await problem(correct("lan", { reason: "" }))).toBe("reason");
  });
});

describe("the record of somebody who decides or votes", () => {
  const today = () => world.clock.now().slice(0, 10);
  const next = { name: "Nguyễn Văn Ký", email: "ky@elsewhere.example" };

  it("is corrected only by a second word, to which the address of before may give it", async () => {
    const reply = await correct("chu-tich", next);
    expect(reply.headers?.["location"]).toMatch(/^\/registry\?proposed=/);
    expect(await world.registry.person("chu-tich")).toMatchObject({ email: "chutich@vca.example" });
    const asked = world.mails.filter(({ kind }) => kind === "seat-proposed");
    // Besides the chairman, whose address may be the mistake, the chair of the council.
    expect(asked.map(({ to }) => to.personId)).toEqual(["chu-tich", "council-1"]);
    expect(asked[0]?.text.replaceAll(/\s+/g, " ")).toContain("Sửa thành: Nguyễn Văn Ký, ky@");
    const token = world.mailedTokens("seat", "chu-tich")[0] ?? "";
    await answerProposal(world)(seatVisit(token, { answer: "agreed" }));
    expect(await world.registry.person("chu-tich")).toMatchObject(next);
    expect(told()).toEqual(["chutich@vca.example", "ky@elsewhere.example"]);
    expect(String((await answerProposal(world)(seatVisit(token))).body)).toContain("đã được sửa");

    const log = String((await showSeatLog(world)(visitBy(signedIn("admin")))).body);
    expect(log).toContain("chutich@vca.example → Nguyễn Văn Ký, ky@elsewhere.example");
    const events = await world.seatChanges.log();
    const seat = { role: "chairman", organisationId: nationalAllianceId } as const;
    const [held] = await world.registry.holdersOf(seat, today());
    const decider = { ...held!.role, email: held!.person.email };
    const checks = checkSeats(
      { events, end: await world.seatChanges.end() },
      [decider],
      today(),
      digest,
    );
    expect(checks.flatMap(({ differences }) => differences).join()).not.toContain("chairman");
  });

  it("stays when the second person says no", async () => {
    await correct("an-kon-tum", { email: "an@elsewhere.example" });
    const token = world.mailedTokens("seat", "desk")[0] ?? "";
    await answerProposal(world)(seatVisit(token, { answer: "refused" }));
    expect(await world.registry.person("an-kon-tum")).toMatchObject({
      email: "an@kon-tum.example",
    });
    expect(world.mails.at(-1)?.subject).toContain("sửa thông tin của An kon-tum");
  });
});
