import { afterAll, beforeAll, expect, it } from "vitest";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
beforeAll(async () => {
  deps = await storedFixture();
});
afterAll(() => deps.close());

const start = (number: number) =>
  startNomination(
    deps,
    aSignedInRequest(signedInAs("hoa"), {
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
  ).then(parsePage);

it("a dissolved cooperative cannot start or submit a nomination, and is told why", async () => {
  const id = anId("n", 1);
  expect((await start(1)).status).toBe(303);
  const unit = sampleRegistry.organisations.find((one) => one.id === "htx-po-ko")!;
  const ended = RegistryFile.parse({ organisations: [{ ...unit, until: "2022-10-09" }] });
  await deps.importRegistryFile(ended);

  const reason = "chỉ hoạt động đến 09/10/2022";
  const choice = parsePage(await startNomination(deps, aSignedInRequest(signedInAs("hoa"))));
  expect(choice.links.filter(({ href }) => href.includes("award="))).toEqual([]);
  expect(choice.text).toContain(reason);
  expect((await start(2)).alerts.join()).toContain(reason);
  expect(await deps.nominations.find(anId("n", 2))).toBeUndefined();

  const submitted = await submitNomination(
    deps,
    aSignedInRequest(signedInAs("hoa"), {
      method: "POST",
      params: { id },
      form: new URLSearchParams(),
    }),
  );
  const draft = await submitNomination(deps, aSignedInRequest(signedInAs("hoa"), { params: { id } }));
  expect(submitted.status).not.toBe(303);
  expect(parsePage(draft).text).toContain(reason);
});
