// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { cancelDecision } from "#functions/decisions/cancel/cancel-decision.handler.ts";
import { finishCancellation } from "#functions/decisions/cancel/finish-cancellation.ts";
import { loadNominationsAwaitingDraft } from "#functions/decisions/draft/awaiting-draft.ts";
import { claimNomination } from "#functions/decisions/draft/claim-nomination.ts";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { listDecisions } from "#functions/decisions/draft/list-decisions.handler.ts";
import { startDecision } from "#functions/decisions/draft/start-decision.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { approveDecision } from "#functions/decisions/sign/approve-decision.ts";
import { buildSignatureRequestMails } from "#functions/decisions/sign/ask-signer.ts";
import { escalateSignature } from "#functions/decisions/sign/escalate-signature.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { reconcileDecisions } from "#functions/jobs/reconcile-workflows.ts";
import type { ExecutionRef } from "#functions/ports/workflows.ts";
import { aViewer, aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { withEveryFault } from "#test/support/fault-injection.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

const at = "2022-11-10T03:00:00.000Z";
const byDesk = { at, why: "by-desk", reason: "Nhầm đợt", by: { kind: "system" } } as const;
const approval = anApproval(at);

describe("cancelling a decision", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeEach(async () => {
    deps = await decisionFixture();
  });
  afterEach(() => deps.close());

  const createWaitingDecision = async () => {
    const nomination = await deps.nominate();
    const { id } = await deps.draft([nomination]);
    await requestSignature(deps, { decisionId: id, taskToken: `token of ${id}` });
    return { id, nomination };
  };
  const cancel = (id: string) => cancelUnsignedDecision(deps, id, byDesk);

  it("ends the workflow, invalidates the link, stores the reason and is idempotent", async () => {
    const { id } = await createWaitingDecision();
    const token = deps.signToken();
    expect([await cancel(id), await cancel(id)]).toEqual(["cancelled", "already"]);
    expect(await deps.getDecision(id)).toMatchObject({ state: "cancelled", cancelled: byDesk });
    const resumption = { token: `token of ${id}`, result: { outcome: "cancelled" } };
    expect(deps.resumed).toContainEqual(resumption);
    const page = await signDecision(deps, { ...aPageRequest(), token });
    expect([page.status, String(page.body)]).toEqual([410, expect.stringContaining("Việc này đã được hủy")]);
    await expect(issueDecision(deps, { decisionId: id })).rejects.toThrow("not signed");
    const late = { decisionId: id, taskToken: "later" };
    expect(await requestSignature(deps, late)).toEqual({ parked: false });
    expect(deps.resumed.at(-1)).toEqual({ token: "later", result: { outcome: "cancelled" } });
  });

  it("gives the desk time for a new draft, also on the stage that the workflow times", async () => {
    const { id, nomination } = await createWaitingDecision();
    await claimNomination(deps, nomination, { id, actor: byDesk.by });
    const cancelledAt = "2022-12-15T03:00:00.000Z";
    deps.setNow(cancelledAt);

    await cancelUnsignedDecision(deps, id, { ...byDesk, at: cancelledAt });
    await finishCancellation(deps, id);
    const due = (await deps.nominations.find(nomination.id))!.due!;
    expect(due > cancelledAt).toBe(true);
    expect(await deps.nominations.findStage(nomination.id, 1)).toMatchObject({ due });
  });

  it("keeps the decision in the desk's season list, with the reason and a link", async () => {
    const { id, nomination } = await createWaitingDecision();
    const viewer = aViewer("desk");
    const list = async () => {
      const query = new URLSearchParams({ season: nomination.seasonId });
      const request = aPageRequest({ path: "/decisions", query }, viewer);
      const { body } = await listDecisions(deps, { ...request, viewer });
      const rows = parse(String(body)).querySelectorAll("tbody tr");
      return rows.map((row) => row.innerHTML).find((html) => html.includes(id)) ?? "";
    };
    expect(await list()).not.toContain("Nhầm đợt");
    await cancel(id);
    expect(await list()).toContain(`/decisions/${id}`);
    expect(await list()).toContain("Nhầm đợt");
    const { body } = await showDecision(deps, aSignedInRequest(viewer, { params: { id } }));
    expect(String(body)).toContain(`href="/decisions?season=${nomination.seasonId}"`);
  });

  it("answers a late redraft with the cancellation, not with success", async () => {
    const { id } = await createWaitingDecision();
    await cancel(id);
    const viewer = aViewer("desk");
    const form = new URLSearchParams({ without: "blocked" });
    const request = aSignedInRequest(viewer, { params: { id }, method: "POST", form });
    const { headers } = await cancelDecision(deps, { ...request, seat: viewer.seats[0]! });
    const query = new URL(headers?.["location"] ?? "", deps.publicUrl).searchParams;
    const page = String((await showDecision(deps, aSignedInRequest(viewer, { params: { id }, query }))).body);
    expect(page).toContain("dự thảo này đã bị hủy");
    expect(page).not.toContain("Đã lập lại");
  });

  const replacesLink = "Đường dẫn trong thư trước không dùng được nữa";

  it("says in a signing email that is sent again that it replaces the first", async () => {
    const { id } = await createWaitingDecision();
    expect(deps.mails.at(-1)?.html).not.toContain(replacesLink);
    await deps.mailer.send(...(await buildSignatureRequestMails(deps, await deps.getDecision(id), false, "own")));
    expect(deps.mails.at(-1)?.html).toContain(replacesLink);
    expect(deps.mails.at(-1)?.text.replaceAll("\n", " ")).toContain(replacesLink);
  });

  it("says in the signing email of a second draft that it replaces that of the cancelled one", async () => {
    const { id, nomination } = await createWaitingDecision();
    const claimed = (await claimNomination(deps, nomination, { id, actor: byDesk.by }))!;
    await cancel(id);
    const again = await deps.draft([claimed]);
    await requestSignature(deps, { decisionId: again.id, taskToken: "second" });
    expect(deps.mails.at(-1)).toMatchObject({
      about: [again.id],
      html: expect.stringContaining(replacesLink) as string,
    });
  });

  it("lets exactly one of a concurrent cancellation and signature succeed", async () => {
    const { id } = await createWaitingDecision();
    const drafted = await deps.getDecision(id);
    const [cancelled, signed] = await Promise.all([
      cancel(id),
      approveDecision(deps, drafted, approval).then(
        () => "recorded",
        () => "refused",
      ),
    ]);
    const { state } = await deps.getDecision(id);
    expect([
      ["cancelled", "refused", "cancelled"],
      ["signed", "recorded", "approved"],
    ]).toContainEqual([cancelled, signed, state]);
  });

  it("is too late once the chairman has signed, and shows the typed reason", async () => {
    const { id } = await createWaitingDecision();
    await approveDecision(deps, await deps.getDecision(id), approval);
    const form = new URLSearchParams({ reason: "Nhầm đợt" });
    const request = aSignedInRequest(aViewer("desk"), { params: { id }, method: "POST", form });
    const { status, body } = await withoutWrites(deps, () => cancelDecision(deps, request));
    expect([status, body]).toEqual([409, expect.stringContaining("Nhầm đợt")]);
  });

  it("reaches the same state when any single call fails", async () => {
    const faults = await withEveryFault(
      deps,
      createWaitingDecision,
      (faulty, { id }) => cancelUnsignedDecision(faulty, id, byDesk),
      async ({ id }) => {
        expect((await deps.getDecision(id)).state).toBe("cancelled");
        const open = await deps.decisions.listUnfinished();
        expect(open.map((one) => one.id)).not.toContain(id);
      },
    );
    expect(faults).toBeGreaterThan(5);
  });

  it("releases council-approved nominations for a new decision based on the same vote", async () => {
    const route = (["council-vote", "decision"] as const).map((name) => ({
      name,
      secondsToAnswer: 1,
    }));
    const voted = await deps.nominate({ route, current: 1, decisionId: anId("d", 900) });
    const { nominee, province } = voted;
    await startDecision(deps, {
      id: anId("d", 900),
      seasonId: "dot-xuat",
      award: "FLAG_VCA",
      sessionId: anId("s", 9),
      tallyDigest: "a".repeat(64),
      awardees: [{ nominationId: voted.id, nominee, organisationName: "HTX", province }],
    });
    const findUndecided = async () =>
      (await loadNominationsAwaitingDraft(deps, "dot-xuat")).items.find((one) => one.nomination.id === voted.id);
    expect(await findUndecided()).toBeUndefined();
    await cancel(anId("d", 900));
    expect((await findUndecided())?.before?.id).toBe(anId("d", 900));

    const again = {
      id: anId("d", 901),
      seasonId: "dot-xuat",
      award: "FLAG_VCA" as const,
      actor: { kind: "system" as const },
      before: anId("d", 900),
    };
    for (let time = 0; time < 2; time += 1) {
      expect(await draftDecisionForGroup(deps, again)).toBe("drafted");
    }
    const redrafted = await deps.getDecision(anId("d", 901));
    expect(redrafted).toMatchObject({ sessionId: anId("s", 9), tallyDigest: "a".repeat(64) });
    expect(redrafted.awardees.map(({ nominationId }) => nominationId)).toEqual([voted.id]);
    expect(await findUndecided()).toBeUndefined();
  });

  it("happens automatically, without a reminder, when all awardees have withdrawn", async () => {
    const { id, nomination } = await createWaitingDecision();
    await deps.withdraw(nomination);
    const mails = deps.mails.length;
    expect(await escalateSignature(deps, { decisionId: id })).toMatchObject({
      outcome: "cancelled",
    });
    expect(await deps.getDecision(id)).toMatchObject({ cancelled: { why: "nobody-left" } });
    expect(deps.mails).toHaveLength(mails);
  });
});

