import { afterAll, beforeAll, expect, it } from "vitest";
import { lifecycleFields } from "#functions/nominations/lifecycle/edit.rules.ts";
import { saveDraft, saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { decisionFixture } from "../../decisions/decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());

it.each(lifecycleFields)("refuses an edit of %s", async (field) => {
  const before = await deps.nominate();
  const edit = () => saveEdit(deps, { before, after: { ...before, [field]: "other" }, events: [] });
  await expect(withoutWrites(deps, edit)).rejects.toThrow(`Only a move may change ${field} of nomination ${before.id}`);
});

it.each([{ answer: { outcome: "advanced" } }, { visit: 2, version: 0 }])(
  "refuses an edit of a stage to %o",
  async (change) => {
    const before = await deps.nominate();
    const stage = { ...(await deps.nominations.findStage(before.id, 1))!, ...change };
    const edit = () => saveEdit(deps, { before, after: before, events: [], stage });
    await expect(withoutWrites(deps, edit)).rejects.toThrow("Only a move may open or answer stage");
  },
);

it("lets an edit change the holder and the due date", async () => {
  const before = await deps.nominate();
  const change = { holder: { role: "desk", organisationId: "vca" }, due: "2022-12-01T16:59:59.999Z" } as const;
  const stage = { ...(await deps.nominations.findStage(before.id, 1))!, holder: change.holder };
  await saveEdit(deps, { before, after: { ...before, ...change }, events: [], stage });
  expect([await deps.nominations.find(before.id), await deps.nominations.findStage(before.id, 1)]).toMatchObject([
    change,
    change,
  ]);
});

it.each([
  ["moves an open stage's deadline with the nomination's", {}, true],
  ["leaves the deadline of an answered stage", { answer: { outcome: "advanced" } }, false],
])("%s", async (_, answered, isMoved) => {
  const nomination = await deps.nominate();
  const stage = { ...(await deps.nominations.findStage(nomination.id, 1))!, ...answered };
  const before = await deps.nominations.save({ before: nomination, after: nomination, events: [], stage });

  const due = "2022-12-01T16:59:59.999Z";
  await saveEdit(deps, { before, after: { ...before, due }, events: [] });
  expect((await deps.nominations.findStage(before.id, 1))?.due).toBe(isMoved ? due : stage.due);
});

it("creates only drafts", async () => {
  const create = () => saveDraft(deps, { after: aDraft({ state: "in-stage" }), events: [] });
  await expect(withoutWrites(deps, create)).rejects.toThrow("must begin as a draft");
});
