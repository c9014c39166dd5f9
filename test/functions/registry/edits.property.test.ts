// @module-tag premerge

import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { loadPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { mergeAlliances } from "#functions/registry/merge/merge-alliances.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds, dayBefore, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { hashIssuedDocuments, nominees, type SeasonDeps, seasonSteps, unansweredId } from "./edited-season-fixture.ts";
import { registryFormDriver } from "./registry-forms.ts";

let deps: SeasonDeps;
beforeAll(async () => {
  deps = await voteFixture();
});
afterAll(() => deps.close());

/** Names that differ only in accents or in how "HTX" is written. */
const unitName = fc.constantFrom("HTX Đông Phú", "HTX Đồng Phú", "Hợp tác xã Dong Phu");
const place = fc.constantFrom("xã Đắk Hà", "xã Ia Chim");

const edit = fc.oneof(
  fc.record({
    kind: fc.constant("add"),
    name: unitName,
    place,
    registrationNumber: fc.constantFrom("", "6100 001", "6100 002"),
  }),
  fc.record({ kind: fc.constant("rename"), name: unitName }),
  fc.record({ kind: fc.constant("move"), place }),
  fc.record({
    kind: fc.constant("rename alliance"),
    name: fc.constantFrom("Liên minh A", "Liên minh B"),
  }),
  fc.record({ kind: fc.constant("merge units") }),
  fc.record({ kind: fc.constant("merge alliances") }),
  fc.record({
    kind: fc.constant("end role"),
    seat: fc.constantFrom(
      { role: "officer", organisation: "htx-po-ko", from: "hoa" },
      { role: "reviewer", organisation: "lm-kon-tum", from: "lan" },
      { role: "council-member", organisation: nationalAllianceId, from: "council-5" },
    ),
  }),
);
type Edit = typeof edit extends fc.Arbitrary<infer Value> ? Value : never;
type Fields = Readonly<Record<string, string>>;

const advance = (seconds: number) => {
  deps.setNow(addSeconds(deps.clock.now(), seconds));
};
const today = () => toLocalDate(deps.clock.now());

const post = (fields: Fields, params: Fields = {}) =>
  aSignedInRequest(signedInAs("admin"), {
    method: "POST",
    params,
    form: new URLSearchParams({ reason: "Rà soát danh bạ", distinct: "yes", ...fields }),
  });

async function correctUnit(organisation: string, change: Fields): Promise<void> {
  const { kind, name, place = "", until = "" } = (await deps.registry.findOrganisation(organisation))!;
  await editOrganisation(deps, post({ kind, name, place, until, ...change }, { organisation }));
}

/** Posts a form that needs a second approval, and has the chairman give it. */
async function propose(send: (shown: string) => Promise<unknown>): Promise<void> {
  const asked = deps.mailedTokens("seat", "chu-tich").length;
  await send(String((await deps.seatChanges.getLogHead()).version));
  if (deps.mailedTokens("seat", "chu-tich").length > asked) await registryFormDriver(deps).answer("chu-tich", "agreed");
}

async function mergeHighlands(shown: string): Promise<void> {
  const from = toLocalDate(addSeconds(deps.clock.now(), 86_400));
  const successor = { lead: "lm-gia-lai", name: "Liên minh HTX tỉnh Gia Lai", province: "Gia Lai" };
  const request = post({ ...successor, from, step: "merge", shown });
  for (const id of ["lm-kon-tum", "lm-gia-lai"]) request.form.append("members", id);
  await mergeAlliances(deps, request);
}

/** `added` maps each added unit's id to the input that it came from. */
async function apply(next: Edit, added: Map<string, string>): Promise<void> {
  switch (next.kind) {
    case "add": {
      const fields = { ...next, kind: "cooperative", province: "Lâm Đồng" };
      const { headers } = await editOrganisation(deps, post(fields, { organisation: "new" }));
      const id = headers?.["location"]?.match(/o-[0-9a-f]+/u)?.[0];
      if (id === undefined) return;
      const input = JSON.stringify(fields);
      expect(added.get(id) ?? input).toBe(input);
      expect(await deps.registry.findOrganisation(id)).toMatchObject({
        name: next.name,
        place: next.place,
      });
      added.set(id, input);
      return;
    }
    case "rename":
      return correctUnit("htx-po-ko", { name: next.name });
    case "move":
      return correctUnit("htx-po-ko", { place: next.place });
    case "rename alliance": {
      const alliance = await deps.registry.findOrganisation(nationalAllianceId);
      const organisations = [{ ...alliance, name: next.name }];
      return deps.importRegistryFile(RegistryFile.parse({ organisations }));
    }
    case "merge units": {
      const { name: heir } = (await deps.registry.findOrganisation("htx-po-ko"))!;
      return correctUnit("htx-khac", { until: today(), heir });
    }
    case "merge alliances":
      await propose(mergeHighlands);
      if (today() < "2022-10-12") advance(86_400);
      return;
    case "end role": {
      const { from, ...params } = next.seat;
      return propose((shown) => endRole(deps, post({ from, until: dayBefore(today()), shown }, params)));
    }
  }
}

/** After a sweep, the waiting dossier is a role holder's task, and no task is about an ended body. */
async function expectTasksToBeDoable(): Promise<void> {
  expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
  const subjectIds: string[] = [];
  for (const personId of ["lan", "binh", "hoa", "khac", "desk", "admin"]) {
    const viewer = await registryFormDriver(deps).viewer(personId);
    if (viewer.seats.length === 0) continue;
    const { rows } = await loadTasks(deps, viewer);
    subjectIds.push(...rows.flatMap(({ tasks }) => tasks.map(({ subject }) => subject.id)));
  }
  expect(subjectIds).toContain(unansweredId);
  const bodies = await deps.registry.findOrganisations(subjectIds);
  expect(bodies.filter((body) => !isInForce(body, today()))).toEqual([]);
}

it("keeps issued documents, separate records and doable tasks, whenever in a season the registry is edited", async () => {
  const reset = deps.keep();
  const length = seasonSteps.length;
  const editsAfterEachStep = fc.array(fc.array(edit, { maxLength: 3 }), {
    minLength: length,
    maxLength: length,
  });
  await fc.assert(
    fc.property(editsAfterEachStep, async (edits) => {
      reset();
      const added = new Map<string, string>();
      let issued: Record<string, string> = {};
      for (const [index, step] of seasonSteps.entries()) {
        await step(deps);
        issued = { ...(await hashIssuedDocuments(deps)), ...issued };
        for (const next of edits[index] ?? []) {
          advance(60);
          await apply(next, added);
        }
        advance(60);
        await expectTasksToBeDoable();
      }
      expect(Object.keys(issued).toSorted()).toEqual(["certificates", "minutes"]);
      expect(await hashIssuedDocuments(deps)).toEqual(issued);
      for (const nominee of nominees) {
        const awards = await loadPastAwards(deps, nominee);
        expect(awards.filter(({ year }) => year === 2022)).toHaveLength(1);
      }
      expect(await registryFormDriver(deps).seatLogDifferences()).toEqual([]);
    }),
    { seed: 36, numRuns: 8, endOnFailure: true },
  );
});
