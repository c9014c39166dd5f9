// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { loadNominationsAwaitingDraft } from "#functions/decisions/draft/awaiting-draft.ts";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { escalateSignature } from "#functions/decisions/sign/escalate-signature.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { freezeAsDesk, unfreezeAsDesk } from "#test/support/freezing.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "./decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let nominations: Nomination[];
const pageContext = { language: "vi", path: "/sign", csrfToken: "n0nce", mock: true } as const;

const sign = async (fields?: Record<string, string>) => {
  const token = deps.signToken();
  const reply = await signDecision(deps, {
    token,
    method: fields ? "POST" : "GET",
    form: new URLSearchParams(fields ?? {}),
    pageContext: { ...pageContext, path: `/sign/${token}` },
  });
  const page = parse(typeof reply.body === "string" ? reply.body : "");
  return { ...reply, page, text: page.textContent };
};
const loadShownDigest = async () => (await sign()).page.querySelector("input[name=shown]")?.getAttribute("value") ?? "";
const draftAndRequestSignature = async () => {
  const { id } = await deps.draft(nominations);
  await requestSignature(deps, { decisionId: id, taskToken: `parked for ${id}` });
  return id;
};

beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());
beforeEach(async () => {
  deps.setNow("2022-11-10T03:00:00.000Z");
  nominations = [await deps.nominate(), await deps.nominate()];
});

describe("a decision with a frozen awardee", () => {
  it("cannot be signed: the page names the awardee and the next step, and an earlier form is rejected", async () => {
    const id = await draftAndRequestSignature();
    const before = await loadShownDigest();
    await freezeAsDesk(deps, nominations[0]!.id);
    const { status, page, text } = await sign();
    expect(status).toBe(200);
    expect(text).toContain("Chưa ký được quyết định này");
    expect(text).toContain(nominations[0]!.nominee.name);
    expect(page.querySelectorAll("main button")).toEqual([]);
    expect((await sign({ action: "sign", shown: before })).status).toBe(409);
    expect((await deps.getDecision(id)).state).toBe("waiting");
    const desk = await showDecision(deps, {
      pageContext,
      viewer: signedInAs("desk"),
      params: { id },
      query: new URLSearchParams(),
    });
    expect(parse(String(desk.body)).textContent).toContain("Dự thảo này chưa ký được");

    await unfreezeAsDesk(deps, nominations[0]!.id);
    expect((await sign({ action: "sign", shown: await loadShownDigest() })).status).toBe(303);
    expect((await deps.getDecision(id)).state).toBe("approved");
  });

  it("sends no reminder when the signing deadline passes", async () => {
    const id = await draftAndRequestSignature();
    await freezeAsDesk(deps, nominations[0]!.id);
    deps.setNow("2022-12-20T03:00:00.000Z");
    const mails = deps.mails.length;
    expect(await escalateSignature(deps, { decisionId: id })).toMatchObject({
      outcome: "waiting",
    });
    expect(deps.mails).toHaveLength(mails);
  });

  it("is redrafted without that awardee, who gets a separate decision once unfrozen", async () => {
    const frozen = nominations[0]!;
    await freezeAsDesk(deps, frozen.id);
    const gather = (number: number) =>
      draftDecisionForGroup(deps, {
        id: anId("d", 700 + number),
        seasonId: "dot-xuat",
        award: "FLAG_VCA",
        actor: { kind: "system" },
      });
    const loadAwardeeIds = async (number: number) =>
      (await deps.getDecision(anId("d", 700 + number))).awardees.map((one) => one.nominationId);
    expect(await gather(1)).toBe("drafted");
    expect(await loadAwardeeIds(1)).not.toContain(frozen.id);
    expect(await loadAwardeeIds(1)).toContain(nominations[1]!.id);
    expect(await gather(2)).toBe("nothing left");
    await unfreezeAsDesk(deps, frozen.id);
    expect(await gather(3)).toBe("drafted");
    expect(await loadAwardeeIds(3)).toEqual([frozen.id]);
  });

  it("releases a nomination that it claimed but was drafted without", async () => {
    const [frozen, other] = nominations as [Nomination, Nomination];
    const before = (await deps.nominations.find(frozen.id))!;
    const after = { ...before, decisionId: anId("d", 711) };
    await deps.nominations.save({ before, after, events: [] });
    await freezeAsDesk(deps, frozen.id);
    const gather = (id: string) =>
      draftDecisionForGroup(deps, {
        id,
        seasonId: "dot-xuat",
        award: "FLAG_VCA",
        actor: { kind: "system" },
      });
    expect(await gather(anId("d", 711))).toBe("drafted");
    const awardeeIds = (await deps.getDecision(anId("d", 711))).awardees.map((one) => one.nominationId);
    expect([awardeeIds.includes(frozen.id), awardeeIds.includes(other.id)]).toEqual([false, true]);
    await unfreezeAsDesk(deps, frozen.id);
    expect(await gather(anId("d", 712))).toBe("drafted");
    expect((await deps.getDecision(anId("d", 712))).awardees).toMatchObject([{ nominationId: frozen.id }]);
  });

  it("releases all nominations when the desk cancels it", async () => {
    const id = await draftAndRequestSignature();
    await freezeAsDesk(deps, nominations[0]!.id);
    await cancelUnsignedDecision(deps, id, {
      at: "2022-11-10T04:00:00.000Z",
      why: "by-desk",
      reason: "Có hồ sơ tạm dừng.",
      by: { kind: "system" },
    });
    const { items: undecided } = await loadNominationsAwaitingDraft(deps, "dot-xuat");
    const ids = undecided.map(({ nomination }) => nomination.id);
    expect(ids).toEqual(expect.arrayContaining(nominations.map((one) => one.id)));
  });
});

