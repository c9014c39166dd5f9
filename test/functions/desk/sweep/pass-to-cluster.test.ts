import { afterAll, beforeAll, expect, it } from "vitest";
import { showDesk } from "../../../../functions/desk/board/show-desk.ts";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import { showNomination } from "../../../../functions/nominations/follow/show-nomination.ts";
import { waitingNominations } from "../../../../functions/votes/session-nominations.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented, signedIn } from "../../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeAll(async () => {
  world = await deskWorld();
});
afterAll(() => world.close());

const [cluster] = invented.clusters;
const setUp = (members: readonly string[]) =>
  world.registry.keep(
    { clusters: [{ ...cluster!, members: [...members] }] },
    { kind: "corrected", actor: { kind: "system" }, facts: { name: "Tây Nguyên" } },
  );
const asked = () =>
  world.mails
    .filter(({ kind }) => kind === "daily")
    .map(({ to, subject }) => [to.personId, subject.split(":")[0]]);

it("a nomination that comes before its cluster waits with the desk, and then goes on by itself", async () => {
  const [season] = invented.seasons;
  await setUp(cluster!.members.filter((id) => id !== "lm-kon-tum"));
  await world.nominate(1, {
    seasonId: season!.id,
    award: "FLAG_VCA",
    clusterId: undefined,
    route: [{ name: "cluster-vote", secondsToAnswer: 1000 }],
  });
  expect(asked()).toEqual([["desk", "Xếp cụm thi đua năm 2022"]]);
  const pages = async () => [
    String((await showDesk(world)(visitBy(signedIn("desk"), { path: "/desk" }))).body),
    String(
      (await showNomination(world)(visitBy(signedIn("desk"), { params: { id: anId("n", 1) } })))
        .body,
    ),
  ];
  const [board, page] = await pages();
  expect(board).toContain("Chưa có cụm thi đua");
  expect(page).toContain("/registry?year=2022#clusters");
  await sweepDeadlines(world)();
  expect(asked()).toHaveLength(1);

  await setUp(cluster!.members);
  const body = { kind: "cluster", cluster: cluster! } as const;
  expect((await waitingNominations(world)(season!, body)).nominations).toHaveLength(1);
  await sweepDeadlines(world)();
  await sweepDeadlines(world)();
  expect(asked().slice(1)).toEqual([["an-lam-dong", "Mở phiên bỏ phiếu"]]);
  const holder = { role: "cluster-voter", organisationId: "lm-lam-dong" };
  expect(await world.nomination(1)).toMatchObject({ holder, clusterId: "tay-nguyen" });
  expect(await world.stage(1)).toMatchObject({ holder });
  for (const one of await pages()) expect(one).not.toContain("hưa có cụm thi đua");
});
