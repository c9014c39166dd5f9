// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { separateThematicFlags } from "#functions/adapters/dynamodb/migrations/separate-thematic-flags.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { checkEarlierAwards } from "#functions/audit/checks/check-entries.rules.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { findAwardInScope } from "#schemas/rules/same-award.rules.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";

const annual = aProvincialSeason();
const thematic = aProvincialSeason({ id: "lm-kon-tum-chuyen-de", name: "Chuyên đề", kind: "thematic" });
const nominee = { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" } as const;

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
  await deps.importRegistryFile(RegistryFile.parse({ seasons: [thematic] }));
});
afterEach(() => deps.close());

/** Proposes the unit for the flag, records the grant, and returns the status of its confirmation. */
async function grantFlag({ id: seasonId }: Season, number: number): Promise<number> {
  const dossier = await deps.saveAtDispatch({ id: anId("n", number), seasonId, nominee, award: "FLAG_PROVINCE" });
  const paperId = await deps.drawProposal("lan", dossier, { number: String(number), addressee: "Tỉnh" });
  await deps.request("lan", paperId, { fields: { how: "scan" } });
  await deps.uploadScan(paperId, "evidence");
  const answer = { number: `${number}/QĐ`, date: "10/10/2022", issuer: "Tỉnh", granted: dossier.id };
  await deps.request("lan", paperId, { fields: answer });

  const id = (await deps.submissions.listAnswers(paperId))[0]!.outcomes[0]!.granted!.earlierAwardId;
  const posted = { method: "POST", params: { id }, form: new URLSearchParams({ action: "confirm" }) } as const;
  return (await answerEntry(deps, aSignedInRequest(signedInAs("desk"), posted))).status;
}

const findYearFlag = async () =>
  findAwardInScope("FLAG_PROVINCE", annual, await deps.registry.listPastAwards(nominee.organisationId));

it.each([
  ["before", thematic, annual],
  ["after", annual, thematic],
])("confirms a thematic flag %s the year's", async (_, first, second) => {
  expect([await grantFlag(first, 1), await grantFlag(second, 2)]).toEqual([303, 303]);
  expect((await findYearFlag())?.citation).toMatch(first === annual ? /^1\//u : /^2\//u);
});

it("marks a thematic flag of data format 19, which still agrees with the log", async () => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const setKind = (kind: string) => table.write([{ at: keys.season(thematic.id), set: { kind } }]);
  await setKind("annual");
  await grantFlag(thematic, 1);
  await setKind("thematic");
  expect(await findYearFlag()).toBeDefined();

  await separateThematicFlags({ table, scanner: scanFromStart() });
  expect(await findYearFlag()).toBeUndefined();
  const confirmed = await deps.earlierAwards.listByState("confirmed");
  expect(checkEarlierAwards(confirmed, await deps.seatChanges.listChain(), deps.hasher)).toMatchObject([
    { differences: [] },
  ]);
});
