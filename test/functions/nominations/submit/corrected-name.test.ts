import { expect, it, onTestFinished } from "vitest";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

const awards: AwardCode[] = ["MERIT_CHAIR", "MERIT_BCH"];

async function start() {
  const seasons = sampleRegistry.seasons.map((season) => ({ ...season, awards }));
  const deps = await deskFixture({ ...sampleRegistry, seasons });
  onTestFinished(deps.close);
  const seat = signedInAs("hoa").seats[0]!;
  const submit = async (number: number) => {
    const { id, version } = await deps.nomination(number);
    return submitDossier(deps, { nominationId: id, seat, seenVersion: version });
  };
  const nominate = async (number: number, award: AwardCode, name: string) => {
    const id = anId("n", number);
    const draft = aDraft({ id, award, seasonId: "dot-xuat", achievements: "Tăng 20 %" });
    await deps.nominations.save({
      after: { ...draft, nominee: { ...draft.nominee, name } },
      events: [],
      files: getAward(award).required.map((slot) => anAcceptedFile(id, slot)),
    });
    return submit(number);
  };
  const resubmitAs = async (number: number, name: string) => {
    const sent = await deps.nomination(number);
    await deps.nominations.save({
      before: sent,
      after: { ...sent, state: "returned", nominee: { ...sent.nominee, name } },
      events: [],
    });
    const { id: nominationId, current, visit } = sent;
    await awaitRevision(deps, { nominationId, current, visit: visit + 1, taskToken: "token" });
    return submit(number);
  };
  return { nominate, resubmitAs };
}

it("refuses a returned certificate whose corrected name already has another", async () => {
  const { nominate, resubmitAs } = await start();
  await nominate(1, "MERIT_CHAIR", "HTX Pô Kô");
  expect((await nominate(2, "MERIT_BCH", "HTX Pô Cô")).outcome).toBe("submitted");
  expect(await resubmitAs(2, "HTX Pô Kô")).toMatchObject({
    outcome: "refused",
    obstacles: [{ kind: "merit-put-forward", award: "MERIT_CHAIR" }],
  });
});

it("refuses a returned dossier that is renamed to another's nominee", async () => {
  const { nominate, resubmitAs } = await start();
  await nominate(1, "MERIT_CHAIR", "HTX Pô Kô");
  await nominate(2, "MERIT_CHAIR", "HTX Pô Cô");
  expect(await resubmitAs(2, "HTX Pô Kô")).toMatchObject({
    obstacles: [{ kind: "duplicate", nominationId: anId("n", 1) }],
  });
});

it.each(["HTX Pô Cô", "HTX Pô Kô"])("resubmits a nominee's only certificate as %s", async (name) => {
  const { nominate, resubmitAs } = await start();
  await nominate(1, "MERIT_BCH", "HTX Pô Cô");
  expect((await resubmitAs(1, name)).outcome).toBe("submitted");
});
