// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { FollowedNotice } from "#functions/decisions/verify/verdict.page.tsx";
import { renderPage } from "#test/support/render-component.tsx";
import { decisionPageFixture } from "../page-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionPageFixture>>;
beforeEach(async () => {
  deps = await decisionPageFixture();
});
afterEach(() => deps.close());

it("pictures a decision that is in force, and folds the comparison and the digests", async () => {
  const page = await deps.openCheck(await deps.publish(await deps.draftFor(1)));
  expect(page.querySelector(".band:not(.compared) > .done")?.text).toContain("Còn hiệu lực.");
  expect(page.querySelector(".miniature")?.text).toMatch(/01\/QĐ-LMHTXVN.*HTX số 1/su);
  expect(page.querySelectorAll("main details:not([open])")).toHaveLength(3);
});

it.each([
  ["correct", "warning", "Còn hiệu lực."],
  ["revoke", "problem", "Không còn hiệu lực."],
] as const)("omits the picture after the act “%s”", async (act, kind, standing) => {
  const original = await deps.publish(await deps.draftFor(1));
  await deps.publish(await deps.draftAmendment(original, act));

  const page = await deps.openCheck(original);
  expect(page.querySelector(`.band > .${kind} strong`)?.text).toBe(standing);
  expect(page.querySelector(".miniature")).toBeNull();
});

it("warns of a partial revocation in amber, because the other awards stand", async () => {
  const original = await deps.publish(await deps.draftFor(2));
  await deps.publish(await deps.draftAmendment(original, "revoke"));

  const page = await deps.openCheck(original);
  expect(page.querySelector(".band > .warning h2")?.text).toContain("một phần");
  expect(page.querySelector(".problem")).toBeNull();
});

it.each([
  [[undefined, undefined], "warning"],
  [["02/QĐ-LMHTXVN", undefined], "warning"],
  [["02/QĐ-LMHTXVN", "03/QĐ-LMHTXVN"], "problem"],
])("marks a correction whose awardees were since revoked by %j as a %s", (revocations, kind) => {
  const lines = revocations.map((revokedBy) => ({ revokedBy }));

  expect(renderPage(FollowedNotice, { followedBy: [], lines, children: "" })).toContain(`class="notice ${kind}"`);
});

it("omits the picture if the record contradicts the signed file, and still names the signer", async () => {
  const decision = await deps.publish(await deps.draftFor(1));
  await deps.decisions.save({ ...decision, approval: { ...decision.approval!, name: "Người Khác" } });

  const page = await deps.openCheck(decision);
  expect(page.querySelector(".band > .problem")?.text).toContain("Nguyễn Văn Ký ký");
  expect(page.querySelector(".miniature")).toBeNull();
});

it("drops the band for a file that differs, and opens the form for another try", async () => {
  const page = await deps.openCheck(await deps.publish(await deps.draftFor(1)), { file: "0".repeat(64) });
  expect(page.querySelector(".band.compared")).not.toBeNull();
  expect(page.querySelector("details[open] form[data-compare]")).not.toBeNull();
});

it("promises that the file stays on the device only for the first try", async () => {
  const decision = await deps.publish(await deps.draftFor(1));
  expect((await deps.openCheck(decision)).text).toContain("tệp không rời máy");
  expect((await deps.openCheck(decision, { file: "0".repeat(64) })).text).not.toContain("tệp không rời máy");
});
