// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { anAcceptedFile, aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { registrySheetDriver } from "../import/registry-sheet-fixture.ts";

const [id, unitId, award] = [anId("n", 1), "htx-po-ko", "MERIT_CHAIR"] as const;

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  const seasons = sampleRegistry.seasons.map((season) => ({ ...season, awards: [award] }));
  deps = await deskFixture({ ...sampleRegistry, seasons });
  await deps.nominations.save({
    after: aDraft({ id, award, seasonId: "dot-xuat", achievements: "Tăng 20 %" }),
    events: [],
    files: getAward(award).required.map((slot) => anAcceptedFile(id, slot)),
  });
});
afterEach(() => deps.close());

const submit = (using = deps) =>
  submitDossier(using, { nominationId: id, seat: signedInAs("hoa").seats[0]!, seenVersion: 1 });

function endUnit(using = deps) {
  const form = new URLSearchParams({
    kind: "cooperative",
    name: "HTX Pô Kô",
    province: "Kon Tum",
    place: "",
    until: "2022-10-09",
    reason: "Giải thể",
  });
  const params = { organisation: unitId };
  return editOrganisation(using, aSignedInRequest(signedInAs("lan"), { method: "POST", params, form }));
}

/** Lets another request finish between a request's checks and its write. */
const overtakenBy =
  <Args extends unknown[], Result>(other: () => Promise<unknown>, write: (...args: Args) => Promise<Result>) =>
  async (...args: Args) => {
    await withRequestCache(other);
    return write(...args);
  };

const loadOutcome = async () => ({
  dossier: (await deps.nominations.find(id))?.state,
  until: (await deps.registry.findOrganisation(unitId))?.until,
});

it("does not end a unit that submits at that instant", async () => {
  const saveEdit = overtakenBy(submit, deps.registry.saveEdit);
  const reply = await endUnit({ ...deps, registry: { ...deps.registry, saveEdit } });
  expect(await loadOutcome()).toEqual({ dossier: "in-stage", until: undefined });
  expect(String(reply.body)).toContain("còn 1 hồ sơ chưa có kết quả");
});

it("does not submit for a unit that is ended at that instant", async () => {
  const save = overtakenBy(endUnit, deps.nominations.save);
  const { outcome } = await submit({ ...deps, nominations: { ...deps.nominations, save } });
  expect(await loadOutcome()).toEqual({ dossier: "draft", until: "2022-10-09" });
  expect(outcome).toBe("changed-meanwhile");
});

it("ends a unit once its dossier is closed", async () => {
  await submit();
  const before = (await deps.nominations.find(id))!;
  const after = { ...before, state: "closed", ending: "withdrawn" } as const;
  await deps.nominations.save({ before, after, events: [] });
  await endUnit();
  expect(await loadOutcome()).toEqual({ dossier: "closed", until: "2022-10-09" });
});

it("refuses a sheet that ends a unit which has submitted since the preview", async () => {
  const sheets = registrySheetDriver(deps);
  const row = (await sheets.download("lan")).find(({ name }) => name === "HTX Pô Kô");
  const { path } = await sheets.upload("lan", [{ ...row, until: "09/10/2022" }]);
  await submit();
  const { status } = await sheets.review("lan", path, "Rà soát quý IV");
  await deps.registrySheets.resumeImport(60);
  expect(await loadOutcome()).toEqual({ dossier: "in-stage", until: undefined });
  expect(status).toBe(409);
});
