import { afterEach, beforeEach, expect, it } from "vitest";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { registrySheetDriver } from "./registry-sheet-fixture.ts";

const email = "chung@example.org";
let deps: Awaited<ReturnType<typeof deskFixture>>;
let lists: ReturnType<typeof registrySheetDriver>;

beforeEach(async () => {
  deps = await deskFixture();
  lists = registrySheetDriver(deps);
});
afterEach(() => deps.close());

const upload = async (personId: string, province: string) => {
  const unit = { kind: "Hợp tác xã", name: "HTX Nam Yang", province, place: "xã A" };
  const { path } = await lists.upload(personId, [{ ...unit, officers: "Y Lụa", emails: email }]);
  return path;
};
const countHolders = async () => (await deps.registrySheets.findPeopleByEmail([email])).length;

it.each([
  ["is written", true],
  ["is confirmed but not yet written", false],
])("refuses a sheet whose new address is in another province's that %s", async (_, isWritten) => {
  const [first, second] = [await upload("lan", "Kon Tum"), await upload("desk", "Gia Lai")];
  expect((await lists.review("lan", first, "Rà soát")).status).toBe(303);
  if (isWritten) await lists.review("lan", first);
  expect((await lists.review("desk", second, "Rà soát")).status).toBe(409);
  await lists.review("lan", first);
  expect(await countHolders()).toBe(1);
});

it("refuses a sheet whose new address somebody has got since the upload", async () => {
  const path = await upload("desk", "Gia Lai");
  await correctPerson(
    deps,
    aSignedInRequest(signedInAs("admin"), {
      method: "POST",
      params: { person: "hoa" },
      form: new URLSearchParams({ name: "Y Hoa", email, reason: "Đổi hộp thư" }),
    }),
  );
  expect((await lists.review("desk", path, "Rà soát")).status).toBe(409);
  expect(await countHolders()).toBe(1);
});

it("refuses the reserved address of somebody who left her mailbox", async () => {
  const unit = { kind: "Hợp tác xã", name: "HTX Nam Yang", province: "Gia Lai", place: "xã A" };
  const { page } = await lists.upload("desk", [{ ...unit, officers: "Y Hoa", emails: "hoa@vacated.invalid" }]);
  expect(page).toContain("Ghi địa chỉ thư đúng dạng");
});
