import type { Run } from "../../../../functions/ports/workflows.ts";
import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { gatherDecision } from "../../../../functions/decisions/draft/draft-decision.ts";
import { listDecisions } from "../../../../functions/decisions/draft/list-decisions.ts";
import { startDecision } from "../../../../functions/decisions/draft/start-decision.ts";
import { undecidedFrom } from "../../../../functions/decisions/draft/undecided-from.ts";
import { endDecision } from "../../../../functions/decisions/end-decision.ts";
import { showDecision } from "../../../../functions/decisions/follow/show-decision.ts";
import { issueDecision } from "../../../../functions/decisions/issue/issue-decision.ts";
import { approveDecision } from "../../../../functions/decisions/sign/approve-decision.ts";
import { escalateSignature } from "../../../../functions/decisions/sign/escalate-signature.ts";
import { requestSignature } from "../../../../functions/decisions/sign/request-signature.ts";
import { signDecision } from "../../../../functions/decisions/sign/sign-decision.ts";
import { healDecisions } from "../../../../functions/desk/sweep/heal.ts";
import { aViewer, aVisit, visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { withEveryFault } from "../../../support/faulty.ts";
import { anApproval, decisionWorld } from "../decision-fixture.ts";

const at = "2022-11-10T03:00:00.000Z";
const byDesk = { at, why: "by-desk", reason: "Nhầm đợt", by: { kind: "system" } } as const;
const approval = anApproval(at);

describe("cancelling a decision", () => {
  let world: Awaited<ReturnType<typeof decisionWorld>>;
  beforeAll(async () => {
    world = await decisionWorld();
  });
  afterAll(() => world.close());

  const waiting = async () => {
    const nomination = await world.nominate();
    const { id } = await world.draft([nomination]);
    await requestSignature(world)({ decisionId: id, taskToken: `token of ${id}` });
    return { id, nomination };
  };
  const cancel = (id: string) => endDecision(world)(id, byDesk);

  it("ends its workflow and its link, keeps why, and a repeat changes nothing", async () => {
    const { id } = await waiting();
    const token = world.signToken();
    expect([await cancel(id), await cancel(id)]).toEqual(["cancelled", "already"]);
    expect(await world.found(id)).toMatchObject({ state: "cancelled", cancelled: byDesk });
    const told = { token: `token of ${id}`, result: { outcome: "cancelled" } };
    expect(world.resumed).toContainEqual(told);
    const page = await signDecision(world)({ ...aVisit(), token });
    expect([page.status, String(page.body)]).toEqual([
      410,
      expect.stringContaining("Việc này đã được hủy"),
    ]);
    await expect(issueDecision(world)({ decisionId: id })).rejects.toThrow("not signed");
    const late = { decisionId: id, taskToken: "later" };
    expect(await requestSignature(world)(late)).toEqual({ parked: false });
    expect(world.resumed.at(-1)).toEqual({ token: "later", result: { outcome: "cancelled" } });
  });

  it("stays in the desk's list of the season, with the reason and a way to it", async () => {
    const { id, nomination } = await waiting();
    const viewer = aViewer("desk");
    const list = async () => {
      const query = new URLSearchParams({ season: nomination.seasonId });
      const visit = aVisit({ path: "/decisions", query }, viewer);
      const { body } = await listDecisions(world)({ ...visit, viewer });
      return parse(String(body)).querySelector("#cancelled ~ table")?.innerHTML ?? "";
    };
    expect(await list()).not.toContain(id);
    await cancel(id);
    expect(await list()).toContain(`/decisions/${id}`);
    expect(await list()).toContain("Nhầm đợt");
    const { body } = await showDecision(world)(visitBy(viewer, { params: { id } }));
    expect(String(body)).toContain(`href="/decisions?season=${nomination.seasonId}"`);
  });

  it("loses against a signature of the same moment, or wins; never both", async () => {
    const { id } = await waiting();
    const drafted = await world.found(id);
    const [cancelled, signed] = await Promise.all([
      cancel(id),
      approveDecision(world)(drafted, approval).then(
        () => "recorded",
        () => "refused",
      ),
    ]);
    const { state } = await world.found(id);
    expect([
      ["cancelled", "refused", "cancelled"],
      ["signed", "recorded", "approved"],
    ]).toContainEqual([cancelled, signed, state]);
  });

  it("comes to the same end, whatever call fails once", async () => {
    const faults = await withEveryFault(
      world,
      waiting,
      (faulty, { id }) => endDecision(faulty)(id, byDesk),
      async ({ id }) => {
        expect((await world.found(id)).state).toBe("cancelled");
        const open = await world.decisions.unfinished();
        expect(open.map((one) => one.id)).not.toContain(id);
      },
    );
    expect(faults).toBeGreaterThan(5);
  });

  it("frees what a council voted on for a new decision, which rests on the same vote", async () => {
    const route = (["council-vote", "decision"] as const).map((name) => ({
      name,
      secondsToAnswer: 1,
    }));
    const voted = await world.nominate({ route, current: 1, decisionId: anId("d", 900) });
    const { nominee, province } = voted;
    await startDecision(world)({
      id: anId("d", 900),
      seasonId: "dot-xuat",
      award: "FLAG_VCA",
      sessionId: anId("s", 9),
      tallyDigest: "a".repeat(64),
      awardees: [{ nominationId: voted.id, nominee, organisationName: "HTX", province }],
    });
    const own = async () =>
      (await undecidedFrom(world)("dot-xuat")).items.find((one) => one.nomination.id === voted.id);
    expect(await own()).toBeUndefined();
    await cancel(anId("d", 900));
    expect((await own())?.before?.id).toBe(anId("d", 900));

    const again = {
      id: anId("d", 901),
      seasonId: "dot-xuat",
      award: "FLAG_VCA" as const,
      actor: { kind: "system" as const },
      before: anId("d", 900),
    };
    for (let time = 0; time < 2; time += 1) {
      expect(await gatherDecision(world)(again)).toBe("drafted");
    }
    const drawn = await world.found(anId("d", 901));
    expect(drawn).toMatchObject({ sessionId: anId("s", 9), tallyDigest: "a".repeat(64) });
    expect(drawn.awardees.map(({ nominationId }) => nominationId)).toEqual([voted.id]);
    expect(await own()).toBeUndefined();
  });

  it("happens by itself when everybody on the list has withdrawn, and nobody is reminded", async () => {
    const { id, nomination } = await waiting();
    await world.withdraw(nomination);
    const mails = world.mails.length;
    expect(await escalateSignature(world)({ decisionId: id })).toMatchObject({
      outcome: "cancelled",
    });
    expect(await world.found(id)).toMatchObject({ cancelled: { why: "nobody-left" } });
    expect(world.mails).toHaveLength(mails);
  });
});

describe("the sweep over decisions", () => {
  let world: Awaited<ReturnType<typeof decisionWorld>>;
  beforeAll(async () => {
    world = await decisionWorld();
  });
  afterAll(() => world.close());

  const heal = (look: (run: number) => "running" | "ended" | "absent") => {
    const started: { id: string; run: number }[] = [];
    const executions = {
      ...world.executions,
      look: (_machine: string, { runs = 1 }: Run) => Promise.resolve(look(runs)),
      startDecision: ({ id, runs = 1 }: Run) => {
        started.push({ id, run: runs });
        return Promise.resolve();
      },
    };
    return { started, run: () => healDecisions({ ...world, executions })() };
  };

  it("starts anew what gave up before it was published, under a name of its own", async () => {
    const { id } = await world.approved();
    await issueDecision(world)({ decisionId: id });
    const first = heal((run) => (run === 1 ? "ended" : "absent"));
    expect([await first.run(), await first.run()]).toEqual([1, 1]);
    expect(first.started).toEqual([
      { id, run: 2 },
      { id, run: 2 },
    ]);
    const second = heal((run) => (run < 3 ? "ended" : "running"));
    expect([await second.run(), await second.run()]).toEqual([1, 0]);
    expect(second.started).toEqual([{ id, run: 3 }]);
  });

  it("ends a decision that nobody is left for, and leaves a waiting one alone", async () => {
    const [gone, stays] = [await world.nominate(), await world.nominate()];
    const [empty, full] = [await world.draft([gone]), await world.draft([gone, stays])];
    await world.withdraw(gone);
    await heal(() => "running").run();
    expect((await world.found(empty.id)).state).toBe("cancelled");
    expect((await world.found(full.id)).state).toBe("waiting");
  });
});
