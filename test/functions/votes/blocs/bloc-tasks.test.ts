// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { reconcileSessions } from "#functions/jobs/reconcile-workflows.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { watchOperation } from "#functions/jobs/watch-operation.handler.ts";
import { buildNoReviewerAlerts } from "#functions/nominations/dossier/recipients.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { askChair } from "#functions/votes/tie/ask-chair.handler.ts";
import { decideTie } from "#functions/votes/tie/decide-tie.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { routes } from "#schemas/routes/routes.ts";
import { stageRecordFor } from "#test/support/a-nomination.ts";
import { aNominationAtDispatch } from "#test/support/a-provincial-season.ts";
import { linkRequestBuilder } from "#test/support/a-request.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";

let deps: BlocFixture;
beforeEach(async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6))] });
});
afterEach(() => deps.close());

async function listWarned(): Promise<string[]> {
  await watchOperation(deps, { outages: [] });
  const people = ["can-bo-1", "can-bo-2", "can-bo-7", "lan", "binh", "desk", "admin"];
  const warned = await Promise.all(
    people.map(async (id) => {
      const { rows } = await loadTasks(deps, deps.viewer(id));
      return rows.some(({ kind }) => kind === "turnout") ? [id] : [];
    }),
  );
  return warned.flat();
}

async function openSilentVote() {
  await deps.nominate(3);
  await deps.openVote("can-bo-1", [3]);
  deps.setNow("2022-10-14T03:00:00.000Z");
}

it("gives a silent bloc vote to its leader and its reviewer, who can remind and extend", async () => {
  await openSilentVote();
  expect(await listWarned()).toEqual(["can-bo-1", "lan"]);
  const id = deps.sessionId;
  for (const who of ["can-bo-1", "lan"]) {
    const { body } = await showSession(deps, deps.request(who, routes.session(id), undefined, { id }));
    expect(body).toContain(routes.sessionRemind(id));
  }
});

it("moves the warning to a bloc's new leader", async () => {
  await openSilentVote();
  await listWarned();
  const clusters = [aBloc(1, range(1, 6), { leader: "mau-2" })];
  await deps.registry.saveEdit({ clusters }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
  expect(await listWarned()).toEqual(["can-bo-2", "lan"]);
});

it.each(["organisations", "roles"])(
  "asks the reviewer to open the vote if the leader ends among the %s",
  async (list) => {
    await deps.nominate(3);
    const row = list === "roles" ? deps.viewer("can-bo-1").seats[0] : await deps.registry.findOrganisation("mau-1");
    await deps.importRegistryFile(RegistryFile.parse({ [list]: [{ ...row, until: "2022-10-01" }] }));
    await sweepDeadlines(deps);
    const { rows } = await loadTasks(deps, deps.viewer("lan"));
    expect(rows.map(({ kind }) => kind)).toContain("blocSession");
  },
);

it("does not offer the desk to reassign a submission that only the province can send", async () => {
  const nomination = aNominationAtDispatch({});
  const stage = stageRecordFor(nomination, "review");
  const roles = [{ ...deps.viewer("lan").seats.find(({ role }) => role === "reviewer"), until: "2022-10-01" }];
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  const [mail] = await buildNoReviewerAlerts(deps, nomination, stage, "1");
  expect(mail?.text).toContain(routes.nomination(nomination.id));
  expect(mail?.text).not.toContain(routes.deskNominationReassign(nomination.id));
});

it.each([
  ["a successor", "binh", "lm-kon-tum", false],
  ["the successor of a reviewer whose address was erased", "binh", "lm-kon-tum", true],
  ["the same reviewer after a merger", "lan", "lm-gia-lai", false],
])("asks %s about a tie once the asked seat has ended", async (_who, personId, organisationId, isErased) => {
  const nominees = range(1, 3);
  for (const unit of nominees) await deps.nominate(unit);
  await deps.openVote("can-bo-1", nominees);
  for (const unit of range(1, 6)) await deps.cast(unit, nominees, () => true);
  await deps.count();
  await askChair(deps, { sessionId: deps.sessionId, taskToken: "tie" });
  await reconcileSessions(deps);
  expect(deps.mailedTokens("chair")).toHaveLength(1);

  const seat = deps.viewer("lan").seats.find(({ role }) => role === "reviewer")!;
  const roles = [
    { ...seat, until: "2022-10-15" },
    { ...seat, personId, organisationId, from: "2019-01-01" },
  ];
  const others = await deps.registry.listSeatsByOrganisation("lm-gia-lai");
  const ended = others.map((one) => ({ ...one, until: "2022-10-15" }));
  await deps.importRegistryFile(RegistryFile.parse({ roles: [...roles, ...ended] }));
  const clusters = [aBloc(1, range(1, 6), { allianceId: organisationId })];
  await deps.registry.saveEdit({ clusters }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
  if (isErased) await deps.links.revoke(deps.sessionId, "address-changed");
  for (let sweeps = 0; sweeps < 2; sweeps += 1) await reconcileSessions(deps);
  const [, token = "", ...more] = deps.mailedTokens("chair");
  expect([deps.mails.at(-1)?.to.personId, more]).toEqual([personId, []]);
  expect((await decideTie(deps, linkRequestBuilder("chair")(token))).status).toBe(200);
  const viewer = { ...deps.viewer(personId), seats: roles.slice(1) };
  expect((await loadTasks(deps, viewer)).rows.map(({ kind }) => kind)).toContain("chair");
});
