// @module-tag premerge

import { describe, expect, it, onTestFinished } from "vitest";
import { transferAlliances } from "#functions/jobs/mergers/transfer-merged.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { listSessionsOfSeat } from "#functions/votes/seats/sessions-of-seat.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { registrySheetDriver } from "#test/functions/registry/import/registry-sheet-fixture.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { anAcceptedFile, aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";

/** From here on, no write reaches an index. */
async function lagging<Deps extends StoredFixture>(starting: Promise<Deps>): Promise<Deps> {
  const deps = await starting;
  onTestFinished(deps.close);
  await deps.holdIndexes();
  return deps;
}

const post = (who: string, params: Record<string, string>, fields: string | object) =>
  aSignedInRequest(signedInAs(who), {
    method: "POST",
    params,
    form: new URLSearchParams(fields as Record<string, string>),
  });

type Attempt<Result> = () => Promise<Result>;
const orders = {
  "one after the other": async <Result>(first: Attempt<Result>, second: Attempt<Result>) => [
    await first(),
    await second(),
  ],
  "at once": <Result>(first: Attempt<Result>, second: Attempt<Result>) => Promise.all([first(), second()]),
};
const statuses = (replies: readonly { status: number }[]) =>
  replies.map(({ status }) => status).toSorted((a, b) => a - b);
const aUnit = (name: string) => ({ kind: "cooperative", name, province: "Kon Tum", place: "" });
const system = { kind: "added", actor: { kind: "system" }, facts: {} } as const;

describe.each(Object.entries(orders))("two forms sent %s while the indexes lag", (_, sendBoth) => {
  it("submit only one certificate of merit for a nominee", async () => {
    const awards: AwardCode[] = ["MERIT_CHAIR", "MERIT_BCH"];
    const seasons = sampleRegistry.seasons.map((season) => ({ ...season, awards }));
    const deps = await lagging(deskFixture({ ...sampleRegistry, seasons }));
    const prepare = async (award: AwardCode, number: number) => {
      const id = anId("n", number);
      const { version } = await deps.nominations.save({
        after: aDraft({ id, award, seasonId: "dot-xuat", achievements: "Tăng 20 %" }),
        events: [],
        files: getAward(award).required.map((slot) => anAcceptedFile(id, slot)),
      });
      const seat = signedInAs("hoa").seats[0]!;
      return () => submitDossier(deps, { nominationId: id, seat, seenVersion: version });
    };
    const results = await sendBoth(await prepare("MERIT_CHAIR", 1), await prepare("MERIT_BCH", 2));
    expect(results.filter(({ outcome }) => outcome === "submitted")).toHaveLength(1);
  });

  it("give a sign-in address to only one person", async () => {
    const deps = await lagging(deskFixture());
    const email = "chung@example.org";
    const correct = (person: string) => () =>
      correctPerson(deps, post("admin", { person }, { name: "Y Mai", email, reason: "Đổi hộp thư" }));
    expect(statuses(await sendBoth(correct("hoa"), correct("khac")))).toEqual([303, 422]);
    expect(await deps.registry.findPersonByEmail(email)).toMatchObject({ email });
  });

  it("put an alliance in only one cluster", async () => {
    const deps = await lagging(deskFixture());
    const add = (leader: string) => () => {
      const fields = `name=Cụm ${leader}&leader=${leader}&members=${leader}&members=lm-kon-tum`;
      return editCluster(deps, post("desk", { year: "2023", cluster: "new" }, fields));
    };
    expect(statuses(await sendBoth(add("lm-gia-lai"), add("lm-dak-lak")))).toEqual([303, 422]);
  });

  it("give a registration number to only one unit", async () => {
    const deps = await lagging(deskFixture());
    const add = (name: string) => () =>
      editOrganisation(
        deps,
        post("lan", { organisation: "new" }, { ...aUnit(name), registrationNumber: "6100000001" }),
      );
    expect(statuses(await sendBoth(add("HTX Nam Yang"), add("HTX Đông Phú")))).toEqual([303, 422]);
  });
});

