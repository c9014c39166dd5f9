import { afterAll, beforeAll, expect, it } from "vitest";
import { scoreSelf } from "../../../../functions/nominations/scores/score-self.ts";
import { dossierHash } from "../../../../functions/nominations/submit/submission.rules.ts";
import { submitDossier } from "../../../../functions/nominations/submit-dossier.ts";
import { anAcceptedFile, aDraft, flagPapers } from "../../../support/a-nomination.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";
import { giveScale } from "./a-scale.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeAll(async () => {
  world = await storedWorld();
  await giveScale(world);
});
afterAll(() => world.close());

const { id } = aDraft();
const submit = async () =>
  submitDossier(world)({
    nominationId: id,
    seat: signedIn("hoa").seats[0]!,
    seenVersion: (await world.nominations.find(id))!.version,
  });
const score = async (fields: Readonly<Record<string, string>>) => {
  const form = new URLSearchParams(fields);
  const reply = await scoreSelf(world)(
    visitBy(signedIn("hoa"), { params: { id }, method: "POST", form }),
  );
  return { status: reply.status, page: String(reply.body) };
};

it("a unit's own points take the place of its score sheet, and are sealed with the dossier", async () => {
  await world.nominations.save({
    after: aDraft({ achievements: "Tăng 20 %" }),
    events: [],
    files: flagPapers.map((slot) => anAcceptedFile(id, slot)),
  });
  // A file says nothing of the scale.
  const gap = { kind: "slot", slot: "score-sheet", byScale: true };
  expect(await submit()).toMatchObject({ outcome: "refused", gaps: [gap] });

  const unfinished = await score({
    "points-thanh-lap-moi": "61",
    "reached-thanh-lap-moi": "72",
    "points-cung-co": "35",
  });
  expect(unfinished.status).toBe(422);
  expect(unfinished.page).toContain("số nguyên từ 0 đến 60");
  expect((await world.nominations.find(id))?.scoreSheet?.lines).toMatchObject([
    { self: { reached: "72" } },
    { self: { points: 35 } },
  ]);
  const full = { "points-thanh-lap-moi": "60", "points-cung-co": "35" };
  expect((await score(full)).status).toBe(303);
  expect((await score(full)).status).toBe(303);
  const events = await world.nominations.events(id);
  expect(events.map(({ facts }) => facts["score"])).toEqual(["–", "95"]);

  expect((await submit()).outcome).toBe("submitted");
  expect((await world.nominations.find(id))?.scoreSheet?.check).toEqual({
    allianceId: "lm-gia-lai",
    due: "2022-10-17T16:59:59.999Z",
  });
  const dossier = (await world.nominations.dossier(id, 1))!;
  const files = (await world.nominations.files(id)).filter(({ state }) => state === "accepted");
  const sealed = (points: number) =>
    dossierHash(
      {
        ...dossier,
        files: files as Parameters<typeof dossierHash>[0]["files"],
        scores: dossier.scores!.map((line) => ({ ...line, self: { ...line.self, points } })),
      },
      world.digester,
    );
  expect(dossier.scores).toMatchObject([{ self: { points: 60 } }, { self: { points: 35 } }]);
  expect(sealed(60)).not.toBe(dossier.hash);
  expect((await score(full)).status).toBe(303);
  await expect(world.registry.scale("tay-nguyen", 2022)).resolves.toMatchObject({ used: true });
});
