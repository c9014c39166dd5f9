// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { reassignStage } from "#functions/desk/actions/reassign-stage.handler.ts";
import { remindHolder } from "#functions/desk/actions/remind-holder.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { loadRecusalCheck } from "#functions/who-may-act/recusals.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { aReviewRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;

const desk = signedInAs("desk");
const grantRole = (personId: string, role: RoleName, organisationId: string) =>
  deps.importRegistryFile(RegistryFile.parse({ roles: [{ personId, role, organisationId, from: "2020-01-01" }] }));
/** Hands Lan's seat over to `personId`. */
const replaceLanWith = async (personId: string) => {
  const [lanSeat] = await deps.registry.listSeatsByPerson("lan", "2022-10-10");
  await deps.registry.handOverSeat(
    { ...lanSeat!, until: "2022-10-09" },
    { ...lanSeat!, personId, from: "2022-10-10" },
    (await deps.registry.findPerson(personId))!,
  );
};
const recipientsOf = (kind: string) => deps.mails.filter((mail) => mail.kind === kind).map(({ to }) => to.personId);
const approve = async (personId: string, extraFields: Record<string, string> = {}) => {
  const token = deps.tokens(personId).at(-1) ?? "";
  return reviewDossier(deps, aReviewRequest(token, { answer: "approve", ...extraFields }));
};
const renderBoard = async () => String((await showDesk(deps, aSignedInRequest(desk, { path: "/desk" }))).body);
const reassignRoute = {
  params: { id: anId("n", 1) },
  path: `/desk/nominations/${anId("n", 1)}/reassign`,
};

beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

describe("a review with a conflict of interest", () => {
  it.each(["kept", "missing, as in an earlier release"])(
    "excludes an earlier approver who has left that seat, if the history summary is %s",
    async (summary) => {
      await deps.nominate(1);
      await approve("lan");
      await replaceLanWith("binh");
      const before = await deps.nomination(1);
      const { participants: _participants, eventKinds: _eventKinds, ...older } = before;
      const after = summary === "kept" ? before : older;
      const nomination = await deps.nominations.save({ before, after, events: [] });
      expect(nomination.participants !== undefined).toBe(summary === "kept");
      const isRecused = await loadRecusalCheck(deps, nomination, "appraisal");
      const people = await deps.registry.findPeople(["lan", "desk"]);
      expect(people.map(isRecused)).toEqual([true, false]);
    },
  );

  it("includes someone who got a seat after the function last read its holders", async () => {
    await deps.nominate(1);
    const check = async () => {
      const isRecused = await loadRecusalCheck(deps, await deps.nomination(1), "appraisal");
      return isRecused((await deps.registry.findPerson("desk"))!);
    };
    expect(await check()).toBe(false);
    await grantRole("desk", "officer", (await deps.nomination(1)).ownerId);
    expect(await check()).toBe(true);
  });

  it("goes to the desk instead of an officer who also holds the reviewer's seat", async () => {
    await replaceLanWith("hoa");
    await deps.nominate(1);
    expect(recipientsOf("daily")).toEqual([]);
    expect(recipientsOf("review-recused")).toEqual(["desk"]);
    expect(await renderBoard()).toContain("Người đang giữ không được tự thẩm định");
    const form = String((await reassignStage(deps, aSignedInRequest(desk, reassignRoute))).body);
    expect(form).toContain("reviewer@lm-gia-lai");
    const fields = { form: nominationFormId(await deps.nomination(1)), to: "reviewer@lm-gia-lai" };
    await reassignStage(
      deps,
      aSignedInRequest(desk, {
        ...reassignRoute,
        method: "POST",
        form: new URLSearchParams({ ...fields, reason: "Người thẩm định lập hồ sơ." }),
      }),
    );
    expect((await approve("binh")).status).toBe(303);
    expect(await renderBoard()).not.toContain("Không được tự thẩm định");
  });

  it("is not sent to the officer's second account either", async () => {
    const secondAccount = { id: "lan-2", name: "Y  lan", email: "y.lan@elsewhere.example" };
    await deps.importRegistryFile(RegistryFile.parse({ people: [secondAccount] }));
    await grantRole("lan-2", "officer", "htx-po-ko");
    await deps.nominate(1);
    expect([recipientsOf("daily"), recipientsOf("review-recused")]).toEqual([[], ["desk"]]);
  });

  it("goes to the desk while the seat is vacant", async () => {
    const [lanSeat] = await deps.registry.listSeatsByPerson("lan", "2022-10-10");
    await deps.importRegistryFile(RegistryFile.parse({ roles: [{ ...lanSeat!, until: "2022-10-09" }] }));
    await deps.nominate(1);
    expect([recipientsOf("daily"), recipientsOf("review-recused")]).toEqual([[], ["desk"]]);
    expect(deps.mails.find(({ kind }) => kind === "review-recused")?.subject).toContain("Chưa có người thẩm định");
    expect(await renderBoard()).toContain("Nơi đang giữ chưa có ai phụ trách");
    expect(await renderBoard()).not.toContain("Không được tự thẩm định");
  });

  it("goes to another holder of the seat where there is one", async () => {
    await grantRole("hoa", "reviewer", "lm-kon-tum");
    await deps.nominate(1);
    expect(recipientsOf("daily")).toEqual(["lan"]);
    expect(recipientsOf("review-recused")).toEqual([]);
  });

  it("cannot be answered with a link emailed before the reviewer became an officer", async () => {
    await deps.nominate(1);
    await grantRole("lan", "officer", "htx-po-ko");
    const reply = await approve("lan");
    expect(reply.status).toBe(410);
    expect(String(reply.body)).toContain("Ông/bà không thẩm định hồ sơ này");
    expect((await deps.stage(1)).answer).toBeUndefined();
    // The reminder finds no eligible reviewer, and says so.
    const reminder = await remindHolder(
      deps,
      aSignedInRequest(desk, {
        method: "POST",
        params: { id: anId("n", 1) },
        form: new URLSearchParams({ form: nominationFormId(await deps.nomination(1)) }),
      }),
    );
    expect(reminder.headers).toEqual({ location: "/desk?said=unheld" });
    expect(await renderBoard()).toContain("Người đang giữ không được tự thẩm định");
  });

  it("is refused to the dossier's author, even after leaving the cooperative", async () => {
    await deps.nominate(1);
    const nomination = await deps.nomination(1);
    const actor = { kind: "person", role: "officer", organisationId: "htx-po-ko" } as const;
    await deps.nominations.save({
      before: nomination,
      after: nomination,
      events: [
        {
          kind: "described",
          at: deps.clock.now(),
          facts: {},
          actor: { ...actor, personId: "lan" },
        },
      ],
    });
    expect((await approve("lan")).status).toBe(410);
  });

  it("is not sent at national level to the person who reviewed it for the province", async () => {
    await deps.nominate(1);
    await approve("lan");
    await grantRole("lan", "desk", nationalAllianceId);
    await grantRole("binh", "desk", nationalAllianceId);
    const second = { nominationId: anId("n", 1), current: 1, visit: 2, taskToken: "two" };
    await openStage(deps, second);
    expect(recipientsOf("daily").toSorted()).toEqual(["binh", "desk", "lan"]);
  });

  it("does not arise from a provincial reviewer reviewing their own province", async () => {
    await deps.nominate(1);
    expect((await approve("lan")).status).toBe(303);
  });
});
