import { expect } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { loadPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { mergeAlliances } from "#functions/registry/merge/merge-alliances.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds, dayBefore, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { hashIssuedDocuments, nominees, type SeasonDeps, seasonSteps, unansweredId } from "./edited-season-fixture.ts";
import { registryFormDriver } from "./registry-forms.ts";

export type Edit =
  | { kind: "add"; name: string; place: string; registrationNumber: string }
  | { kind: "rename" | "rename alliance"; name: string }
  | { kind: "move"; place: string }
  | { kind: "merge units" | "merge alliances" }
  | { kind: "end role"; seat: { role: string; organisation: string; from: string } };

type Fields = Readonly<Record<string, string>>;

const advance = (deps: SeasonDeps, seconds: number) => {
  deps.setNow(addSeconds(deps.clock.now(), seconds));
};
const today = (deps: SeasonDeps) => toLocalDate(deps.clock.now());

const post = (fields: Fields, params: Fields = {}) =>
  aSignedInRequest(signedInAs("admin"), {
    method: "POST",
    params,
    form: new URLSearchParams({ reason: "Rà soát danh bạ", distinct: "yes", ...fields }),
  });

async function correctUnit(deps: SeasonDeps, organisation: string, change: Fields): Promise<void> {
  const { kind, name, place = "", until = "" } = (await deps.registry.findOrganisation(organisation))!;
  await editOrganisation(deps, post({ kind, name, place, until, ...change }, { organisation }));
}

/** Posts a form that needs a second approval, and has the chairman give it. */
async function propose(deps: SeasonDeps, send: (shown: string) => Promise<unknown>): Promise<void> {
  const asked = deps.mailedTokens("seat", "chu-tich").length;
  await send(String((await deps.seatChanges.getLogHead()).version));
  if (deps.mailedTokens("seat", "chu-tich").length > asked) await registryFormDriver(deps).answer("chu-tich", "agreed");
}

async function mergeHighlands(deps: SeasonDeps, shown: string): Promise<void> {
  const from = toLocalDate(addSeconds(deps.clock.now(), 86_400));
  const successor = { lead: "lm-gia-lai", name: "Liên minh HTX tỉnh Gia Lai", province: "Gia Lai" };
  const request = post({ ...successor, from, step: "merge", shown });
  for (const id of ["lm-kon-tum", "lm-gia-lai"]) request.form.append("members", id);
  await mergeAlliances(deps, request);
}

/** `added` maps each added unit's id to the input that it came from. */
async function apply(deps: SeasonDeps, next: Edit, added: Map<string, string>): Promise<void> {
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
      return correctUnit(deps, "htx-po-ko", { name: next.name });
    case "move":
      return correctUnit(deps, "htx-po-ko", { place: next.place });
    case "rename alliance": {
      const alliance = await deps.registry.findOrganisation(nationalAllianceId);
      const organisations = [{ ...alliance, name: next.name }];
      return deps.importRegistryFile(RegistryFile.parse({ organisations }));
    }
    case "merge units": {
      const { name: heir } = (await deps.registry.findOrganisation("htx-po-ko"))!;
      return correctUnit(deps, "htx-khac", { until: today(deps), heir });
    }
    case "merge alliances":
      await propose(deps, (shown) => mergeHighlands(deps, shown));
      if (today(deps) < "2022-10-12") advance(deps, 86_400);
      return;
    case "end role": {
      const { from, ...params } = next.seat;
      return propose(deps, (shown) => endRole(deps, post({ from, until: dayBefore(today(deps)), shown }, params)));
    }
  }
}

/** After a sweep, the waiting dossier is a role holder's task, and no task is about an ended body. */
async function expectTasksToBeDoable(deps: SeasonDeps): Promise<void> {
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
  expect(bodies.filter((body) => !isInForce(body, today(deps)))).toEqual([]);
}

/**
 * Plays a season with `edits[n]` after its step n. Fails if an issued document changes, two records become one, or
 * a task cannot be done.
 */
export async function checkEditedSeason(deps: SeasonDeps, edits: readonly (readonly Edit[])[]): Promise<void> {
  const added = new Map<string, string>();
  let issued: Record<string, string> = {};
  for (const [index, step] of seasonSteps.entries()) {
    await step(deps);
    issued = { ...(await hashIssuedDocuments(deps)), ...issued };
    for (const next of edits[index] ?? []) {
      advance(deps, 60);
      await apply(deps, next, added);
    }
    advance(deps, 60);
    await expectTasksToBeDoable(deps);
  }
  expect(Object.keys(issued).toSorted()).toEqual(["certificates", "minutes"]);
  expect(await hashIssuedDocuments(deps)).toEqual(issued);
  for (const nominee of nominees) {
    const awards = await loadPastAwards(deps, nominee);
    expect(awards.filter(({ year }) => year === 2022)).toHaveLength(1);
  }
  expect(await registryFormDriver(deps).seatLogDifferences()).toEqual([]);
}
