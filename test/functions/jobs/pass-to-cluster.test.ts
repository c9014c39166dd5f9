import { afterAll, beforeAll, expect, it } from "vitest";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { loadWaitingListWithHistory } from "#functions/votes/session/session-nominations.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeAll(async () => {
  deps = await deskFixture();
});
afterAll(() => deps.close());

const [cluster] = sampleRegistry.clusters;
const setClusterMembers = (members: readonly string[]) =>
  deps.registry.saveEdit(
    { clusters: [{ ...cluster!, members: [...members] }] },
    { kind: "corrected", actor: { kind: "system" }, facts: { name: "Tây Nguyên" } },
  );
const dailyDigests = () =>
  deps.mails.filter(({ kind }) => kind === "daily").map(({ to, subject }) => [to.personId, subject.split(":")[0]]);

it("holds a nomination without a cluster at the desk, and forwards it once the cluster includes its alliance", async () => {
  const [season] = sampleRegistry.seasons;
  await setClusterMembers(cluster!.members.filter((id) => id !== "lm-kon-tum"));
  await deps.nominate(1, {
    seasonId: season!.id,
    award: "FLAG_VCA",
    clusterId: undefined,
    route: [{ name: "cluster-vote", secondsToAnswer: 1000 }],
  });
  expect(dailyDigests()).toEqual([["desk", "Xếp cụm thi đua năm 2022"]]);
  const pages = async () => [
    String((await showDesk(deps, aSignedInRequest(signedInAs("desk"), { path: "/desk" }))).body),
    String((await showDossier(deps, aSignedInRequest(signedInAs("desk"), { params: { id: anId("n", 1) } }))).body),
  ];
  const [board, page] = await pages();
  expect(board).toContain("Đơn vị chưa thuộc cụm thi đua nào");
  expect(page).toContain("/registry/clusters?year=2022");
  await sweepDeadlines(deps);
  expect(dailyDigests()).toHaveLength(1);

  await setClusterMembers(cluster!.members);
  const body = { kind: "cluster", cluster: cluster! } as const;
  expect((await loadWaitingListWithHistory(deps, season!, body)).nominations).toHaveLength(1);
  await sweepDeadlines(deps);
  await sweepDeadlines(deps);
  expect(dailyDigests()).toHaveLength(1);
  const holder = { role: "cluster-voter", organisationId: "lm-lam-dong" };
  expect(await deps.nomination(1)).toMatchObject({ holder, clusterId: "tay-nguyen" });
  expect(await deps.stage(1)).toMatchObject({ holder });
  for (const one of await pages()) expect(one).not.toContain("chưa thuộc cụm thi đua");

  deps.setNow("2023-01-03T03:00:00.000Z");
  await sweepDeadlines(deps);
  expect(dailyDigests().slice(1)).toEqual([["an-lam-dong", "Mở phiên bỏ phiếu"]]);
});
