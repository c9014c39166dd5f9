import { Pledge } from "#schemas/registry/pledge.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { keys } from "../../keys.ts";
import { buildRefusedPledgeWrites, movePledge } from "../../pledges/pledge-writes.ts";
import type { MigrationContext } from "../to-format-2.ts";

/** Before format 21, a pledge stayed with an applicant who had been confirmed into a registered unit, or refused. */
export async function moveApplicantPledges({
  scanner,
  table,
}: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const pledges of scanner.pages(Pledge, { PK: "PLEDGE#", SK: "PLEDGE" })) {
    const ownerIds = new Set(pledges.map(({ organisationId }) => organisationId));
    const owners = await table.getMany(
      Organisation,
      [...ownerIds].map((id) => keys.organisation(id)),
    );
    const answers = new Map(owners.map(({ id, joining }) => [id, joining?.answer]));

    // One at a time, because two applicants may have joined the same unit.
    for (const pledge of pledges) {
      const answer = answers.get(pledge.organisationId);
      if (answer?.given === "refused" && !pledge.isRefused) await table.write(buildRefusedPledgeWrites(pledge));

      const unitId = answer?.knownAs;
      const unit = unitId === undefined ? undefined : await table.get(Organisation, keys.organisation(unitId));
      if (unit)
        await movePledge(table, pledge, { organisationId: unit.id, name: unit.name, allianceId: pledge.allianceId });
    }
  }
}
