// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../registry-forms.ts";

const name = "Nguy?n Th? H??ng";
const storedEmail = "huong@mau.example";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
  await deps.importRegistryFile(RegistryFile.parse({ people: [{ id: "huong", name, email: storedEmail }] }));
});
afterEach(() => deps.close());

/** The address of the page suggests the name too, which does not put it on record. */
function appoint(email: string) {
  const form = new URLSearchParams({ role: "officer", name, email });
  const params = { organisation: "htx-po-ko" };
  return appointPerson(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", params, form, query: form }));
}

function handOver(email: string) {
  return registryFormDriver(deps).handOver("admin", "chairman", "chu-tich", { name, email });
}

function standIn(email: string) {
  const form = new URLSearchParams({
    seat: "reviewer@lm-kon-tum",
    name,
    email,
    from: "2022-10-12",
    until: "2022-10-20",
  });
  return nameStandIn(deps, aSignedInRequest(signedInAs("lan"), { method: "POST", form }));
}

describe.each([
  ["an appointment", appoint],
  ["a hand-over", handOver],
  ["naming a stand-in", standIn],
])("%s", (_act, post) => {
  it("takes a person who is stored under a damaged name", async () => {
    expect((await post(storedEmail)).status).toBe(303);
  });

  it("refuses that name for a new person", async () => {
    const { status, body } = await withoutWrites(deps, () => post("moi@mau.example"));
    expect([status, String(body)]).toEqual([422, expect.stringContaining("bị hỏng do bảng mã")]);
  });
});
