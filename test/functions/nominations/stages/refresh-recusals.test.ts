// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { registrySheetDriver } from "#test/functions/registry/import/registry-sheet-fixture.ts";
import { seatChangeDriver } from "#test/functions/registry/seat-change-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

/** Lan reviews the dossier of HTX Pô Kô, whose officer is Hoa. */
const lan = { name: "Y Lan", email: "lan@kontum.example" };
/** The forms refuse to make a reviewer's own account an officer. */
const secondAccount = { ...lan, email: "lan@nha.example" };
const officerSeat = { organisation: "htx-po-ko", role: "officer" };
const reason = "Theo công văn số 12";

const signIn = (personId: string) => seatChangeDriver(deps).viewer(personId);
const post = async (personId: string, params: Record<string, string>, fields: Record<string, string>) =>
  aSignedInRequest(await signIn(personId), { method: "POST", params, form: new URLSearchParams(fields) });
const makeOfficer = (personId: string, organisationId: string, term = {}) =>
  deps.importRegistryFile(
    RegistryFile.parse({ roles: [{ personId, role: "officer", organisationId, from: "2020-01-01", ...term }] }),
  );
const hasReviewTask = async (personId = "lan") =>
  (await loadTasks(deps, await signIn(personId))).rows.some(({ kind }) => kind === "review");
const listAlerted = () => deps.mails.filter(({ kind }) => kind === "review-recused").map(({ to }) => to.personId);
const appoint = async (organisation: string, person: typeof lan) =>
  appointPerson(deps, await post("admin", { organisation }, { role: "officer", ...person, reason }));
const rename = async (person: string, fields: typeof lan) =>
  correctPerson(deps, await post("admin", { person }, { ...fields, reason }));
const nameOfficersStandIn = async (from: string) => {
  await makeOfficer("lan", "htx-khac");
  const fields = { seat: "officer@htx-khac", name: "Y Hoa", email: "hoa@poko.example", from, until: "20/10/2022" };
  return nameStandIn(deps, await post("lan", {}, fields));
};
const sweepNextDay = () => {
  deps.setNow("2022-10-10T17:05:00.000Z");
  return sweepDeadlines(deps);
};

describe("a reviewer who gains a conflict of interest while a review waits", () => {
  it.each(
    Object.entries({
      "her second account is appointed the unit's officer": () => appoint("htx-po-ko", secondAccount),
      "the officer's seat is handed over to that account": async () =>
        handOverRole(deps, await post("admin", officerSeat, { from: "hoa", ...secondAccount, reason })),
      "she names the officer as her stand-in for another seat": () => nameOfficersStandIn("10/10/2022"),
      "that stand-in's term begins later": () => nameOfficersStandIn("17/10/2022"),
      "the officer's name is corrected to hers": () => rename("hoa", { ...lan, email: "hoa@poko.example" }),
      "the sweep follows a spreadsheet that makes that account the officer": async () => {
        const sheets = registrySheetDriver(deps);
        const rows = await sheets.download("admin", "province=Kon Tum");
        const row = { ...rows.find(({ id }) => id === "htx-po-ko"), officers: lan.name, emails: secondAccount.email };
        const { path } = await sheets.upload("admin", [row]);
        await sheets.review("admin", path, reason);
        await sweepDeadlines(deps);
      },
      "her term as officer begins overnight": async () => {
        await makeOfficer("lan", "htx-po-ko", { from: "2022-10-11" });
        await sweepNextDay();
      },
    }),
  )("loses its task, and the desk is told once, when %s", async (_cause, change) => {
    await deps.nominate(1);
    await change();
    expect([await hasReviewTask(), listAlerted()]).toEqual([false, ["desk"]]);
    await sweepDeadlines(deps);
    expect(listAlerted()).toEqual(["desk"]);
  });

  it("includes a reviewer who stands in for the unit's new officer", async () => {
    const term = { role: "reviewer", until: "2022-10-20", isStandIn: true, givenBy: ["khac"] };
    await deps.registry.saveEdit(
      { roles: [{ personId: "binh", organisationId: "lm-kon-tum", from: "2022-10-01", ...term }] },
      { kind: "corrected", actor: { kind: "system" }, facts: {} },
    );
    await deps.nominate(1);
    expect(await hasReviewTask("binh")).toBe(true);
    await appoint("htx-po-ko", { name: "Người khác", email: "khac@example.com" });
    expect([await hasReviewTask("binh"), await hasReviewTask()]).toEqual([false, true]);
  });

  it("keeps the reviews of other units, which are not written to", async () => {
    const { version } = await deps.nominate(1);
    await appoint("htx-khac", secondAccount);
    await sweepDeadlines(deps);
    expect([await hasReviewTask(), listAlerted(), (await deps.nomination(1)).version]).toEqual([true, [], version]);
  });
});

describe("a reviewer whose conflict of interest ends while a review waits", () => {
  it.each(
    Object.entries({
      "her seat as officer is ended": async () =>
        endRole(deps, await post("admin", officerSeat, { from: "lan", until: "09/10/2022", reason })),
      "she hands that seat over": async () =>
        handOverRole(
          deps,
          await post("admin", officerSeat, { from: "lan", name: "Y Mai", email: "mai@poko.example", reason }),
        ),
    }),
  )("gets its task when %s", async (_cause, change) => {
    await makeOfficer("lan", "htx-po-ko");
    await deps.nominate(1);
    expect(await hasReviewTask()).toBe(false);
    await change();
    expect(await hasReviewTask()).toBe(true);
  });

  it("gets its task when her term as officer runs out", async () => {
    await makeOfficer("lan", "htx-po-ko", { until: "2022-10-10" });
    await deps.nominate(1);
    await sweepNextDay();
    expect(await hasReviewTask()).toBe(true);
  });

  it("gets its task when the officer's name is no longer mistyped as hers", async () => {
    const hoa = { name: "Y Hoa", email: "hoa@poko.example" };
    await rename("hoa", { ...hoa, name: lan.name });
    await deps.nominate(1);
    expect(await hasReviewTask()).toBe(false);
    await rename("hoa", hoa);
    expect(await hasReviewTask()).toBe(true);
  });
});
