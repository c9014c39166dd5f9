// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { compareVersions, diffLines } from "#functions/nominations/dossier/view/resubmission.rules.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { applyMove } from "#functions/nominations/lifecycle/apply-move.rules.ts";
import { toVerdict } from "#functions/nominations/review/review.rules.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { buildDossierVersion } from "#functions/nominations/submit/dossier-version.rules.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { Nomination, ReturnReason } from "#schemas/nominations/nomination.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeAll(async () => {
  deps = await deskFixture();
});
afterAll(() => deps.close());

async function returnAndResubmit(
  number: number,
  reasons: ReturnReason[],
  edits: Partial<Nomination>,
  added: AcceptedFile[] = [],
) {
  const { id: nominationId, visit, holder, due } = await deps.nomination(number);
  const actor = { kind: "system" } as const;
  const move = toVerdict("province-review", { answer: "return", reasons });
  await recordAnswerAndResume(deps, { nominationId, visit, actor, move });
  await awaitRevision(deps, { nominationId, current: 0, visit: visit + 1, taskToken: "revise" });
  const before = await deps.nomination(number);
  const edited = { ...before, achievements: "Doanh thu tăng 20 %.", ...edits, holder, due };
  const files = [...(await deps.nominations.listFiles(nominationId)), ...added];
  const at = deps.clock.now();
  const dossier = buildDossierVersion({ nomination: edited, files, at }, deps.hasher);
  const stage = await deps.nominations.findStage(nominationId, before.visit);
  const update = applyMove({
    move: { name: "resubmit", dossier, route: before.route },
    before,
    edited,
    stage,
    actor,
    at,
  });
  await deps.nominations.save({ before, ...update, files: added });
  await openStage(deps, { nominationId, current: 0, visit: visit + 2, taskToken: "again" });
}

async function readChanges(number: number) {
  const { body } = await reviewDossier(deps, aReviewRequest(deps.tokens("lan", number).at(-1)!));
  return parse(String(body))
    .querySelectorAll(".changes :is(h2, li)")
    .map(({ structuredText }) => structuredText.replaceAll(/\s+/g, " "));
}

it("begins a resubmitted dossier with each request beside its change", async () => {
  await deps.nominate(1);
  expect(await readChanges(1)).toEqual([]);
  const photo = { id: anId("f", 9), name: "anh.png", sha256: "9".repeat(64) };
  await returnAndResubmit(
    1,
    [{ reason: "Sai số liệu." }, { slot: "submission-letter", reason: "Thiếu chữ ký." }],
    { achievements: "Doanh thu tăng 25 %." },
    [anAcceptedFile(anId("n", 1), "evidence", photo)],
  );
  expect(await readChanges(1)).toEqual([
    "Hồ sơ đã sửa 2 mục và nộp lại",
    expect.stringMatching(/“Sai số liệu.”.*Doanh thu tăng Trước: 20 Nay: 25 %/),
    expect.stringMatching(/“Thiếu chữ ký.” Phần này không thay đổi/),
    expect.stringMatching(/Không có yêu cầu.*Đã thêm tệp anh.png/),
  ]);
});

it("shows the latest request after a second return, and says when nothing changed", async () => {
  await deps.nominate(2);
  await returnAndResubmit(2, [{ reason: "Lần một." }], {});
  await returnAndResubmit(2, [{ reason: "Lần hai." }], {});
  expect(await readChanges(2)).toEqual([
    "Hồ sơ nộp lại mà không sửa gì",
    expect.stringMatching(/“Lần hai.” Phần này không thay đổi/),
  ]);
});

it("shows a changed position, unless the earlier version recorded none", async () => {
  await deps.nominate(3);
  const { nominee } = await deps.nomination(3);
  const as = (position: string) => ({
    nominee: { ...nominee, kind: "individual" as const, position },
  });
  await returnAndResubmit(3, [{ reason: "Sai chức vụ." }], as("Kế toán"));
  expect((await readChanges(3)).join()).not.toContain("Đã sửa chức vụ");
  await returnAndResubmit(3, [{ reason: "Sai chức vụ." }], as("Giám đốc"));
  expect((await readChanges(3))[1]).toMatch(/Đã sửa chức vụ Trước: Kế toán Nay: Giám đốc/);
});

it("pairs a corrected line with its old form although a line was added above it", () => {
  expect(diffLines("A\n- Doanh thu: 3.020 triệu", "Mới\nA\n- Doanh thu: 3.200 triệu")).toEqual([
    { before: "", removed: "", added: "Mới", after: "" },
    { before: "- Doanh thu:", removed: "3.020", added: "3.200", after: "triệu" },
  ]);
});

it("keeps a changed score apart from the figure that follows it", () => {
  const scored = (points: number) => ({
    fileIds: [],
    scores: [{ criterion: { name: "Tăng doanh thu" }, self: { points, reached: "7", evidence: "Báo cáo" } }],
  });
  expect(compareVersions(scored(19), scored(18), [], [])[0]?.changes).toMatchObject([
    { edits: [{ before: "Tăng doanh thu:", removed: "19", added: "18", after: "· 7 · Báo cáo" }] },
  ]);
});
