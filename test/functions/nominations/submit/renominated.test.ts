// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { formatConcernDetails } from "#functions/nominations/concerns/concerns.messages.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { NominationEnding, Nominee } from "#schemas/nominations/nomination.ts";
import { listConcerns, needsOwnAnswer } from "#schemas/rules/concerns.rules.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

const awards: AwardCode[] = ["MERIT_CHAIR", "MERIT_BCH", "MEDAL_COOP"];
type Options = Partial<Nominee> & { readonly award?: AwardCode; readonly seasonId?: string };

async function start() {
  const base = sampleRegistry.seasons.find(({ id }) => id === "dot-xuat")!;
  const deps = await deskFixture({
    ...sampleRegistry,
    seasons: [base.id, "dot-sau"].map((id) => ({ ...base, id, awards })),
  });
  onTestFinished(deps.close);
  /** Returns the submitted dossier's mark. */
  const nominate = async (number: number, { award = "MEDAL_COOP", seasonId = base.id, ...person }: Options = {}) => {
    const id = anId("n", number);
    const nominee = {
      kind: "individual",
      name: "A Bình",
      position: "Giám đốc",
      organisationId: "htx-po-ko",
      ...person,
    } as const;
    const { version } = await deps.nominations.save({
      after: aDraft({ id, award, seasonId, nominee, achievements: "Tăng 20 %" }),
      events: [],
      files: getAward(award).required.map((slot) => anAcceptedFile(id, slot)),
    });
    const result = await submitDossier(deps, {
      nominationId: id,
      seat: signedInAs("hoa").seats[0]!,
      seenVersion: version,
    });
    expect(result).toMatchObject({ outcome: "submitted" });
    return listConcerns(await deps.nomination(number), { now: deps.clock.now() }).find(
      ({ kind }) => kind === "renominated",
    );
  };
  const end = async (number: number, ending: NominationEnding) => {
    const before = await deps.nomination(number);
    await deps.nominations.save({
      before,
      after: { ...before, state: "closed", ending, endingReason: "Bị kỷ luật" },
      events: [],
    });
  };
  return { deps, nominate, end };
}

const first = { otherId: anId("n", 1) };

it.each([
  ["rejected", true],
  ["not-chosen", true],
  ["withdrawn", false],
  ["lapsed", false],
] as const)("marks a second nomination after one that was %s: %s", async (ending, isMarked) => {
  const { nominate, end } = await start();
  expect(await nominate(1)).toBeUndefined();
  await end(1, ending);
  expect(await nominate(2)).toEqual(isMarked ? expect.objectContaining(first) : undefined);
});

it("needs its own answer, and cites the earlier dossier without its reason", async () => {
  const { deps, nominate, end } = await start();
  await nominate(1);
  await end(1, "rejected");
  const concern = (await nominate(2))!;
  expect(needsOwnAnswer(concern)).toBe(true);
  expect(formatConcernDetails(concern, "en")).toEqual([
    "An earlier dossier for this nominee was refused or not chosen.",
    `The other dossier is ${(await deps.nomination(1)).reference}.`,
  ]);
});

it("keeps the mark when the second nomination is withdrawn and a third is made", async () => {
  const { nominate, end } = await start();
  await nominate(1);
  await end(1, "rejected");
  await nominate(2);
  await end(2, "withdrawn");
  expect(await nominate(3)).toMatchObject(first);
});

it.each<[string, Options, Options, boolean]>([
  ["the other certificate of merit", { award: "MERIT_BCH" }, { award: "MERIT_CHAIR" }, true],
  ["the same person in another position", {}, { position: "Kế toán" }, true],
  ["the same person, now marked as a namesake", {}, { namesake: "Giám đốc" }, true],
  ["the same person, no longer marked as a namesake", { namesake: "Giám đốc" }, {}, true],
  ["a colleague of the same name", {}, { namesake: "Kế toán", position: "Kế toán" }, false],
  ["another season", {}, { seasonId: "dot-sau" }, false],
])("after a rejection, judges %s", async (_case, earlier, later, isMarked) => {
  const { nominate, end } = await start();
  await nominate(1, earlier);
  await end(1, "rejected");
  expect((await nominate(2, later)) !== undefined).toBe(isMarked);
});
