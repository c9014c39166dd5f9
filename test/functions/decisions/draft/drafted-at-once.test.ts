import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { gatherDecision } from "../../../../functions/decisions/draft/draft-decision.ts";
import { draftDecisions } from "../../../../functions/decisions/draft/draft-decisions.ts";
import { anId } from "../../../support/a-session.ts";
import { atOnce } from "../../../support/at-once.ts";
import { freezeNow } from "../../../support/freezing.ts";
import type { StoredWorld } from "../../../support/stored-fixture.ts";
import { agreeTo, voteWorld } from "../../votes/vote-fixture.ts";
import { decisionWorld } from "../decision-fixture.ts";

const ways = 12;
const all = (value: unknown) => Array.from({ length: ways }, () => value);

/** On whose list each nomination stands, and on whose it says that it does. */
const listsOf = async (world: StoredWorld, seasonId: string, ids: readonly string[]) => {
  const { items: decisions } = await world.decisions.ofSeasonFrom(seasonId, 100);
  const found = await world.nominations.findMany(ids);
  return ids.map((id) => ({
    says: found.find((one) => one.id === id)?.decisionId,
    on: decisions.flatMap(({ id: list, awardees }) =>
      awardees.some(({ nominationId }) => nominationId === id) ? [list] : [],
    ),
  }));
};

describe("decisions drawn up at the desk at once", () => {
  let world: Awaited<ReturnType<typeof decisionWorld>>;
  beforeEach(async () => {
    world = await decisionWorld();
  });
  afterEach(() => world.close());

  const nominate = async () => [
    (await world.nominate()).id,
    (await world.nominate()).id,
    (await world.nominate()).id,
  ];
  const gathering =
    (number: number) =>
    (own: typeof world): Promise<unknown> =>
      gatherDecision(own)({
        id: anId("d", 900 + number),
        seasonId: "dot-xuat",
        award: "FLAG_VCA",
        actor: { kind: "system" },
      });

  it("are one with everybody on it when the same form was sent twice", async () => {
    const found = await atOnce(world, ways, nominate, [gathering(1), gathering(1)], (ids) =>
      listsOf(world, "dot-xuat", ids),
    );
    const list = anId("d", 901);
    expect(found).toEqual(all([1, 2, 3].map(() => ({ says: list, on: [list] }))));
  });

  it("have nobody in common when two people draw them up", async () => {
    const found = await atOnce(world, ways, nominate, [gathering(1), gathering(2)], async (ids) => {
      const lists = await listsOf(world, "dot-xuat", ids);
      return lists.every(({ says, on }) => on.length === 1 && on[0] === says);
    });
    expect(found).toEqual(all(true));
  });
});

describe("the decisions of a council's vote", () => {
  let world: Awaited<ReturnType<typeof voteWorld>>;
  beforeEach(async () => {
    world = await voteWorld();
  });
  afterEach(() => world.close());

  const sessionId = anId("s", 1);
  const chosen = async () => {
    const route = (["council-vote", "decision"] as const).map((name) => ({
      name,
      secondsToAnswer: 1,
    }));
    for (const [at, province] of ["kon-tum", "gia-lai"].entries())
      await world.nominate(at + 1, province, { route });
    await world.open(1, {}, "council");
    await world.steps.invite({ sessionId, round: 1, taskToken: "parked" });
    for (const { personId } of (await world.session(1)).electorate)
      await world.cast(personId, agreeTo(1, 2));
    world.setNow("2022-10-16T10:00:00.000Z");
    await world.steps.tally({ sessionId, round: 1 });
    await world.steps.announce({ sessionId });
    return [anId("n", 1), anId("n", 2)];
  };
  const drafting = (own: typeof world) => draftDecisions(own)({ sessionId });

  it("put nobody on two lists who is frozen while they are drafted, by one try or two", async () => {
    const found = await atOnce(
      world,
      ways,
      chosen,
      [drafting, drafting, (own, [first = ""]) => freezeNow(own, first)],
      async (ids) => {
        const lists = await listsOf(world, "nam-2022", ids);
        return lists.every(({ says, on }) => on.length === 1 && on[0] === says);
      },
    );
    expect(found).toEqual(all(true));
  });
});
