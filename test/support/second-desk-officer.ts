import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { deskSeat } from "#schemas/work/obligation.ts";

/** The sample registry's desk has one person, and takes over a late province's appraisal only with another. */
export const secondDeskOfficer = RegistryFile.parse({
  people: [{ id: "desk-2", name: "Lê Văn Hai", email: "tccb2@vca.example" }],
  roles: [{ ...deskSeat, personId: "desk-2", from: "2022-01-01" }],
});
