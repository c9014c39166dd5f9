// @module-tag premerge

import { readFile } from "node:fs/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId, aSession, aVoter } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

const shipped = RegistryFile.parse(
  JSON.parse(await readFile(new URL("../../../schemas/data/registry.json", import.meta.url), "utf8")),
);
const alliances = shipped.organisations.filter(({ kind }) => kind === "provincial-alliance");
const alliancesBefore = alliances.filter(({ from }) => from < "2025-07-01");
const alliancesAfter = alliances.filter(({ until }) => until === undefined);
const shortId = (id: string) => id.replace("lien-minh-htx-", "");
const highlands = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
const cluster = (id: string, members: readonly { id: string }[]) => ({
  id,
  name: `Cụm ${id}`,
  year: 2025,
  members: members.map((one) => one.id),
  leader: members[0]!.id,
});
const isHighland = ({ id }: { id: string }) => highlands.includes(shortId(id));

/**
 * The registry on 30/6/2025: two clusters, and a reviewer, a voter and a cooperative for each
 * alliance.
 */
const country = RegistryFile.parse({
  ...sampleRegistry,
  organisations: [
    ...shipped.organisations,
    ...alliancesBefore.map(({ id, province }) => ({
      id: `htx-${shortId(id)}`,
      kind: "cooperative",
      name: `HTX ${province}`,
      province,
      from: "2015-01-01",
    })),
  ],
  people: [
    ...sampleRegistry.people,
    ...alliancesBefore.flatMap(({ id, province }) =>
      ["duyet", "phieu", "nop"].map((prefix) => ({
        id: `${prefix}-${shortId(id)}`,
        name: `${prefix} ${province}`,
        email: `${prefix}@${shortId(id)}.example`,
      })),
    ),
  ],
  roles: [
    ...sampleRegistry.roles.filter(({ organisationId }) => organisationId === "lien-minh-htx-viet-nam"),
    ...alliancesBefore.flatMap(({ id }) => [
      {
        role: "reviewer",
        organisationId: id,
        personId: `duyet-${shortId(id)}`,
        from: "2020-01-01",
      },
      {
        role: "cluster-voter",
        organisationId: id,
        personId: `phieu-${shortId(id)}`,
        from: "2020-01-01",
      },
      {
        role: "officer",
        organisationId: `htx-${shortId(id)}`,
        personId: `nop-${shortId(id)}`,
        from: "2020-01-01",
      },
    ]),
  ],
  clusters: [
    cluster("tay-nguyen", alliancesBefore.filter(isHighland)),
    cluster(
      "ca-nuoc",
      alliancesBefore.filter((one) => !isHighland(one)),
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

/** Alliances with a dossier under review: the Central Highlands and every ninth alliance. */
const nominatingAlliances = alliancesBefore.filter((one, index) => isHighland(one) || index % 9 === 0);

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture(country);
  deps.setNow("2025-06-27T03:00:00.000Z");
  for (const [index, { id, province }] of nominatingAlliances.entries()) {
    const owner = `htx-${shortId(id)}`;
    await deps.nominate(index + 1, {
      seasonId: "nam-2025",
      ownerId: owner,
      allianceId: id,
      province,
      nominee: { kind: "collective", name: `HTX ${province}`, organisationId: owner },
      clusterId: isHighland({ id }) ? "tay-nguyen" : "ca-nuoc",
    });
  }
  await deps.sessions.save(
    aSession(undefined, {
      seasonId: "nam-2025",
      opensAt: "2025-06-27T03:00:00.000Z",
      closesAt: "2025-07-04T10:00:00.000Z",
      electorate: alliancesBefore.filter(isHighland).map(({ id }, index) => ({
        ...aVoter(index + 1),
        personId: `phieu-${shortId(id)}`,
        organisationId: id,
      })),
    }),
  );
});
afterEach(() => deps.close());

const sweepAt = (moment: string) => {
  deps.setNow(moment);
  return sweepDeadlines(deps);
};
const numberOf = (name: string) => nominatingAlliances.findIndex(({ id }) => shortId(id) === name) + 1;
const loadHolderIds = async (role: "cluster-voter" | "reviewer", name: string, day = "2025-07-01") => {
  const seat = { role, organisationId: `lien-minh-htx-${name}` };
  return (await deps.registry.listSeatHolders(seat, day)).map(({ person }) => person.id).toSorted();
};

it("moves everything to the successors exactly once when 63 provinces merge into 34 mid-season", async () => {
  const early = await sweepAt("2025-06-30T16:30:00.000Z");
  expect(early).toMatchObject({ looked: nominatingAlliances.length, failed: 0 });
  expect(await loadHolderIds("reviewer", "kon-tum", "2025-06-30")).toEqual(["duyet-kon-tum"]);
  const oldLink = deps.tokens("duyet-kon-tum", numberOf("kon-tum")).at(-1)!;

  // Half an hour after midnight. The first attempt fails while moving the cooperatives.
  const { saveMergerEffects } = deps.registry;
  let calls = 0;
  const registry = {
    ...deps.registry,
    saveMergerEffects: (...rows: Parameters<typeof saveMergerEffects>) =>
      (calls += 1) === 7 ? Promise.reject(new Error("throttled")) : saveMergerEffects(...rows),
  };
  deps.setNow("2025-06-30T17:30:00.000Z");
  expect(await sweepDeadlines({ ...deps, registry })).toMatchObject({
    looked: nominatingAlliances.length,
    failed: 1,
  });
  expect(await sweepAt("2025-06-30T18:30:00.000Z")).toMatchObject({
    looked: nominatingAlliances.length,
    failed: 0,
  });

  expect(alliancesAfter).toHaveLength(34);
  const homes = await Promise.all(
    alliancesAfter.map(({ province }) => deps.registry.listOrganisations(province, "2025-07-01")),
  );
  expect(homes.flat().filter(({ kind }) => kind === "cooperative")).toHaveLength(63);
  expect(homes.find((all) => all.some(({ id }) => id === "htx-binh-dinh"))).toContainEqual(
    expect.objectContaining({ id: "lien-minh-htx-gia-lai-2025" }),
  );
  for (const [index, { id }] of nominatingAlliances.entries()) {
    const { holder, allianceId, nominee } = await deps.nomination(index + 1);
    expect(alliancesAfter.map((one) => one.id)).toContain(allianceId);
    expect(holder).toEqual({ role: "reviewer", organisationId: allianceId });
    expect(await loadHolderIds("reviewer", shortId(allianceId))).toContain(`duyet-${shortId(id)}`);
    expect(nominee.organisationId).toBe(`htx-${shortId(id)}`);
  }

  // Only the first-named predecessor's voter keeps a cluster vote. Both reviewers stay, and get new
  // links that morning.
  expect(await loadHolderIds("cluster-voter", "bac-ninh-2025")).toEqual(["phieu-bac-ninh"]);
  expect(await loadHolderIds("reviewer", "quang-ngai-2025")).toEqual(["duyet-kon-tum", "duyet-quang-ngai"]);
  expect((await reviewDossier(deps, aReviewRequest(oldLink))).status).toBe(410);
  await sweepAt("2025-07-01T01:00:00.000Z");
  const fresh = deps.tokens("duyet-quang-ngai", numberOf("kon-tum")).at(-1)!;
  const answered = await reviewDossier(deps, aReviewRequest(fresh, { answer: "approve" }));
  expect(answered.status).toBe(303);

  // The highlands cluster is voting, so its members, leader and voters stay until the session ends.
  expect(await loadHolderIds("cluster-voter", "gia-lai")).toEqual(["phieu-gia-lai"]);
  expect((await deps.registry.findCluster("tay-nguyen", 2025))?.members).toContain("lien-minh-htx-kon-tum");
  const nationwide = await deps.registry.findCluster("ca-nuoc", 2025);
  expect(nationwide?.members.every((id) => alliancesAfter.some((one) => one.id === id))).toBe(true);

  const [mails, log] = [deps.mails.length, (await deps.seatChanges.listEvents()).length];
  await sweepAt("2025-06-30T19:30:00.000Z");
  expect(deps.mails).toHaveLength(mails);
  expect(await deps.seatChanges.listEvents()).toHaveLength(log);

  const session = (await deps.sessions.find(anId("s", 1)))!;
  await deps.sessions.save({ ...session, state: "announced", done: true });
  await sweepAt("2025-07-07T03:00:00.000Z");
  expect(await loadHolderIds("cluster-voter", "gia-lai", "2025-07-07")).toEqual([]);
  expect(await loadHolderIds("cluster-voter", "lam-dong-2025", "2025-07-07")).toEqual(["phieu-lam-dong"]);
  expect((await deps.registry.findCluster("tay-nguyen", 2025))?.members).toHaveLength(4);
  const left = (await deps.registry.listAlliances()).filter(
    ({ until, followed }) => until !== undefined && followed !== true,
  );
  expect(left).toEqual([]);
});

it.each([
  ["sends a queued link on the day before a merger", "2025-06-30T03:00:00.000Z", true],
  ["drops a queued link whose seat the same sweep ends", "2025-07-01T03:00:00.000Z", false],
])("%s", async (_name, moment, isSent) => {
  const queued = deps.mails.find(({ to, link }) => to.personId === "duyet-kon-tum" && link)!;
  const outcomes: boolean[] = [];
  const retryPending: typeof deps.mailer.retryPending = async (refresh) =>
    outcomes.push((await refresh(queued)) !== undefined);
  deps.setNow(moment);
  await sweepDeadlines({ ...deps, mailer: { ...deps.mailer, retryPending } });
  expect(outcomes).toEqual([isSent]);
});
