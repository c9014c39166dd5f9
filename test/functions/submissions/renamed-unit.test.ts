import { afterEach, expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import { type SubmissionFixture, submissionFixture } from "./submission-fixture.ts";

let deps: SubmissionFixture;
afterEach(() => deps.close());

it("records a renamed unit under the name that the proposal prints", async () => {
  deps = await submissionFixture();
  const id = anId("n", 1);
  await deps.saveAtDispatch({ id });
  const nomination = (await deps.nominations.find(id))!;
  const { name, organisationId } = nomination.nominee;
  const [unit] = await deps.registry.findOrganisations([organisationId]);
  await deps.registry.saveEdit(
    { organisations: [{ ...unit!, name: "HTX Bình Minh", calledBefore: [name] }] },
    { kind: "corrected", actor: { kind: "system" }, facts: {} },
  );
  const submissionId = await deps.drawProposal("lan", nomination, {
    number: "12",
    addressee: "Chủ tịch Ủy ban nhân dân tỉnh",
  });
  const { entries } = (await deps.submissions.find(submissionId))!;
  expect(entries.map((entry) => entry.name)).toEqual(["HTX Bình Minh"]);
});
