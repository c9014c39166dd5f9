import { readFile } from "node:fs/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "../../../../functions/desk/sweep/sweep-deadlines.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { anId, aSession, aVoter } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented } from "../../../support/invented.ts";

const shipped = RegistryFile.parse(
  JSON.parse(
    await readFile(new URL("../../../../schemas/data/registry.json", import.meta.url), "utf8"),
  ),
);
const alliances = shipped.organisations.filter(({ kind }) => kind === "provincial-alliance");
const before = alliances.filter(({ from }) => from < "2025-07-01");
const after = alliances.filter(({ until }) => until === undefined);
const short = (id: string) => id.replace("lien-minh-htx-", "");
const highlands = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
const cluster = (id: string, members: readonly { id: string }[]) => ({
  id,
  name: `Cụm ${id}`,
  year: 2025,
  members: members.map((one) => one.id),
  leader: members[0]!.id,
});
const isHighland = ({ id }: { id: string }) => highlands.includes(short(id));

/** The country on 30/6/2025: each alliance with a reviewer, a voter and a cooperative; two clusters. */
const country = RegistryFile.parse({
  ...invented,
  organisations: [
    ...shipped.organisations,
    ...before.map(({ id, province }) => ({
      id: `htx-${short(id)}`,
      kind: "cooperative",
      name: `HTX ${province}`,
      province,
      from: "2015-01-01",
    })),
  ],
  people: [
    ...invented.people,
    ...before.flatMap(({ id, province }) =>
      ["duyet", "phieu", "nop"].map((what) => ({
        id: `${what}-${short(id)}`,
        name: `${what} ${province}`,
        email: `${what}@${short(id)}.example`,
      })),
    ),
  ],
  roles: [
    ...invented.roles.filter(({ organisationId }) => organisationId === "lien-minh-htx-viet-nam"),
    ...before.flatMap(({ id }) => [
      { role: "reviewer", organisationId: id, personId: `duyet-${short(id)}`, from: "2020-01-01" },
      {
        role: "cluster-voter",
        organisationId: id,
        personId: `phieu-${short(id)}`,
        from: "2020-01-01",
      },
      {
        role: "officer",
        organisationId: `htx-${short(id)}`,
        personId: `nop-${short(id)}`,
        from: "2020-01-01",
      },
    ]),
  ],
  clusters: [
    cluster("tay-nguyen", before.filter(isHighland)),
    cluster(
      "ca-nuoc",
      before.filter((one) => !isHighland(one)),
    ),
  ],
  seasons: [
    {
      id: "nam-2025",
      name: "Năm 2025",
      kind: "annual",
      year: 2025,
      campaignId: "phong-trao",
      opens: "2025-01-01",
      closes: "2025-12-31",
      awards: ["FLAG_VCA", "MERIT_CHAIR"],
    },
  ],
});

/** Every ninth of them, and the highlands, have a dossier before their reviewers. */
const nominating = before.filter((one, at) => isHighland(one) || at % 9 === 0);

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld(country);
  world.setNow("2025-06-27T03:00:00.000Z");
  for (const [at, { id, province }] of nominating.entries()) {
    const owner = `htx-${short(id)}`;
    await world.nominate(at + 1, {
      seasonId: "nam-2025",
      ownerId: owner,
      allianceId: id,
      province,
      nominee: { kind: "collective", name: `HTX ${province}`, organisationId: owner },
      clusterId: isHighland({ id }) ? "tay-nguyen" : "ca-nuoc",
    });
  }
  await world.sessions.save(
    aSession(undefined, {
      seasonId: "nam-2025",
      opensAt: "2025-06-27T03:00:00.000Z",
      closesAt: "2025-07-04T10:00:00.000Z",
      electorate: before.filter(isHighland).map(({ id }, at) => ({
        ...aVoter(at + 1),
        personId: `phieu-${short(id)}`,
        organisationId: id,
      })),
    }),
  );
});
afterEach(() => world.close());

const sweepAt = (moment: string) => {
  world.setNow(moment);
  return sweepDeadlines(world)();
};
const numberOf = (name: string) => nominating.findIndex(({ id }) => short(id) === name) + 1;
const holders = async (role: "cluster-voter" | "reviewer", name: string, day = "2025-07-01") => {
  const seat = { role, organisationId: `lien-minh-htx-${name}` };
  return (await world.registry.holdersOf(seat, day)).map(({ person }) => person.id).toSorted();
};

