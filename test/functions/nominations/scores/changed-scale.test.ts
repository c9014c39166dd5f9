import { expect, it, onTestFinished } from "vitest";
import { scoreSelf } from "#functions/nominations/scores/score-self.handler.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { sampleCriteria, seedScale } from "./scale-fixture.ts";

it("saves nothing that was typed for another scale, and shows all of it again", async () => {
  const deps = await storedFixture();
  onTestFinished(deps.close);
  await seedScale(deps);
  const { id } = await deps.nominations.save({ after: aDraft(), events: [] });
  const open = async (fields?: Record<string, string>) => {
    const request = {
      params: { id },
      method: fields ? "POST" : "GET",
      form: new URLSearchParams(fields),
    } as const;
    return parsePage(await scoreSelf(deps, aSignedInRequest(signedInAs("hoa"), request)));
  };
  const scale = (await open()).hidden("scale");
  const criteria = [
    { ...sampleCriteria[0]!, id: "von", most: 30 },
    { ...sampleCriteria[1]!, most: 70 },
  ];
  const [stored] = await deps.registry.listScales(2022);
  await deps.registry.saveScale({ ...stored!, criteria }, { actor: { kind: "system" }, facts: {} });

  const typed = {
    "points-cung-co": "38",
    "points-thanh-lap-moi": "25",
    "evidence-thanh-lap-moi": "Sổ đăng ký",
  };
  const page = await open({ ...typed, scale });
  expect([page.status, page.text]).toEqual([409, expect.stringMatching(/đã khác.*25; Sổ đăng ký/su)]);
  expect(page.html).toContain('value="38"');
  expect((await deps.nominations.find(id))?.scoreSheet).toBeUndefined();
  expect((await open({ ...typed, "points-von": "25", scale: page.hidden("scale") })).status).toBe(303);
});
