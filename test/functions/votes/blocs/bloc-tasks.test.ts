import { afterEach, beforeEach, expect, it } from "vitest";
import { watchOperation } from "../../../../functions/desk/sweep/watch-operation.ts";
import { buildNoReviewerAlerts } from "../../../../functions/nominations/dossier/recipients.ts";
import { showSession } from "../../../../functions/votes/session/view/show-session.ts";
import { loadTasks } from "../../../../functions/work/records/load-tasks.ts";
import { RegistryFile } from "../../../../schemas/registry/registry-file.ts";
import { routes } from "../../../../schemas/routes/routes.ts";
import { stageRecordFor } from "../../../support/a-nomination.ts";
import { aNominationAtDispatch } from "../../../support/a-provincial-season.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "../../../support/bloc-fixture.ts";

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
    const { body } = await showSession(
      deps,
      deps.request(who, routes.session(id), undefined, { id }),
    );
    expect(body).toContain(routes.sessionRemind(id));
  }
});

it("moves the warning to a bloc's new leader", async () => {
  await openSilentVote();
  await listWarned();
  const clusters = [aBloc(1, range(1, 6), { leader: "mau-2" })];
  await deps.registry.saveEdit(
    { clusters },
    { kind: "corrected", actor: { kind: "system" }, facts: {} },
  );
  expect(await listWarned()).toEqual(["can-bo-2", "lan"]);
});

it("does not offer the desk to reassign a submission that only the province can send", async () => {
  const nomination = aNominationAtDispatch({});
  const stage = stageRecordFor(nomination, "review");
  const roles = [
    { ...deps.viewer("lan").seats.find(({ role }) => role === "reviewer"), until: "2022-10-01" },
  ];
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  const [mail] = await buildNoReviewerAlerts(deps, nomination, stage, "1");
  expect(mail?.text).toContain(routes.nomination(nomination.id));
  expect(mail?.text).not.toContain(routes.deskNominationReassign(nomination.id));
});
