// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { verifySeats } from "#functions/audit/verify/verify-seats.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { aReviewRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { visitNational } from "#test/support/one-province.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { seatChangeDriver } from "../../seat-change-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const appoint = (organisation: string, role: RoleName, email: string, who = "admin", reason = "") =>
  appointPerson(
    deps,
    aSignedInRequest(signedInAs(who), {
      method: "POST",
      params: { organisation },
      form: new URLSearchParams({ role, name: "Y Mai", email, reason }),
    }),
  );
const holderEmails = async (organisationId: string, role: RoleName) =>
  (await deps.registry.listSeatHolders({ role, organisationId }, "2022-10-10")).map(({ person }) => person.email);

it("lets the province's reviewer appoint a cooperative's officer, once and with one email", async () => {
  const reply = await appoint("htx-kon-tum", "officer", "Mai@kontum.example", "lan");
  expect(reply.status).toBe(303);
  expect((await appoint("htx-kon-tum", "officer", "mai@kontum.example", "lan")).status).toBe(303);
  expect(await holderEmails("htx-kon-tum", "officer")).toEqual(["mai@kontum.example"]);
  expect(deps.mails.map(({ to, subject }) => [to.email, subject])).toEqual([
    ["mai@kontum.example", "Ông/bà nhận vai trò Cán bộ lập hồ sơ"],
  ]);
  const log = await deps.seatChanges.listEvents();
  expect(log.at(-1)).toMatchObject({ kind: "appointed", actor: { personId: "lan" } });
});

it("does not let a reviewer appoint an officer in another province's cooperative", async () => {
  const appointInGiaLai = (who: string) => appoint("htx-gia-lai", "officer", "mai@gialai.example", who);
  await withoutWrites(deps, () => expect(appointInGiaLai("lan")).rejects.toThrow(NotFound));

  expect((await appointInGiaLai("binh")).status).toBe(303);
  expect(await holderEmails("htx-gia-lai", "officer")).toEqual(["mai@gialai.example"]);
});

it("lets only an administrator grant roles other than officer", async () => {
  expect((await appoint("htx-kon-tum", "reviewer", "mai@x.example", "lan")).status).toBe(422);
  await expect(appoint("lm-kon-tum", "reviewer", "mai@x.example", "lan")).rejects.toMatchObject({
    name: "Forbidden",
  });
  expect((await appoint("lm-kon-tum", "reviewer", "mai@x.example")).status).toBe(303);
});

it("appoints to a decision-making seat only after a second person, shown the reason, approves", async () => {
  const email = "mai@x.example";
  expect((await appoint(nationalAllianceId, "administrator", email)).status).toBe(422);
  const reason = "Phân công ngày 10/10/2022";
  const proposed = await appoint(nationalAllianceId, "administrator", email, "admin", reason);
  expect(proposed.headers?.["location"]).toMatch(/^\/registry\?proposed=/);
  await appoint(nationalAllianceId, "administrator", email, "admin", reason);
  const seats = seatChangeDriver(deps);
  expect(seats.approversAsked()).toEqual(["chu-tich", "council-1"]);
  expect(await holderEmails(nationalAllianceId, "administrator")).toEqual(["admin@vca.example"]);

  expect(String((await seats.openProposal("chu-tich")).body)).toContain(reason);
  await seats.answer("chu-tich", "agreed");
  await seats.answer("chu-tich", "agreed");
  expect(await holderEmails(nationalAllianceId, "administrator")).toContain(email);
  expect(String((await seats.openProposal("council-1")).body)).toContain("vai trò đã được giao");
  expect(deps.mails.filter(({ to }) => to.email === email)).toHaveLength(1);
  expect((await verifySeats(deps)).flatMap(({ differences }) => differences)).toEqual([]);
});

it("limits an alliance to one vote in its cluster", async () => {
  const reply = await appoint("lm-gia-lai", "cluster-voter", "mai@x.example");
  expect(reply.status).toBe(422);
  expect(String(reply.body)).toContain("Mỗi Liên minh có một phiếu trong cụm");
});

