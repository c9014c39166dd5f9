// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { checkAuditChains } from "#functions/audit/checks/check-nominations.rules.ts";
import { draftDecisions } from "#functions/decisions/draft/draft-decisions.handler.ts";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { agreeTo, voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { anId } from "#test/support/a-session.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { runInterleavings } from "#test/support/interleavings.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";
import { decisionFixture } from "../decision-fixture.ts";

const interleavings = 12;
const forEveryRun = (value: unknown) => Array.from({ length: interleavings }, () => value);

/**
 * Returns, for each nomination, the decision it points to (`says`) and the decisions that list it
 * (`on`).
 */
const loadMemberships = async (deps: StoredFixture, seasonId: string, ids: readonly string[]) => {
  const { items: decisions } = await deps.decisions.listPageBySeason(seasonId, 100);
  const found = await deps.nominations.findMany(ids);
  return ids.map((id) => ({
    says: found.find((one) => one.id === id)?.decisionId,
    on: decisions.flatMap(({ id: list, awardees }) =>
      awardees.some(({ nominationId }) => nominationId === id) ? [list] : [],
    ),
  }));
};

describe("decisions drafted concurrently at the desk", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeEach(async () => {
    deps = await decisionFixture();
  });
  afterEach(() => deps.close());

  const nominate = async () => [(await deps.nominate()).id, (await deps.nominate()).id, (await deps.nominate()).id];
  const gatherTask =
    (number: number) =>
    (own: typeof deps): Promise<unknown> =>
      draftDecisionForGroup(own, {
        id: anId("d", 900 + number),
        seasonId: "dot-xuat",
        award: "FLAG_VCA",
        actor: { kind: "system" },
      });

  it("become one decision with all nominations when the same form is submitted twice", async () => {
    const found = await runInterleavings(deps, interleavings, nominate, [gatherTask(1), gatherTask(1)], (ids) =>
      loadMemberships(deps, "dot-xuat", ids),
    );
    const list = anId("d", 901);
    expect(found).toEqual(forEveryRun([1, 2, 3].map(() => ({ says: list, on: [list] }))));
  });

  it("share no nomination when two users draft them", async () => {
    const found = await runInterleavings(deps, interleavings, nominate, [gatherTask(1), gatherTask(2)], async (ids) => {
      const lists = await loadMemberships(deps, "dot-xuat", ids);
      return lists.every(({ says, on }) => on.length === 1 && on[0] === says);
    });
    expect(found).toEqual(forEveryRun(true));
  });
});

describe("decisions drafted from a council's vote", () => {
  let deps: Awaited<ReturnType<typeof voteFixture>>;
  beforeEach(async () => {
    deps = await voteFixture();
  });
  afterEach(() => deps.close());

  const sessionId = anId("s", 1);
  const approveByVote = async () => {
    const route = (["council-vote", "decision"] as const).map((name) => ({
      name,
      secondsToAnswer: 1,
    }));
    for (const [index, province] of ["kon-tum", "gia-lai"].entries())
      await deps.nominate(index + 1, province, { route });
    await deps.open(1, {}, "council");
    await deps.steps.invite({ sessionId, round: 1, taskToken: "parked" });
    for (const { personId } of (await deps.loadSession(1)).electorate) await deps.cast(personId, agreeTo(1, 2));
    deps.setNow("2022-10-16T10:00:00.000Z");
    await deps.steps.tally({ sessionId, round: 1 });
    await deps.steps.announce({ sessionId });
    return [anId("n", 1), anId("n", 2)];
  };
  const draftTask = (own: typeof deps) => draftDecisions(own, { sessionId });

  it("set a duplicate aside, in a way that its audit chain explains", async () => {
    const ids = await approveByVote();
    const before = (await deps.nominations.find(ids[0]!))!;
    await deps.nominations.save({
      before,
      after: { ...before, noted: [{ kind: "duplicate", year: 2019 }] },
      events: [],
    });
    const { decisionIds } = await draftTask(deps);
    expect((await deps.decisions.find(decisionIds[0]!))?.awardees.map(({ nominationId }) => nominationId)).toEqual([
      ids[1],
    ]);
    const record = {
      nomination: (await deps.nominations.find(before.id))!,
      events: await deps.nominations.listEvents(before.id),
    };
    expect(checkAuditChains([{ ...record, dossiers: [], files: [], stages: [] }], deps.hasher).differences).toEqual([]);
  });

  it("list each nomination once when one is frozen during two concurrent drafting attempts", async () => {
    const found = await runInterleavings(
      deps,
      interleavings,
      approveByVote,
      [draftTask, draftTask, (deps, [first = ""]) => freezeAsDesk(deps, first)],
      async (ids) => {
        const lists = await loadMemberships(deps, "nam-2022", ids);
        return lists.every(({ says, on }) => on.length === 1 && on[0] === says);
      },
    );
    expect(found).toEqual(forEveryRun(true));
  });
});