it("63 provinces become 34 with a season in flight: all that they had follows, once", async () => {
  const early = await sweepAt("2025-06-30T16:30:00.000Z");
  expect(early).toMatchObject({ looked: nominating.length, failed: 0 });
  expect(await holders("reviewer", "kon-tum", "2025-06-30")).toEqual(["duyet-kon-tum"]);
  const oldLink = world.tokens("duyet-kon-tum", numberOf("kon-tum")).at(-1)!;

  // Half an hour after midnight. The first try breaks off among the cooperatives.
  const { follow } = world.registry;
  let calls = 0;
  const registry = {
    ...world.registry,
    follow: (...rows: Parameters<typeof follow>) =>
      (calls += 1) === 7 ? Promise.reject(new Error("throttled")) : follow(...rows),
  };
  world.setNow("2025-06-30T17:30:00.000Z");
  expect(await sweepDeadlines({ ...world, registry })()).toMatchObject({
    looked: nominating.length,
    failed: 1,
  });
  expect(await sweepAt("2025-06-30T18:30:00.000Z")).toMatchObject({
    looked: nominating.length,
    failed: 0,
  });

  expect(after).toHaveLength(34);
  const homes = await Promise.all(
    after.map(({ province }) => world.registry.organisationsOf(province, "2025-07-01")),
  );
  expect(homes.flat().filter(({ kind }) => kind === "cooperative")).toHaveLength(63);
  expect(homes.find((all) => all.some(({ id }) => id === "htx-binh-dinh"))).toContainEqual(
    expect.objectContaining({ id: "lien-minh-htx-gia-lai-2025" }),
  );
  for (const [at, { id }] of nominating.entries()) {
    const { holder, allianceId, nominee } = await world.nomination(at + 1);
    expect(after.map((one) => one.id)).toContain(allianceId);
    expect(holder).toEqual({ role: "reviewer", organisationId: allianceId });
    expect(await holders("reviewer", short(allianceId))).toContain(`duyet-${short(id)}`);
    expect(nominee.organisationId).toBe(`htx-${short(id)}`);
  }

  // One voice in the cluster, that of the alliance named first; both review, by the mails of that morning.
  expect(await holders("cluster-voter", "bac-ninh-2025")).toEqual(["phieu-bac-ninh"]);
  expect(await holders("reviewer", "quang-ngai-2025")).toEqual([
    "duyet-kon-tum",
    "duyet-quang-ngai",
  ]);
  expect((await reviewDossier(world)(reviewVisit(oldLink))).status).toBe(410);
  await sweepAt("2025-07-01T01:00:00.000Z");
  const fresh = world.tokens("duyet-quang-ngai", numberOf("kon-tum")).at(-1)!;
  const answered = await reviewDossier(world)(reviewVisit(fresh, { answer: "approve" }));
  expect(answered.status).toBe(303);

  // The highlands are voting: their members, leader and voters stay until that is over.
  expect(await holders("cluster-voter", "gia-lai")).toEqual(["phieu-gia-lai"]);
  expect((await world.registry.cluster("tay-nguyen", 2025))?.members).toContain(
    "lien-minh-htx-kon-tum",
  );
  const everywhere = await world.registry.cluster("ca-nuoc", 2025);
  expect(everywhere?.members.every((id) => after.some((one) => one.id === id))).toBe(true);

  const [mails, log] = [world.mails.length, (await world.seatChanges.log()).length];
  await sweepAt("2025-06-30T19:30:00.000Z");
  expect(world.mails).toHaveLength(mails);
  expect(await world.seatChanges.log()).toHaveLength(log);

  const session = (await world.sessions.find(anId("s", 1)))!;
  await world.sessions.save({ ...session, state: "announced", done: true });
  await sweepAt("2025-07-07T03:00:00.000Z");
  expect(await holders("cluster-voter", "gia-lai", "2025-07-07")).toEqual([]);
  expect(await holders("cluster-voter", "lam-dong-2025", "2025-07-07")).toEqual(["phieu-lam-dong"]);
  expect((await world.registry.cluster("tay-nguyen", 2025))?.members).toHaveLength(4);
  const left = (await world.registry.alliances()).filter(
    ({ until, followed }) => until !== undefined && followed !== true,
  );
  expect(left).toEqual([]);
});
