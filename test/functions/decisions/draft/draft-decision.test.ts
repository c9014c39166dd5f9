import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import {
  draftDecision,
  gatherDecision,
} from "../../../../functions/decisions/draft/draft-decision.ts";
import { listDecisions } from "../../../../functions/decisions/draft/list-decisions.ts";
import { undecidedFrom } from "../../../../functions/decisions/draft/undecided-from.ts";
import { issueDecision } from "../../../../functions/decisions/issue/issue-decision.ts";
import { publishDecision } from "../../../../functions/decisions/issue/publish-decision.ts";
import type { Viewer } from "../../../../functions/platform/pure/page-context.ts";
import { openStage } from "../../../../functions/nominations/stages/open-stage.ts";
import { aViewer, aVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { withEveryFault } from "../../../support/faulty.ts";
import { decisionWorld } from "../decision-fixture.ts";

describe("drawing up a decision at the desk", () => {
  let world: Awaited<ReturnType<typeof decisionWorld>>;
  let made = 500;
  const newId = () => anId("d", (made += 1));
  beforeAll(async () => {
    world = await decisionWorld();
  });
  afterAll(() => world.close());
  beforeEach(async () => {
    for (const { nomination } of (await undecidedFrom(world)("dot-xuat")).items) {
      await world.withdraw((await world.nominations.find(nomination.id))!);
    }
  });

  const post = (fields: Record<string, string>, viewer: Viewer = aViewer("desk")) =>
    draftDecision(world)({ viewer, form: new URLSearchParams(fields) });
  const fields = (decision: string) => ({ season: "dot-xuat", award: "FLAG_VCA", decision });
  const list = async (query = "", viewer: Viewer = aViewer("desk")) => {
    const visit = aVisit({ path: "/decisions", query: new URLSearchParams(query) }, viewer);
    const reply = await listDecisions(world)({ ...visit, viewer });
    return { ...reply, page: parse(String(reply.body)) };
  };

  it("tells the desk once a day that something waits, but not of what a council decides", async () => {
    const open = ({ id }: { readonly id: string }) =>
      openStage(world)({ nominationId: id, current: 0, visit: 1, taskToken: "open" });
    const told = () => world.mails.filter(({ kind }) => kind === "daily");
    const council = [{ name: "decision" as const }, { name: "council-vote" as const }];
    await open(
      await world.nominate({ route: council.map((one) => ({ ...one, secondsToAnswer: 1 })) }),
    );
    expect(told()).toEqual([]);
    for (const nomination of [await world.nominate(), await world.nominate()])
      await open(nomination);
    expect(told().map(({ to }) => to.personId)).toEqual(["desk"]);
    expect(told()[0]?.text).toContain("https://suyton.example/decisions?season=dot-xuat");
  });

  it("offers what waits, by award, and draws it up once however often the form is sent", async () => {
    const [first, second] = [await world.nominate(), await world.nominate()];
    await world.nominate({ award: "MERIT_CHAIR" });
    const { page } = await list();
    const forms = page.querySelectorAll("form[action='/decisions'][method='post']");
    expect(forms.map((form) => form.querySelector("button")?.textContent)).toEqual([
      "Lập quyết định cho 02 tập thể",
      "Lập quyết định cho 01 tập thể",
    ]);
    const sent = Object.fromEntries(
      forms[0]!
        .querySelectorAll("input")
        .map((input) => [input.getAttribute("name")!, input.getAttribute("value")!]),
    );
    expect(sent).toMatchObject({ season: "dot-xuat", award: "FLAG_VCA", nonce: "n0nce" });

    for (let time = 0; time < 2; time += 1) {
      expect((await post(sent)).headers?.["location"]).toBe("/decisions?result=drafted");
    }
    const decision = await world.found(sent["decision"]!);
    expect(decision.awardees.map(({ nominationId }) => nominationId).sort()).toEqual([
      first.id,
      second.id,
    ]);
    expect(world.started.filter(({ id }) => id === decision.id)).toHaveLength(1);
    const kinds = (await world.nominations.events(first.id)).map(({ kind }) => kind);
    expect(kinds).toEqual(["stage-opened", "decision-drafted"]);
    const { items: left } = await undecidedFrom(world)("dot-xuat");
    expect(left.map(({ nomination }) => nomination.award)).toEqual(["MERIT_CHAIR"]);
  });

  it("draws up what the page showed, and leaves to others what stands before that", async () => {
    const [first, second] = [await world.nominate(), await world.nominate()];
    const standing = (await world.nominations.inStage("dot-xuat", "decision")).items;
    const limit = standing.findIndex(({ id }) => id === first.id) + 1;
    const { next = "" } = await world.nominations.inStage("dot-xuat", "decision", { limit });
    const query = new URLSearchParams({ season: "dot-xuat", after: next });
    const { page } = await list(query.toString());
    const after = page.querySelector("input[name=after]")?.getAttribute("value") ?? "";
    const id = newId();
    await post({ ...fields(id), after });
    const named = (await world.found(id)).awardees.map(({ nominationId }) => nominationId);
    expect([named.includes(first.id), named.includes(second.id)]).toEqual([false, true]);
  });

  it("puts a nomination into one decision when two are drawn up at the same moment", async () => {
    const nominations = [await world.nominate(), await world.nominate(), await world.nominate()];
    const ids = [newId(), newId()];
    await Promise.all(ids.map((id) => post(fields(id))));
    const decisions = await Promise.all(ids.map((id) => world.decisions.find(id)));
    const honoured = decisions.flatMap((one) => one?.awardees ?? []);
    expect(honoured.map(({ nominationId }) => nominationId).sort()).toEqual(
      nominations.map(({ id }) => id),
    );
  });

  it("leaves alone what another one has claimed and not recorded yet, unless that was given up", async () => {
    const { id } = await world.nominate();
    const [slow, quick, late] = [newId(), newId(), newId()];
    const gather = (decision: string, own = world) =>
      gatherDecision(own)({
        id: decision,
        seasonId: "dot-xuat",
        award: "FLAG_VCA",
        actor: { kind: "system" },
      });
    const held = (save: () => Promise<never>) =>
      gather(slow, { ...world, decisions: { ...world.decisions, save } });
    const cutOff = held(async () => {
      expect(await gather(quick)).toBe("nothing left");
      throw new Error("cut off");
    });
    await expect(cutOff).rejects.toThrow("cut off");
    world.setNow("2022-11-10T03:02:00.000Z");
    expect(await gather(late)).toBe("drafted");
    expect((await world.found(late)).awardees).toMatchObject([{ nominationId: id }]);
    expect(await gather(slow)).toBe("nothing left");
  });

  it("loses and doubles nobody, whatever call fails once", async () => {
    const faults = await withEveryFault(
      world,
      async () => ({ id: newId(), nomination: await world.nominate() }),
      (faulty, { id }) =>
        gatherDecision(faulty)({
          id,
          seasonId: "dot-xuat",
          award: "FLAG_VCA",
          actor: { kind: "system" },
        }),
      async ({ id, nomination }) => {
        const { awardees } = await world.found(id);
        expect(awardees.map(({ nominationId }) => nominationId)).toEqual([nomination.id]);
        const kinds = (await world.nominations.events(nomination.id)).map((one) => one.kind);
        expect(kinds).toEqual(["stage-opened", "decision-drafted"]);
        await world.withdraw((await world.nominations.find(nomination.id))!);
      },
    );
    expect(faults).toBeGreaterThan(10);
  }, 60_000);

  it("says so when nothing is left, and leaves alone what a council decides", async () => {
    await world.nominate({
      route: [
        { name: "decision", secondsToAnswer: 1 },
        { name: "council-vote", secondsToAnswer: 1 },
      ],
    });
    const id = newId();
    expect((await post(fields(id))).headers?.["location"]).toBe("/decisions?result=nothing");
    expect(await world.decisions.find(id)).toBeUndefined();
    const { page } = await list("result=nothing");
    expect(page.querySelector("[role=status] h2")?.textContent).toContain("Không còn hồ sơ nào");
  });

  it.each<[string, Record<string, string>]>([
    ["no award", { season: "dot-xuat", decision: "d-0000000000000900" }],
    ["an award there is not", { ...fields("d-0000000000000900"), award: "toString" }],
    ["an id of another kind", fields("n-0000000000000900")],
    ["nothing", {}],
  ])("refuses a form with %s", async (_what, sent) => {
    await expect(post(sent)).rejects.toMatchObject({ name: "InvalidInput" });
  });

  it("is for the desk only", async () => {
    for (const viewer of [aViewer("officer"), aViewer("reviewer", "chairman"), aViewer()]) {
      await expect(post(fields(newId()), viewer)).rejects.toMatchObject({ name: "Forbidden" });
      await expect(list("", viewer)).rejects.toMatchObject({ name: "Forbidden" });
    }
  });

  it("lists what waits with its due date, and what was issued with its number", async () => {
    const overdue = await world.draft([await world.nominate()]);
    const { id } = await world.approved();
    await issueDecision(world)({ decisionId: id });
    await publishDecision(world)({ decisionId: id });
    world.setNow("2022-12-30T03:00:00.000Z");
    const { page } = await list("season=dot-xuat");
    world.setNow("2022-11-10T03:00:00.000Z");
    const [waiting = "", signed = ""] = page.querySelectorAll("table").map((one) => one.text);
    expect(waiting).toContain("Chờ Chủ tịch ký");
    expect(waiting).toContain("thứ Năm, 24/11/2022 – quá hạn");
    expect(signed).toContain("01/QĐ-LMHTXVN");
    expect(page.querySelector("#signed ~ table a[href^='/decisions/d-']")?.text).toBe(
      "01/QĐ-LMHTXVN",
    );
    expect(overdue.state).toBe("waiting");
  });
});
