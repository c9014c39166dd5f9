import { afterEach, beforeEach, expect, it } from "vitest";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { appointPerson } from "../../../../functions/registry/appoint/appoint-person.ts";
import { verifySeats } from "../../../../functions/audit/verify-seats.ts";
import { Forbidden } from "../../../../functions/platform/pure/errors.ts";
import { nationalAllianceId } from "../../../../schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import type { RoleName } from "../../../../schemas/registry.ts";
import { reviewVisit, visitBy } from "../../../support/a-request.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented, signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";
import { changing } from "../a-registry.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeEach(async () => {
  world = await storedWorld();
});
afterEach(() => world.close());

const appoint = (organisation: string, role: RoleName, email: string, who = "admin", reason = "") =>
  appointPerson(world)(
    visitBy(signedIn(who), {
      method: "POST",
      params: { organisation },
      form: new URLSearchParams({ role, name: "Y Mai", email, reason }),
    }),
  );
const holders = async (organisationId: string, role: RoleName) =>
  (await world.registry.holdersOf({ role, organisationId }, "2022-10-10")).map(
    ({ person }) => person.email,
  );

it("gives a cooperative its officer, by whoever keeps the province, once and with one mail", async () => {
  const reply = await appoint("htx-kon-tum", "officer", "Mai@kontum.example", "lan");
  expect(reply.status).toBe(303);
  expect((await appoint("htx-kon-tum", "officer", "mai@kontum.example", "lan")).status).toBe(303);
  expect(await holders("htx-kon-tum", "officer")).toEqual(["mai@kontum.example"]);
  expect(world.mails.map(({ to, subject }) => [to.email, subject])).toEqual([
    ["mai@kontum.example", "Ông/bà nhận vai trò Cán bộ lập hồ sơ"],
  ]);
  const log = await world.seatChanges.log();
  expect(log.at(-1)).toMatchObject({ kind: "appointed", actor: { personId: "lan" } });
});

it("lets nobody but an administrator give more than the officer's role", async () => {
  expect((await appoint("htx-kon-tum", "reviewer", "mai@x.example", "lan")).status).toBe(422);
  await expect(appoint("lm-kon-tum", "reviewer", "mai@x.example", "lan")).rejects.toMatchObject({
    name: "Forbidden",
  });
  expect((await appoint("lm-kon-tum", "reviewer", "mai@x.example")).status).toBe(303);
});

it("adds somebody who decides only when a second person agrees, who reads why", async () => {
  const email = "mai@x.example";
  expect((await appoint(nationalAllianceId, "administrator", email)).status).toBe(422);
  const reason = "Phân công ngày 10/10/2022";
  const asked = await appoint(nationalAllianceId, "administrator", email, "admin", reason);
  expect(asked.headers?.["location"]).toMatch(/^\/registry\?proposed=/);
  await appoint(nationalAllianceId, "administrator", email, "admin", reason);
  const seats = changing(world);
  expect(seats.asked()).toEqual(["chu-tich", "council-1"]);
  expect(await holders(nationalAllianceId, "administrator")).toEqual(["admin@vca.example"]);

  expect(String((await seats.look("chu-tich")).body)).toContain(reason);
  await seats.answer("chu-tich", "agreed");
  await seats.answer("chu-tich", "agreed");
  expect(await holders(nationalAllianceId, "administrator")).toContain(email);
  expect(String((await seats.look("council-1")).body)).toContain("vai trò đã được giao");
  expect(world.mails.filter(({ to }) => to.email === email)).toHaveLength(1);
  expect((await verifySeats(world)()).flatMap(({ differences }) => differences)).toEqual([]);
});

it("leaves an alliance with one vote in its cluster", async () => {
  const reply = await appoint("lm-gia-lai", "cluster-voter", "mai@x.example");
  expect(reply.status).toBe(422);
  expect(String(reply.body)).toContain("Mỗi Liên minh có một phiếu trong cụm");
});

it("gives no role by an address that is somebody else's, and no person the votes of two alliances", async () => {
  const named = await appoint("lm-kon-tum", "reviewer", "binh@gialai.example");
  expect(named.status).toBe(422);
  expect(String(named.body)).toContain("trong danh bạ là của Rơ Châm Bình");
  const unvoted = invented.roles.filter(({ role }) => role !== "cluster-voter");
  await world.close();
  world = await storedWorld(RegistryFile.parse({ ...invented, roles: unvoted }));
  const reason = "Phân công ngày 10/10/2022";
  await appoint("lm-kon-tum", "cluster-voter", "mai@x.example", "admin", reason);
  await changing(world).answer("desk", "agreed");
  expect(await holders("lm-kon-tum", "cluster-voter")).toEqual(["mai@x.example"]);
  const twice = await appoint("lm-gia-lai", "cluster-voter", "mai@x.example", "admin", reason);
  expect(String(twice.body)).toContain("Y Mai đã bỏ phiếu cho một Liên minh khác");
});

it("lets nobody but an administrator name who nominates for an alliance or its units", async () => {
  await expect(appoint(nationalAllianceId, "officer", "mai@x.example", "desk")).rejects.toThrow(
    Forbidden,
  );
});

it("lets the first administrator fill every seat of a new system, and the log names those that decide", async () => {
  await world.close();
  const alone = invented.roles.filter(({ role }) => role === "administrator");
  world = await storedWorld(RegistryFile.parse({ ...invented, roles: alone }));
  for (const role of ["chairman", "council-chair", "desk", "council-member"] as const) {
    const email = `${role}@vca.example`;
    expect((await appoint(nationalAllianceId, role, email)).status).toBe(303);
    expect(await holders(nationalAllianceId, role)).toEqual([email]);
  }
  const seats = (await world.seatChanges.log()).map(({ facts }) => facts["seats"] ?? "");
  expect(seats.join("\n")).toContain("chairman@vca.example");
});

it("tells whoever gets a role at once what waits for it, and nobody twice", async () => {
  await world.close();
  const roles = invented.roles.filter(({ personId }) => personId !== "lan");
  const desk = await deskWorld(RegistryFile.parse({ ...invented, roles }));
  world = desk;
  await desk.nominate(1);
  expect(desk.mailedTokens("review")).toEqual([]);
  await appoint("lm-kon-tum", "reviewer", "mai@x.example");
  await appoint("lm-kon-tum", "reviewer", "mai@x.example");
  const { id = "" } = (await desk.registry.personByEmail("mai@x.example")) ?? {};
  expect(desk.mailedTokens("review")).toHaveLength(1);
  await appoint("lm-kon-tum", "reviewer", "moi@x.example");
  expect(desk.mailedTokens("review")).toHaveLength(2);
  const [address = ""] = desk.tokens(id);
  const reply = await reviewDossier(desk)(reviewVisit(address, { answer: "approve" }));
  expect(reply.status).toBe(303);
});
