// @module-tag premerge

import { describe, expect, it, onTestFinished } from "vitest";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { listWaitingDossiers } from "#functions/votes/bloc-meeting/dossiers/list-waiting-dossiers.handler.ts";
import { showWaitingDossier } from "#functions/votes/bloc-meeting/dossiers/show-waiting-dossier.handler.ts";
import { listSessions } from "#functions/votes/session/view/list-sessions.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { addDays, endOfDay } from "#schemas/values/dates.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { listWhoLearns } from "#test/support/ask-as-everybody.ts";
import { aBloc, blocFixture, blocSeason, range, unitName } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { voteFixture } from "./vote-fixture.ts";

describe("a cluster's waiting dossiers", () => {
  const params = { cluster: "tay-nguyen", id: anId("n", 1) };
  const query = new URLSearchParams("season=nam-2022&cluster=tay-nguyen");
  const voters = ["an-dak-lak", "an-dak-nong", "an-gia-lai", "an-kon-tum", "an-lam-dong"];

  async function nominate(overrides: Partial<Nomination> = {}) {
    const deps = await voteFixture();
    onTestFinished(() => deps.close());
    await deps.nominate(1, "kon-tum", { appraisedScore: 93, ...overrides });
    const whoReads = () =>
      listWhoLearns("HTX kon-tum", (viewer) => [
        listWaitingDossiers(deps, aSignedInRequest(viewer, { query })),
        showWaitingDossier(deps, aSignedInRequest(viewer, { params })),
      ]);
    return { deps, whoReads };
  }

  it("lead a member from the sessions to each score and dossier", async () => {
    const { deps } = await nominate();
    const request = aSignedInRequest(signedInAs("an-gia-lai"), { query, params });
    expect(parsePage(await listSessions(deps, request)).html).toContain("/meetings/dossiers?season=nam-2022");

    const list = parsePage(await listWaitingDossiers(deps, request));
    expect(list.text).toContain("93/100");
    expect(list.links).toEqual([{ text: "HTX kon-tum", href: `/meetings/dossiers/tay-nguyen/${params.id}` }]);
    expect(parsePage(await showWaitingDossier(deps, request)).headings[0]).toBe("HTX kon-tum");
  });

  it("open to its voters alone, also to the recused one", async () => {
    expect(await (await nominate()).whoReads()).toEqual(voters);
  });

  it.each<[string, Partial<Nomination>]>([
    ["is at another stage", { route: [{ name: "province-review", secondsToAnswer: 1_000 }] }],
    ["is returned", { state: "returned" }],
    ["competes in another cluster", { allianceId: "lm-son-la" }],
  ])("do not include one that %s", async (_name, overrides) => {
    expect(await (await nominate(overrides)).whoReads()).toEqual([]);
  });
});

describe("a bloc's waiting dossier", () => {
  const bloc = aBloc(1, range(1, 5));

  async function nominate() {
    const deps = await blocFixture({ blocs: [bloc] });
    onTestFinished(() => deps.close());
    await deps.nominate(2, 93);
    const request = (who: string) =>
      deps.request(who, `/meetings/dossiers?season=${blocSeason.id}&cluster=${bloc.id}`, undefined, {
        cluster: bloc.id,
        id: anId("n", 2),
      });
    const list = async (who: string) => parsePage(await listWaitingDossiers(deps, request(who)));
    return { deps, list, open: (who: string) => showWaitingDossier(deps, request(who)) };
  }

  it("is only a name to a rival who can still submit, even to the leader", async () => {
    const { list, open } = await nominate();
    const { text, links } = await list("can-bo-1");
    expect([text.includes(unitName(2)), text.includes("93"), links]).toEqual([true, false, []]);
    await expect(open("can-bo-1")).rejects.toThrow(NotFound);
  });

  it("opens to the reviewer, and to a rival once her own dossier awaits the vote", async () => {
    const { deps, open } = await nominate();
    await deps.nominate(3);
    expect([(await open("lan")).status, (await open("can-bo-3")).status]).toEqual([200, 200]);
  });

  it("gives its files to its readers alone, until it leaves the vote", async () => {
    const { deps } = await nominate();
    const before = await deps.findNomination(2);
    const file = anAcceptedFile(before.id, "achievement-report");
    const content = { nominationId: before.id, number: 1, nomineeName: "HTX", achievements: "Tốt", earlierAwards: "" };
    const hash = hashDossier({ ...content, files: [file] }, deps.hasher);
    const dossier = { ...content, hash, fileIds: [file.id], submittedAt: before.createdAt };
    const after = { ...before, dossierHash: hash };
    const saved = await deps.nominations.save({ before, after, events: [], files: [file], dossier });

    const files = { createViewUrl: () => Promise.resolve("/the-file") } as never;
    const params = { cluster: bloc.id, id: before.id, file: file.id };
    const people = [...sampleRegistry.people.map(({ id }) => id), "can-bo-1", "can-bo-2", "can-bo-6"];
    async function listReaders() {
      const replies = await Promise.allSettled(
        people.map((who) => showWaitingDossier({ ...deps, files }, deps.request(who, "/", undefined, params))),
      );
      return people.filter((_who, index) => replies[index]?.status === "fulfilled").toSorted();
    }

    expect(await listReaders()).toEqual(["can-bo-2", "lan"]);
    deps.setNow("2023-03-01T01:00:00.000Z");
    expect(await listReaders()).toEqual(["can-bo-1", "can-bo-2", "lan"]);
    await deps.nominations.save({ before: saved, after: { ...saved, current: 1 }, events: [] });
    expect(await listReaders()).toEqual([]);
  });

  it("opens on the day after the season's last, except to a unit whose papers the office is typing", async () => {
    const { deps, open } = await nominate();
    const draft = (unit: number, overrides: Partial<Nomination> = {}) => {
      const own = { id: anId("n", unit), ownerId: `mau-${unit}`, seasonId: blocSeason.id };
      const after = aDraft({ ...own, award: "FLAG_PROVINCE", createdAt: deps.clock.now(), ...overrides });
      return deps.nominations.save({ after, events: [] });
    };
    await draft(3);
    await draft(4, { writing: { personId: "lan", checked: {} } });

    deps.setNow(endOfDay(blocSeason.closes));
    await expect(open("can-bo-1")).rejects.toThrow(NotFound);

    deps.setNow(endOfDay(addDays(blocSeason.closes, 1)));
    expect([(await open("can-bo-1")).status, (await open("can-bo-3")).status]).toEqual([200, 200]);
    await expect(open("can-bo-4")).rejects.toThrow(NotFound);
  });

  it("opens to every member after intake, but not to one whose dossier is returned, nor to outsiders", async () => {
    const { deps, list, open } = await nominate();
    const before = await deps.nominate(3);
    await deps.nominations.save({ before, after: { ...before, state: "returned" }, events: [] });
    deps.setNow("2023-03-01T01:00:00.000Z");

    expect((await open("can-bo-1")).status).toBe(200);
    await expect(open("can-bo-3")).rejects.toThrow(NotFound);
    await expect(list("can-bo-6")).rejects.toThrow(NotFound);
  });
});
