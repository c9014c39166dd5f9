import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { loadRecusalCheck } from "#functions/nominations/stages/recusals.ts";
import { findConflictingAwardees } from "#functions/work/records/signer-conflicts.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
const from = "2020-01-01";

beforeEach(async () => {
  deps = await deskFixture();
  await deps.importRegistryFile(
    RegistryFile.parse({
      organisations: [{ id: "ban", kind: "unit", name: "Ban Kiểm tra", province: "Hà Nội", from }],
      people: [
        { id: "colleague", name: "Lê Thị Bạn", email: "ban@vca.example" },
        { id: "deputy", name: "Lê Văn Phó", email: "pho@vca.example" },
      ],
      roles: [
        { personId: "colleague", role: "desk", organisationId: nationalAllianceId, from },
        { personId: "deputy", role: "chairman", organisationId: nationalAllianceId, from },
      ],
    }),
  );
});
afterEach(() => deps.close());

const nominateAtDepartment = (name: string) =>
  deps.nominate(1, {
    nominee: { kind: "individual", name, organisationId: "ban" },
    ownerId: "ban",
    allianceId: nationalAllianceId,
    current: 1,
  });

describe("a department's nominee with a seat at the national Alliance", () => {
  it("leaves the appraisal to her colleague", async () => {
    const isRecused = await loadRecusalCheck(deps, await nominateAtDepartment("Bà Nguyễn Thị Sổ"), "appraisal");
    expect((await deps.registry.findPeople(["desk", "colleague"])).map(isRecused)).toEqual([true, false]);
    expect((await deps.stage(1)).recused).toEqual(["desk"]);
  });

  it("leaves the signature to his deputy", async () => {
    const { id, nominee } = await nominateAtDepartment("TS. Nguyễn Văn Ký");
    const awardees = [{ nominationId: id, nominee, organisationName: "Ban Kiểm tra", province: "Hà Nội" }];
    const signers = await deps.registry.findPeople(["chu-tich", "deputy"]);
    const conflicts = await Promise.all(signers.map((one) => findConflictingAwardees(deps, { awardees }, one)));
    expect(conflicts).toEqual([awardees, []]);
  });
});
