// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { buildSubmissionReference } from "#functions/nominations/dispatch/submission-reference.rules.ts";
import { Account } from "#schemas/registry/registry.ts";
import { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionPageFixture } from "./page-fixture.ts";

const sha256 = "a".repeat(64);
const file = { name: "to-trinh.pdf", type: "pdf", mediaType: "application/pdf", key: "key", versionId: "1", sha256 };

it("names a cited submission's waiting correction to the desk and the signer, who must have seen it", async () => {
  const deps = await decisionPageFixture();
  onTestFinished(() => deps.close());
  const at = deps.clock.now();
  const paper = await deps.submissions.save(
    ProvinceSubmission.parse({
      id: anId("t", 1),
      allianceId: "lm-kon-tum",
      seasonId: "dot-xuat",
      issuer: "Liên minh Hợp tác xã tỉnh Kon Tum",
      number: 614,
      date: "2022-10-03",
      signer: { name: "Trần Bình", signsAs: "own" },
      entries: [{ name: "HTX Pô Kô" }],
      contentHash: sha256,
      drawn: file,
      state: "issued",
      issue: { at, by: { kind: "system" }, through: "session", signed: [file], certificates: [], minutes: [] },
      createdAt: at,
      version: 0,
    }),
  );
  const draft = await deps.draft([
    await deps.nominate({ provinceSubmission: buildSubmissionReference(paper, deps.hasher) }),
  ]);
  const earlier = await deps.presentToSigner(draft);
  expect(earlier.text).not.toContain("641");

  const proposed = { by: Account.parse(signedInAs("lan").person), at };
  const renumbering = { number: 641, date: paper.date, reason: "Gõ nhầm", proposed, asked: deskSeat };
  await deps.submissions.saveNumberChanges([{ before: paper, after: { ...paper, renumbering }, at }], []);

  const change = /số 614\/TTr[^.]+ thành Tờ trình số 641\//u;
  const desk = parsePage(await showDecision(deps, aSignedInRequest(signedInAs("desk"), { params: { id: draft.id } })));
  expect(desk.links.find(({ text }) => change.test(text))?.href).toBe(`/submissions/${paper.id}?renumber`);

  const read = (name: string) => earlier.querySelector(`input[name=${name}]`)!.getAttribute("value")!;
  const answered = await deps.openSignLink({ action: "sign", shown: read("shown"), concerns: read("concerns") });
  expect(answered.text).toMatch(change);
  expect((await deps.getDecision(draft.id)).state).toBe("waiting");
});
