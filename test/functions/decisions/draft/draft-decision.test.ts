// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { loadNominationsAwaitingDraft } from "#functions/decisions/draft/awaiting-draft.ts";
import { draftDecision } from "#functions/decisions/draft/draft-decision.handler.ts";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { listDecisions } from "#functions/decisions/draft/list-decisions.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { aViewer, aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { withEveryFault } from "#test/support/fault-injection.ts";
import { decisionFixture } from "../decision-fixture.ts";

describe("drafting a decision at the desk", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  let idCounter = 500;
  const newId = () => anId("d", (idCounter += 1));
  beforeAll(async () => {
    deps = await decisionFixture();
  });
  afterAll(() => deps.close());
  beforeEach(async () => {
    for (const { nomination } of (await loadNominationsAwaitingDraft(deps, "dot-xuat")).items) {
      await deps.withdraw((await deps.nominations.find(nomination.id))!);
    }
  });

  const post = (fields: Record<string, string>) =>
    draftDecision(deps, aSignedInRequest(aViewer("desk"), { form: new URLSearchParams(fields) }));
  const fields = (decision: string) => ({ season: "dot-xuat", award: "FLAG_VCA", decision });
  const list = async (query = "", viewer: Viewer = aViewer("desk")) => {
    const request = aPageRequest({ path: "/decisions", query: new URLSearchParams(query) }, viewer);
    const reply = await listDecisions(deps, { ...request, viewer });
    return { ...reply, page: parse(String(reply.body)) };
  };

  it("prepares no digest for the desk about a name that a council chose", async () => {
    const route = (["decision", "council-vote"] as const).map((name) => ({ name, secondsToAnswer: 1 }));
    const { id } = await deps.nominate({ route });
    using listHeld = vi.spyOn(deps.mailRecords, "listHeldForDailyDigest");
    await openStage(deps, { nominationId: id, current: 0, visit: 1, taskToken: "open" });
    expect(listHeld).not.toHaveBeenCalled();
  });

  it("notifies the desk once a day of waiting nominations, except those that a council decides", async () => {
    const open = ({ id }: { readonly id: string }) =>
      openStage(deps, { nominationId: id, current: 0, visit: 1, taskToken: "open" });
    const dailyMails = () => deps.mails.filter(({ kind }) => kind === "daily");
    const council = [{ name: "decision" as const }, { name: "council-vote" as const }];
    await open(await deps.nominate({ route: council.map((one) => ({ ...one, secondsToAnswer: 1 })) }));
    expect(dailyMails()).toEqual([]);
    const waiting = { due: "2022-11-30T16:59:59.999Z" };
    for (const nomination of [await deps.nominate(waiting), await deps.nominate(waiting)]) await open(nomination);
    expect(dailyMails().map(({ to }) => to.personId)).toEqual(["desk"]);
    expect(dailyMails()[0]?.text).toMatch(/1 việc cần làm[^]*https:\/\/suyton\.example\/decisions\?season=dot-xuat$/u);
  });

  it("lists waiting nominations by award and drafts once even if the form is resubmitted", async () => {
    const [first, second] = [await deps.nominate(), await deps.nominate()];
    await deps.nominate({ award: "MERIT_CHAIR" });
    const { page } = await list();
    const forms = page.querySelectorAll("form[action='/decisions'][method='post']");
    expect(forms.map((form) => form.querySelector("button")?.textContent)).toEqual([
      "Lập quyết định cho 02 tập thể",
      "Lập quyết định cho 01 tập thể",
    ]);
    const sent = Object.fromEntries(
      forms[0]!.querySelectorAll("input").map((input) => [input.getAttribute("name")!, input.getAttribute("value")!]),
    );
    expect(sent).toMatchObject({ season: "dot-xuat", award: "FLAG_VCA", nonce: "n0nce" });

    for (let time = 0; time < 2; time += 1) {
      expect((await post(sent)).headers?.["location"]).toBe("/decisions?result=drafted");
    }
    const decision = await deps.getDecision(sent["decision"]!);
    expect(decision.awardees.map(({ nominationId }) => nominationId).sort()).toEqual([first.id, second.id]);
    expect(deps.started.filter(({ id }) => id === decision.id)).toHaveLength(1);
    const kinds = (await deps.nominations.listEvents(first.id)).map(({ kind }) => kind);
    expect(kinds).toEqual(["stage-opened", "decision-drafted"]);
    const { items: left } = await loadNominationsAwaitingDraft(deps, "dot-xuat");
    expect(left.map(({ nomination }) => nomination.award)).toEqual(["MERIT_CHAIR"]);
  });

  it("drafts only the nominations on the page shown, not those before its cursor", async () => {
    const [first, second] = [await deps.nominate(), await deps.nominate()];
    const inStage = (await deps.nominations.listByStage("dot-xuat", "decision")).items;
    const limit = inStage.findIndex(({ id }) => id === first.id) + 1;
    const { next = "" } = await deps.nominations.listByStage("dot-xuat", "decision", { limit });
    const query = new URLSearchParams({ season: "dot-xuat", after: next });
    const { page } = await list(query.toString());
    const after = page.querySelector("input[name=after]")?.getAttribute("value") ?? "";
    const id = newId();
    await post({ ...fields(id), after });
    const awardeeIds = (await deps.getDecision(id)).awardees.map(({ nominationId }) => nominationId);
    expect([awardeeIds.includes(first.id), awardeeIds.includes(second.id)]).toEqual([false, true]);
  });

  it("puts each nomination in exactly one of two concurrently drafted decisions", async () => {
    const nominations = [await deps.nominate(), await deps.nominate(), await deps.nominate()];
    const ids = [newId(), newId()];
    await Promise.all(ids.map((id) => post(fields(id))));
    const decisions = await Promise.all(ids.map((id) => deps.decisions.find(id)));
    const honoured = decisions.flatMap((one) => one?.awardees ?? []);
    expect(honoured.map(({ nominationId }) => nominationId).sort()).toEqual(nominations.map(({ id }) => id));
  });

  it("skips a nomination claimed by another draft until that claim expires", async () => {
    const { id } = await deps.nominate();
    const [slow, quick, late] = [newId(), newId(), newId()];
    const gather = (decision: string, own = deps) =>
      draftDecisionForGroup(own, {
        id: decision,
        seasonId: "dot-xuat",
        award: "FLAG_VCA",
        actor: { kind: "system" },
      });
    const gatherWithSave = (save: () => Promise<never>) =>
      gather(slow, { ...deps, decisions: { ...deps.decisions, save } });
    const cutOff = gatherWithSave(async () => {
      expect(await gather(quick)).toBe("nothing left");
      throw new Error("cut off");
    });
    await expect(cutOff).rejects.toThrow("cut off");
    deps.setNow("2022-11-10T03:02:00.000Z");
    expect(await gather(late)).toBe("drafted");
    expect((await deps.getDecision(late)).awardees).toMatchObject([{ nominationId: id }]);
    expect(await gather(slow)).toBe("nothing left");
  });

  it("includes each nomination exactly once when any single call fails", async () => {
    const faults = await withEveryFault(
      deps,
      async () => ({ id: newId(), nomination: await deps.nominate() }),
      (faulty, { id }) =>
        draftDecisionForGroup(faulty, {
          id,
          seasonId: "dot-xuat",
          award: "FLAG_VCA",
          actor: { kind: "system" },
        }),
      async ({ id, nomination }) => {
        const { awardees } = await deps.getDecision(id);
        expect(awardees.map(({ nominationId }) => nominationId)).toEqual([nomination.id]);
        const kinds = (await deps.nominations.listEvents(nomination.id)).map((one) => one.kind);
        expect(kinds).toEqual(["stage-opened", "decision-drafted"]);
        await deps.withdraw((await deps.nominations.find(nomination.id))!);
      },
    );
    expect(faults).toBeGreaterThan(10);
  });

  it("reports that nothing is left, and skips nominations that a council decides", async () => {
    await deps.nominate({
      route: [
        { name: "decision", secondsToAnswer: 1 },
        { name: "council-vote", secondsToAnswer: 1 },
      ],
    });
    const id = newId();
    expect((await post(fields(id))).headers?.["location"]).toBe("/decisions?result=nothing");
    expect(await deps.decisions.find(id)).toBeUndefined();
    const { page } = await list("result=nothing");
    expect(page.querySelector("[role=status] h2")?.textContent).toContain("Không còn hồ sơ nào");
  });

  it.each<[string, Record<string, string>]>([
    ["no award", { season: "dot-xuat", decision: "d-0000000000000900" }],
    ["an unknown award", { ...fields("d-0000000000000900"), award: "toString" }],
    ["an id of another kind", fields("n-0000000000000900")],
    ["nothing", {}],
  ])("refuses a form with %s", async (_what, sent) => {
    await expect(post(sent)).rejects.toMatchObject({ name: "InvalidInput" });
  });

  it("lists pending decisions with their due date, and issued ones with their number", async () => {
    const overdue = await deps.draft([await deps.nominate()]);
    const { id } = await deps.createApproved();
    await issueDecision(deps, { decisionId: id });
    await publishDecision(deps, { decisionId: id });
    deps.setNow("2022-12-30T03:00:00.000Z");
    const { page } = await list("season=dot-xuat");
    deps.setNow("2022-11-10T03:00:00.000Z");
    const rows = page.querySelectorAll("tbody tr").map((one) => one.text);
    expect(page.querySelector("#waiting + table")?.text).not.toContain("Đã công bố");
    expect(rows[0]).toMatch(/Chờ Chủ tịch ký, quá hạn.*Hạn ký: thứ Năm, 24\/11\/2022/u);
    expect(rows.at(-1)).toMatch(/Đã công bố.*Ngày ký: .*01\/QĐ-LMHTXVN/u);
    expect(page.querySelector("#signed ~ table tbody a")?.getAttribute("href")).toBe(`/decisions/${id}`);
    expect(overdue.state).toBe("waiting");
  });

  it("names a waiting decision's season only if another one is shown", async () => {
    const { id, seasonId } = await deps.draft([await deps.nominate()]);
    const seasons = await deps.registry.listSeasons();
    const own = seasons.find((one) => one.id === seasonId)!;
    const other = seasons.find((one) => one !== own)!;
    const readFacts = async (shownId: string) =>
      (await list(`season=${shownId}`)).page.querySelector(`a[href="/decisions/${id}"] + .facts`)?.text;
    expect(await readFacts(other.id)).toContain(own.name);
    expect(await readFacts(own.id)).not.toContain(own.name);
  });
});
