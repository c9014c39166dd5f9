import { expect, it } from "vitest";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

it("offers the page of blocs to a listed cooperative, and not to one that has only applied", async () => {
  const deps = await deskFixture();
  try {
    const offersBlocs = async () =>
      parsePage(await listNominations(deps, aSignedInRequest(signedInAs("hoa")))).links.some(
        ({ href }) => href === "/blocs",
      );
    expect(await offersBlocs()).toBe(true);

    const unit = (await deps.registry.findOrganisation("htx-po-ko"))!;
    const at = deps.clock.now();
    const joining = { personId: "hoa", position: "Giám đốc", unit: unit.name, version: 1, at, due: at };
    await deps.registry.saveJoinRequest({ ...unit, id: "applicant", joining }, {});
    const hoa = signedInAs("hoa");
    const applicant = { ...hoa, seats: [{ ...hoa.seats[0]!, organisationId: "applicant" }] };
    const { links } = parsePage(await listNominations(deps, aSignedInRequest(applicant)));
    expect(links.map(({ href }) => href)).not.toContain("/blocs");
  } finally {
    await deps.close();
  }
});

it("offers no page of blocs to a cooperative that has ended", async () => {
  const deps = await deskFixture();
  try {
    const unit = (await deps.registry.findOrganisation("htx-po-ko"))!;
    await deps.importRegistryFile(RegistryFile.parse({ organisations: [{ ...unit, until: "2022-06-30" }] }));

    const { links } = parsePage(await listNominations(deps, aSignedInRequest(signedInAs("hoa"))));
    expect(links.map(({ href }) => href)).not.toContain("/blocs");
  } finally {
    await deps.close();
  }
});
