import { afterAll, beforeAll, expect, it } from "vitest";
import { startNomination } from "../../../../functions/nominations/start/start-nomination.ts";
import { submitNomination } from "../../../../functions/nominations/submit/submit-nomination.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { invented, signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { type StoredWorld, storedWorld } from "../../../support/stored-fixture.ts";

let world: StoredWorld;
beforeAll(async () => {
  world = await storedWorld();
});
afterAll(() => world.close());

const begin = (number: number) =>
  startNomination(world)(
    visitBy(signedIn("hoa"), {
      method: "POST",
      form: new URLSearchParams({
        id: anId("n", number),
        season: "nam-2022",
        award: "MERIT_CHAIR",
        who: "person",
        personName: "Trần Văn Bình",
        position: "Giám đốc",
      }),
    }),
  ).then(pageOf);

it("a cooperative that has ended begins and submits nothing, and reads why", async () => {
  const id = anId("n", 1);
  expect((await begin(1)).status).toBe(303);
  const unit = invented.organisations.find((one) => one.id === "htx-po-ko")!;
  const ended = RegistryFile.parse({ organisations: [{ ...unit, until: "2022-10-09" }] });
  await world.registry.load(ended);

  const why = "chỉ hoạt động đến 09/10/2022";
  const choice = pageOf(await startNomination(world)(visitBy(signedIn("hoa"))));
  expect(choice.links.filter(({ href }) => href.includes("award="))).toEqual([]);
  expect(choice.text).toContain(why);
  expect((await begin(2)).alerts.join()).toContain(why);
  expect(await world.nominations.find(anId("n", 2))).toBeUndefined();

  const submitted = await submitNomination(world)(
    visitBy(signedIn("hoa"), { method: "POST", params: { id }, form: new URLSearchParams() }),
  );
  const draft = await submitNomination(world)(visitBy(signedIn("hoa"), { params: { id } }));
  expect(submitted.status).not.toBe(303);
  expect(pageOf(draft).text).toContain(why);
});
