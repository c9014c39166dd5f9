// @module-tag premerge

import { afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { s3DossierFiles } from "#functions/adapters/s3/s3-dossier-files.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { checkFile } from "#functions/nominations/documents/check-file.handler.ts";
import { aMeeting } from "#test/support/a-meeting.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { signWithToken } from "../../adapters/signature/office-signing.ts";
import { aRetypedDecision, aScan, overwriteName } from "../../decisions/external/papers.ts";

let deps: StoredFixture;
let intact: Uint8Array;
let changed: Uint8Array;
beforeAll(async () => {
  intact = await signWithToken(await aRetypedDecision());
  changed = await overwriteName(intact);
});
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

async function upload(ownerId: string, bytes: Uint8Array, folder = "evidence") {
  const { parseOpinionKey } = s3DossierFiles("dossiers", deps.random);
  const files = { ...filesInMemory(), parseOpinionKey };
  const key = `incoming/${ownerId}/${folder}/${deps.random.id("f")}`;
  files.uploads.set(`${key} v1`, { bytes, name: "quyet-dinh.pdf" });
  const event = { bucket: "uploads", key, versionId: "v1" };
  return (await checkFile({ ...deps, files, inspector: inspectFile }, event)).outcome;
}

it("refuses it as the decision of an earlier award, and takes the intact one", async () => {
  const id = anId("e", 1);
  const award = { who: "individual", name: "Trần Thị Thúy", award: "FIGHTER_BASE", year: "2021" };
  const form = new URLSearchParams({ id, ...award, number: "1/QĐ-HTX", date: "05/01/2022", issuer: "Giám đốc HTX" });
  await enterAward(deps, aSignedInRequest(signedInAs("hoa"), { method: "POST", params: { unit: "htx-po-ko" }, form }));

  expect([await upload(id, changed), await upload(id, intact)]).toEqual(["refused", "accepted"]);
  expect((await deps.earlierAwards.find(id))?.files[0]).toMatchObject({ reason: "changed-after-signing" });
});

describe.each<[string, string, () => Promise<{ id: string }>]>([
  ["a bloc meeting's minutes", "minutes", () => deps.sessions.saveMeeting(aMeeting([{ rank: 1 }], "draft"))],
  ["a vote's signed minutes", "minutes", () => deps.sessions.save(aSession({}, { state: "announced" }))],
  ["a written opinion", "voter-1", () => deps.sessions.save(aSession())],
])("as %s", (_what, folder, createOwner) => {
  it("refuses it, and takes the intact one or a scan", async () => {
    const { id } = await createOwner();
    expect(await upload(id, changed, folder)).toBe("refused");
    expect(await upload(id, intact, folder)).toBe("accepted");
    expect(await upload(id, await aScan(), folder)).toBe("accepted");
  });
});

it.each(["evidence", "minutes", "submission-letter"])("leaves a dossier's %s unchecked", async (slot) => {
  const draft = aDraft();
  await deps.nominations.save({ after: draft, events: [] });
  expect(await upload(draft.id, changed, slot)).toBe("accepted");
});