describe("an awardee frozen between signing and numbering", () => {
  it("blocks issuing: no number is assigned and the desk is notified once", async () => {
    const { id, awardees } = await deps.createApproved(2);
    await freezeAsDesk(deps, awardees[0]!.nominationId);
    for (const issued of [
      await issueDecision(deps, { decisionId: id }),
      await issueDecision(deps, { decisionId: id }),
    ]) {
      expect(issued).toEqual({});
    }
    const publish = () => publishDecision(deps, { decisionId: id });
    expect([await publish(), await publish()]).toEqual([{ published: 0 }, { published: 0 }]);
    const held = await deps.getDecision(id);
    expect(held).toMatchObject({ state: "cancelled", cancelled: { why: "frozen" } });
    expect([held.number, held.file]).toEqual([undefined, undefined]);
    const notices = deps.mails.filter((mail) => mail.id.startsWith(`not-issued-${id}`));
    expect(notices.map(({ to }) => to.personId)).toEqual(["desk"]);
    for (const { nominationId } of awardees) {
      expect(await deps.nominations.find(nominationId)).toMatchObject({ state: "in-stage" });
    }
  });

  it("does not block a decision that already has a number", async () => {
    const { id, awardees } = await deps.createApproved();
    await deps.decisions.assignNumber(await deps.getDecision(id), "2022-11-10");
    await freezeAsDesk(deps, awardees[0]!.nominationId);
    expect(await issueDecision(deps, { decisionId: id })).toHaveProperty("number");
  });
});

it("lists for the desk only the awardees whom the signer will see", async () => {
  const id = await draftAndRequestSignature();
  const [refused, kept] = nominations as [Nomination, Nomination];
  const before = (await deps.nominations.find(refused.id))!;
  const { holder: _holder, due: _due, ...ended } = before;
  await deps.nominations.save({ before, after: { ...ended, state: "closed", ending: "rejected" }, events: [] });
  const page = parse(
    String((await showDecision(deps, { pageContext, params: { id }, query: new URLSearchParams() })).body),
  );
  const links = page.querySelectorAll(".listing a").map((link) => link.getAttribute("href"));
  expect(links).toContain(`/nominations/${kept.id}`);
  expect(links).not.toContain(`/nominations/${refused.id}`);
  expect(page.text).toContain("Danh sách: 01 ");
});
