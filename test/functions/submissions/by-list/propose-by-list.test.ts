// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { answerDataRequest } from "#functions/personal-data/answer-data-request.handler.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const heading = { addressee: "Chủ tịch UBND tỉnh Gia Lai", date: "10/10/2022", signer: "Trần Bình", signsAs: "own" };
const post = (award: string, number: string, lines = "htx-po-ko") =>
  deps.request("lan", `?commend=${aProvincialSeason().id}&award=${award}`, {
    fields: { ...heading, number, lines },
  });

it.each(["MERIT_BCH", "MERIT_BCH_PAPER"])("takes no list for %s on the national system", async (award) => {
  await withoutWrites(deps, () => expect(post(award, "1")).rejects.toThrow(/does not offer/u));
});

it("files only the first of two lists that name one unit", async () => {
  const ids = [];
  for (const number of ["1", "2"])
    ids.push(
      parsePage(await post("MERIT_PROVINCE", number))
        .location!.split("/")
        .at(-1)!,
    );
  for (const id of ids) {
    await deps.uploadScan(id, "submission-letter");
    await deps.request("lan", id, { fields: { how: "scan" } });
  }

  const papers = await Promise.all(ids.map((id) => deps.submissions.find(id)));
  expect(papers.map((paper) => paper?.state)).toEqual(["issued", "drawn"]);
});

it("asks whether a name's second line is another person", async () => {
  const lines = (answer: string) => `Bùi Văn Kiên; htx-po-ko; Giám đốc\nBùi Văn Kiên${answer}; htx-po-ko; Thủ kho`;
  expect(parsePage(await post("MERIT_PROVINCE", "1", lines(""))).location).toBeUndefined();
  expect(parsePage(await post("MERIT_PROVINCE", "1", lines(" (Người khác)"))).location).toBeDefined();
});

it.each(["MERIT_PROVINCE", "COMMENDATION"])("copies the post and merit of a person listed for %s", async (award) => {
  await post(award, "1", "Bùi Văn Kiên; htx-po-ko; Thủ kho; Giữ kho an toàn\nLê Thị Mơ; htx-po-ko; Văn thư");
  const ask = (fields: Record<string, string>) =>
    answerDataRequest(
      deps,
      aSignedInRequest(signedInAs("admin"), { method: "POST", form: new URLSearchParams(fields) }),
    );

  const copy = await ask({ organisation: "htx-po-ko", nominee: "Bùi Văn Kiên", namesake: "", step: "text" });
  const text = new TextDecoder().decode(copy.body as Uint8Array);
  expect(text).toMatch(/Thủ kho[^]*giữ kho an toàn/iu);
  expect(text).not.toContain("Văn thư");
  expect((await ask({ who: "Bùi Văn Kiên", unit: "Pô Kô" })).body).toContain('value="Bùi Văn Kiên"');
});
