// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { askHolders } from "#functions/jobs/reminders/ask-holders.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { sampleCriteria } from "#test/functions/nominations/scores/scale-fixture.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

const due = "2022-10-20T10:00:00.000Z";
const newcomer = { name: "Lê Mới", email: "moi@mau.example" };

/** Unit 1 has a question about its dossier, whose scores unit 2 must check. */
async function start() {
  deps = await blocFixture({ units: 5, blocs: [aBloc(1, range(1, 5))] });
  await deps.nominate(1);
  const before = await deps.findNomination(1);
  const self = { points: 55, reached: "72", evidence: "Sổ" };
  const at = deps.clock.now();
  const lines = [{ criterion: sampleCriteria[0]!, self }];
  await deps.nominations.save({
    before,
    after: { ...before, scoreSheet: { at, lines, check: { allianceId: "mau-2", due } } },
    events: [{ kind: "question-asked", at, actor: { kind: "system" }, facts: { question: "Số liệu?" } }],
  });
  for (const [unit, purpose] of [
    [1, "question"],
    [2, "scores"],
  ] as const)
    await deps.tokenOf({
      purpose,
      subjectId: before.id,
      occasion: before.dossierVersion,
      role: "officer",
      organisationId: `mau-${unit}`,
      personId: `can-bo-${unit}`,
      email: `can-bo-${unit}@mau.example`,
      expires: due,
    });
}

const post = (unit: number, fields: Record<string, string>) =>
  deps.request(
    "admin",
    "/",
    { reason: "Đổi cán bộ", role: "officer", from: `can-bo-${unit}`, ...fields },
    { organisation: `mau-${unit}`, role: "officer" },
  );

/** The kinds of the newcomer's tasks, and whether each of the emailed links of one purpose works. */
async function readRequests(purpose: "question" | "scores", email = newcomer.email) {
  const person = (await deps.registry.findPersonByEmail(email))!;
  const seats = await deps.registry.listSeatsByPerson(person.id, "2022-10-10");
  const { rows } = await loadTasks(deps, { person, seats });
  const links = await Promise.all(
    deps.mailedTokens(purpose, person.id).map((token) => resolveLink(deps, token, purpose)),
  );
  return {
    isTask: rows.some(({ kind }) => kind === purpose),
    links: links.map(({ outcome }) => outcome),
  };
}

it.each([
  [1, "question"],
  [2, "scores"],
] as const)("hands unit %i's open %s over with the seat, once", async (unit, purpose) => {
  await start();
  await handOverRole(deps, post(unit, newcomer));
  await handOverRole(deps, post(unit, newcomer));
  expect(await readRequests(purpose)).toEqual({ isTask: true, links: ["live"] });
});

it("gives an open question to the person who is appointed to the vacant seat", async () => {
  await start();
  await endRole(deps, post(1, { until: "09/10/2022" }));
  await appointPerson(deps, post(1, newcomer));
  expect(await readRequests("question")).toEqual({ isTask: true, links: ["live"] });
});

it("gives an open question once to a stand-in whose term began without a request", async () => {
  await start();
  const term = { role: "officer", organisationId: "mau-1", from: "2022-10-10", until: "2022-10-20", isStandIn: true };
  await deps.importRegistryFile(
    RegistryFile.parse({ people: [{ id: "moi", ...newcomer }], roles: [{ ...term, personId: "moi" }] }),
  );
  await askHolders(deps, createSweepSteps());
  await askHolders(deps, createSweepSteps());
  expect(await readRequests("question")).toEqual({ isTask: true, links: ["live"] });
});

it("asks no new holder to check the scores of their own other unit", async () => {
  await start();
  const { name, email } = deps.viewer("can-bo-1").person;
  await handOverRole(deps, post(2, { name, email }));
  expect(await deps.registry.listSeatsByPerson("can-bo-1", "2022-10-10")).toHaveLength(2);
  expect(await readRequests("scores", email)).toEqual({ isTask: false, links: [] });
});

it.each([
  ["a hand-over", handOverRole, "registry.handOverSeat"],
  ["an appointment", appointPerson, "registry.saveEdit"],
] as const)("gives the new holder an open question after %s that died", async (_act, form, lastCall) => {
  await start();
  await cutOff(deps, lastCall, (dying) => form(dying, post(1, newcomer)));
  await sweepLater(deps);
  expect(await readRequests("question")).toEqual({ isTask: true, links: ["live"] });
});

const correctAddress = (using: BlocFixture) => {
  const fields = { name: deps.viewer("can-bo-1").person.name, email: newcomer.email, reason: "Đổi hộp thư" };
  return correctPerson(using, deps.request("admin", "/", fields, { person: "can-bo-1" }));
};

it.each([
  ["died", () => cutOff(deps, "registry.saveEdit", correctAddress)],
  ["finished", () => correctAddress(deps)],
])("moves an open question to a new address once, after a correction that %s", async (_outcome, correct) => {
  await start();
  await correct();
  await sweepLater(deps);
  expect(await readRequests("question")).toEqual({ isTask: true, links: ["live"] });
});
