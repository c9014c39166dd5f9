// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { submitSignedIn } from "#functions/submissions/submit-signed-in.handler.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { submissionFixture, type SubmissionFixture } from "./submission-fixture.ts";

const nominationId = anId("n", 1);
const answer = { number: "5/QĐ-UBND", date: "10/10/2022", issuer: "Chủ tịch tỉnh", granted: nominationId };
let deps: SubmissionFixture;
let id: string;

beforeEach(async () => {
  deps = await submissionFixture();
  const nomination = await deps.saveAtDispatch({ id: nominationId });
  id = await deps.drawProposal("lan", nomination, { number: "1", addressee: "Chủ tịch tỉnh" });
});
afterEach(() => deps.close());

function postAndDie(fields: Record<string, string>) {
  const form = new URLSearchParams(fields);
  const request = aSignedInRequest(signedInAs("lan"), { method: "POST", path: "/submissions", params: { id }, form });
  return cutOff(deps, "submissions.save", (dying) => submitSignedIn(dying, request));
}

const listAwardEntries = () => deps.earlierAwards.listByOrganisation("htx-po-ko");

it("discards a drawn paper together with the drawing of the next", async () => {
  const { allianceId, seasonId } = (await deps.nominations.find(nominationId))!;
  const heading = { number: "2", date: "10/10/2022", signer: "Trần Bình", signsAs: "own" };
  const request = aSignedInRequest(signedInAs("lan"), {
    method: "POST",
    path: "/submissions",
    query: new URLSearchParams({ alliance: allianceId, season: seasonId, kind: "proposal" }),
    form: new URLSearchParams({ ...heading, addressee: "Chủ tịch tỉnh", listed: nominationId }),
  });
  await cutOff(deps, "submissions.saveMany", (dying) => submitSignedIn(dying, request));
  expect(await deps.submissions.find(id)).toMatchObject({ state: "replaced" });
  expect(await deps.submissions.listByAlliance(allianceId)).toMatchObject([{ number: 2, state: "drawn" }]);
});

it("records a signed paper on its dossiers after a request that died", async () => {
  await postAndDie({ how: "scan" });
  await sweepLater(deps);
  expect(await deps.submissions.find(id)).toMatchObject({ state: "issued" });
  expect(await deps.nominations.find(nominationId)).toMatchObject({ provinceSubmission: { id } });
});

it("enters an answer after a request that died", async () => {
  await deps.request("lan", id, { fields: { how: "scan" } });
  await deps.uploadScan(id, "evidence");
  await postAndDie(answer);
  await sweepLater(deps);
  expect(await deps.submissions.listAnswers(id)).toMatchObject([{ state: "recorded" }]);
  expect(await listAwardEntries()).toMatchObject([{ number: answer.number }]);
  expect(await deps.nominations.find(nominationId)).toMatchObject({ grantorAnswer: { number: answer.number } });
});

it("enters no award for a dossier that was withdrawn while its paper was recorded, and says why", async () => {
  await postAndDie({ how: "scan" });
  await withdrawDossier(deps, nominationId, signedInAs("hoa").seats[0]!);
  await sweepLater(deps);
  await deps.uploadScan(id, "evidence");

  for (let clicks = 0; clicks < 2; clicks += 1)
    expect((await deps.request("lan", id, { fields: answer })).status).toBe(303);
  expect(await listAwardEntries()).toEqual([]);
  expect(parsePage(await deps.request("lan", id)).text).toMatch(
    /Có tên không được ghi khen thưởng\s*HTX Pô Kô\s*Hồ sơ của những tên này đã được rút/u,
  );
  expect(parsePage(await deps.request("lan", id)).html).toContain(
    "0 được khen thưởng, 0 không được khen thưởng, 1 không ghi khen thưởng",
  );
});