describe("while the indexes lag", () => {
  it("a former address signs nobody in, and is free for someone else", async () => {
    const deps = await lagging(deskFixture());
    const correct = (person: string, email: string) =>
      correctPerson(deps, post("admin", { person }, { name: "Y Mai", email, reason: "Đổi hộp thư" }));
    await correct("hoa", "moi@poko.example");
    expect(await deps.registry.findPersonByEmail("hoa@poko.example")).toBeUndefined();
    expect((await correct("khac", "hoa@poko.example")).status).toBe(303);
  });

  it("a unit does not end unasked while its dossier is open", async () => {
    const deps = await lagging(deskFixture());
    await deps.nominate(1);
    const fields = { ...aUnit("HTX Pô Kô"), until: "2022-10-09", reason: "Giải thể" };
    const reply = await editOrganisation(deps, post("lan", { organisation: "htx-po-ko" }, fields));
    expect(reply.status).toBe(422);
    expect(String(reply.body)).toContain('href="#despiteDossiers"');
  });

  it("a task's latest link follows its person to a new address", async () => {
    const deps = await lagging(deskFixture());
    const { person, seats } = signedInAs("hoa");
    const { email, name } = person;
    const draft = aDraft({ writing: { personId: "lan", checked: {} } });
    await deps.nominations.save({ after: draft, events: [] });
    const { personId, role, organisationId } = seats[0]!;
    const task = { purpose: "facts", subjectId: draft.id, occasion: 1 } as const;
    const expires = "2023-01-01T00:00:00.000Z";
    await deps.issueLink({ ...task, personId, role, organisationId, email, expires });
    const fields = { name, email: "moi@poko.example", reason: "Đổi hộp thư" };
    await correctPerson(deps, post("admin", { person: "hoa" }, fields));
    expect(deps.mails.filter(({ id }) => id.startsWith("link-moved"))).toHaveLength(1);
  });

  it("a recount includes the latest awards", async () => {
    const deps = await lagging(deskFixture());
    const award = { organisationId: "htx-po-ko", award: "MERIT_BCH", year: 2019 } as const;
    await deps.registry.recordAwards([{ ...award, nominee: "Y Hoa" }]);
    await deps.importRegistryFile(RegistryFile.parse({ pastAwards: [{ ...award, nominee: "Y Lụa" }] }));
    const sums = await deps.reportSums.listAwardSums(2019, 2019);
    expect(sums.reduce((sum, { awarded }) => sum + awarded, 0)).toBe(2);
  });

  it("a session has the latest electorate, and its seats know that it is open", async () => {
    const deps = await lagging(voteFixture());
    await deps.nominate(1, "kon-tum");
    await deps.releaseIndexes();
    await deps.holdIndexes();
    const seat = signedInAs("an-gia-lai").seats[0]!;
    await deps.registry.handOverSeat(
      { ...seat, until: "2022-10-09" },
      { ...seat, personId: "moi", from: "2022-10-10" },
      { id: "moi", name: "Y Mới", email: "moi@gialai.example" },
    );
    await deps.open(1);
    const voters = (await deps.loadSession(1)).electorate.map(({ personId }) => personId);
    expect(voters).toContain("moi");
    expect(voters).not.toContain("an-gia-lai");
    expect(await listSessionsOfSeat(deps, seat)).toMatchObject([{ id: anId("s", 1) }]);
  });

  it("a merger transfers the latest units and drafts", async () => {
    const deps = await lagging(deskFixture());
    const added = await editOrganisation(deps, post("lan", { organisation: "new" }, aUnit("HTX Nam Yang")));
    const unitId = /o-[0-9a-f]+/u.exec(added.headers?.["location"] ?? "")![0];
    const draft = await deps.nominations.save({
      after: aDraft({ ownerId: "lm-kon-tum" }),
      events: [],
    });
    const ended = { ...(await deps.registry.findOrganisation("lm-kon-tum"))!, until: "2022-10-09" };
    await deps.registry.saveEdit({ organisations: [ended] }, system);
    const successor = (await deps.registry.findOrganisation("lm-gia-lai"))!;

    await transferAlliances(deps, successor, [ended], [], () => false);
    expect(await deps.registry.findOrganisation(unitId)).toMatchObject({ province: "Gia Lai" });
    expect(await deps.nominations.find(draft.id)).toMatchObject({ ownerId: "lm-gia-lai" });
  });

  it("a sheet that is uploaded again adds no unit and no person twice", async () => {
    const deps = await lagging(deskFixture());
    const sheets = registrySheetDriver(deps);
    const row = { kind: "Hợp tác xã", officers: "Y Lụa", emails: "lua@namyang.example" };
    for (const [who, province] of [
      ["lan", "Kon Tum"],
      ["lan", "Kon Tum"],
      ["binh", "Gia Lai"],
    ] as const) {
      const { path } = await sheets.upload(who, [{ ...row, name: "HTX Nam Yang", province }]);
      if (path !== "") await sheets.review(who, path, "Rà soát quý IV");
      await deps.registrySheets.resumeImport(60);
    }
    await deps.releaseIndexes();
    expect((await deps.registry.searchUnits("Kon Tum", "2022-10-10", "nam yang")).total).toBe(1);
    expect(await deps.registrySheets.findPeopleByEmail([row.emails])).toHaveLength(1);
  });
});