describe("the decision recovery sweep", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeEach(async () => {
    deps = await decisionFixture();
  });
  afterEach(() => deps.close());

  const setUpSweep = (getRunStatus: (run: number) => "running" | "ended" | "absent") => {
    const started: { id: string; run: number }[] = [];
    const executions = {
      ...deps.executions,
      getStatus: (_machine: string, { runs = 1 }: ExecutionRef) => Promise.resolve(getRunStatus(runs)),
      startDecision: ({ id, runs = 1 }: ExecutionRef) => {
        started.push({ id, run: runs });
        return Promise.resolve();
      },
    };
    return { started, run: () => reconcileDecisions({ ...deps, executions }) };
  };

  it("restarts a workflow that failed before publication, under a new execution name", async () => {
    const { id } = await deps.createApproved();
    await issueDecision(deps, { decisionId: id });
    const first = setUpSweep((run) => (run === 1 ? "ended" : "absent"));
    expect([await first.run(), await first.run()]).toEqual([1, 1]);
    expect(first.started).toEqual([
      { id, run: 2 },
      { id, run: 2 },
    ]);
    const second = setUpSweep((run) => (run < 3 ? "ended" : "running"));
    expect([await second.run(), await second.run()]).toEqual([1, 0]);
    expect(second.started).toEqual([{ id, run: 3 }]);
  });

  it("repeats the approval to a workflow that lost it while the decision was issued", async () => {
    const { id } = await deps.createApproved();
    await issueDecision(deps, { decisionId: id });
    await deps.decisions.save({ ...(await deps.getDecision(id)), taskToken: "still waiting" });
    await setUpSweep(() => "running").run();
    expect(deps.resumed).toContainEqual({
      token: "still waiting",
      result: { outcome: "approved" },
    });
  });

  it("cancels a decision with no awardees left and leaves a waiting one unchanged", async () => {
    const [withdrawn, remaining] = [await deps.nominate(), await deps.nominate()];
    const [empty, full] = [await deps.draft([withdrawn]), await deps.draft([withdrawn, remaining])];
    await deps.withdraw(withdrawn);
    await setUpSweep(() => "running").run();
    expect((await deps.getDecision(empty.id)).state).toBe("cancelled");
    expect((await deps.getDecision(full.id)).state).toBe("waiting");
  });
});
