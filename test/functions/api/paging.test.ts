// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { DecisionsResponse, listDecisions } from "#functions/api/list-decisions.ts";
import { listNominations } from "#functions/api/list-nominations.ts";
import { NominationsResponse } from "#functions/api/nomination-response.ts";
import type { Operation } from "#functions/api/operation.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { approveDecision } from "#functions/decisions/sign/approve-decision.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aDraft, aNominationInStage } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { anApproval, decisionFixture } from "../decisions/decision-fixture.ts";

const submitted = 60;
let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
  await deps.nominations.save({ after: aDraft({ id: anId("n", 2000), seasonId: "nam-2022" }), events: [] });
  for (let number = 1; number <= submitted; number += 1) {
    const after = aNominationInStage(deps.clock.now(), ["appraisal"], {
      id: anId("n", 1000 + number),
      seasonId: "nam-2022",
      holder: { role: "desk", organisationId: nationalAllianceId },
      due: "2022-12-01T00:00:00.000Z",
      ...(number === 1 && { state: "closed", ending: "rejected" }),
      ...(number === submitted && { province: "Gia Lai", due: "2023-06-01T00:00:00.000Z" }),
    });
    await deps.nominations.save({ after, events: [] });
  }
});
afterAll(() => deps.close());

async function call(operation: Operation, params: Record<string, string>, who = "desk") {
  const result = await operation.serve({ params, viewer: () => Promise.resolve(signedInAs(who)) });
  return result.outcome === "answered" ? result.answer : result;
}

it("reads past pages on which nothing matches the filter", async () => {
  const { items } = NominationsResponse.parse(await call(listNominations(deps), { list: "open", province: "Gia Lai" }));
  expect(items.map(({ id }) => id)).toEqual([anId("n", 1000 + submitted)]);
});

it("lists each submitted dossier of a season once, also a closed one, and no draft", async () => {
  const items: NominationsResponse["items"] = [];
  for (let after: string | undefined = ""; after !== undefined;) {
    const params: Record<string, string> = { list: "all", season: "nam-2022", after };
    const page = NominationsResponse.parse(await call(listNominations(deps), params));
    items.push(...page.items);
    after = page.next;
  }
  expect(items.map(({ id }) => id)).toEqual(Array.from({ length: submitted }, (_, index) => anId("n", 1001 + index)));
  expect(items[0]).toMatchObject({ state: "closed", ending: "rejected" });
});

it("lists a season's issued decisions and no draft", async () => {
  const drafted = await deps.draft([await deps.nominate()]);
  await approveDecision(deps, drafted, anApproval(deps.clock.now()));
  await issueDecision(deps, { decisionId: drafted.id });
  await deps.draft([await deps.nominate()]);
  const { items } = DecisionsResponse.parse(await call(listDecisions(deps), { season: drafted.seasonId }));
  expect(items).toMatchObject([{ number: "01/QĐ-LMHTXVN", awardeeCount: 1, path: "/api/v1/decisions/1/2022" }]);
});

it.each(["nonsense", "zzz", anId("n", 9999), "e30"])("refuses to continue either list after %s", async (after) => {
  const refusal = { status: 400, facts: { parameter: "after" } };
  expect(await call(listDecisions(deps), { season: "nam-2022", after })).toMatchObject(refusal);
  expect(await call(listNominations(deps), { list: "all", season: "nam-2022", after })).toMatchObject(refusal);
});

it("continues the decisions after an empty cursor and its own, but not after another season's", async () => {
  await deps.draft([await deps.nominate()]);
  await deps.draft([await deps.nominate()]);
  const { next = "" } = await deps.decisions.listPageBySeason("dot-xuat", 1);
  expect(next).not.toBe("");
  for (const after of ["", next])
    expect(await call(listDecisions(deps), { season: "dot-xuat", after })).toHaveProperty("items");
  expect(await call(listDecisions(deps), { season: "nam-2022", after: next })).toMatchObject({
    facts: { parameter: "after" },
  });
});

it("keeps both lists of a season to the desk, and names a missing or unknown season", async () => {
  for (const [operation, params] of [
    [listDecisions(deps), {}],
    [listNominations(deps), { list: "all" }],
  ] as const) {
    await expect(call(operation, { ...params, season: "nam-2022" }, "lan")).rejects.toMatchObject({
      name: "Forbidden",
    });
    await expect(call(operation, { ...params, season: "nam-1999" })).rejects.toMatchObject({ name: "NotFound" });
    expect(await call(operation, params)).toMatchObject({ status: 400, facts: { parameter: "season" } });
  }
});