it("refuses an address that belongs to another person, and one voter for two alliances", async () => {
  const named = await appoint("lm-kon-tum", "reviewer", "binh@gialai.example");
  expect(named.status).toBe(422);
  expect(String(named.body)).toContain("trong danh bạ là của Rơ Châm Bình");
  const rolesWithoutVoters = sampleRegistry.roles.filter(({ role }) => role !== "cluster-voter");
  await deps.close();
  deps = await storedFixture(RegistryFile.parse({ ...sampleRegistry, roles: rolesWithoutVoters }));
  const reason = "Phân công ngày 10/10/2022";
  await appoint("lm-kon-tum", "cluster-voter", "mai@x.example", "admin", reason);
  await seatChangeDriver(deps).answer("desk", "agreed");
  expect(await holderEmails("lm-kon-tum", "cluster-voter")).toEqual(["mai@x.example"]);
  const twice = await appoint("lm-gia-lai", "cluster-voter", "mai@x.example", "admin", reason);
  expect(String(twice.body)).toContain("Y Mai đã bỏ phiếu cho một Liên minh khác");
});

it("does not let the desk appoint an officer of the national alliance", async () => {
  await expect(appoint(nationalAllianceId, "officer", "mai@x.example", "desk")).rejects.toThrow(Forbidden);
});

it("lets the first administrator fill every seat of a new system, and logs the decision-making seats", async () => {
  await deps.close();
  const administratorRoles = sampleRegistry.roles.filter(({ role }) => role === "administrator");
  deps = await storedFixture(RegistryFile.parse({ ...sampleRegistry, roles: administratorRoles }));
  for (const role of ["chairman", "council-chair", "desk", "council-member"] as const) {
    const email = `${role}@vca.example`;
    expect((await appoint(nationalAllianceId, role, email)).status).toBe(303);
    expect(await holderEmails(nationalAllianceId, role)).toEqual([email]);
  }
  const seats = (await deps.seatChanges.listEvents()).map(({ facts }) => facts.seats ?? "");
  expect(seats.join("\n")).toContain("chairman@vca.example");
});

it("notifies a new role holder of pending work immediately, and only once", async () => {
  await deps.close();
  const roles = sampleRegistry.roles.filter(({ personId }) => personId !== "lan");
  const desk = await deskFixture(RegistryFile.parse({ ...sampleRegistry, roles }));
  deps = desk;
  await desk.nominate(1);
  expect(desk.mailedTokens("review")).toEqual([]);
  await appoint("lm-kon-tum", "reviewer", "mai@x.example");
  await appoint("lm-kon-tum", "reviewer", "mai@x.example");
  const { id = "" } = (await desk.registry.findPersonByEmail("mai@x.example")) ?? {};
  expect(desk.mailedTokens("review")).toHaveLength(1);
  await appoint("lm-kon-tum", "reviewer", "moi@x.example");
  expect(desk.mailedTokens("review")).toHaveLength(2);
  const [reviewPath = ""] = desk.tokens(id);
  const reply = await reviewDossier(desk, aReviewRequest(reviewPath, { answer: "approve" }));
  expect(reply.status).toBe(303);
});

const appointWithPhone = (organisation: string, role: RoleName, phone: string) => {
  const form = { role, phone, name: "Y Mai", email: "mai@x.example", reason: "Phân công" };
  return appointPerson(deps, visitNational("admin", { params: { organisation }, form }));
};
const readPhone = async () => (await deps.registry.findPersonByEmail("mai@x.example"))?.phone;

it("keeps the phone number through a second approval", async () => {
  await appointWithPhone(nationalAllianceId, "administrator", "0912345678");
  await seatChangeDriver(deps).answer("chu-tich", "agreed");
  expect(await readPhone()).toBe("0912345678");
});

it("fills in a holder's missing phone number, but replaces none", async () => {
  for (const phone of ["", "0912345678", "0987654321"]) await appointWithPhone("lm-kon-tum", "reviewer", phone);
  expect(await readPhone()).toBe("0912345678");
});
