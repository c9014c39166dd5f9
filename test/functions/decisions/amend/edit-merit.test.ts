import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { editMerit } from "#functions/decisions/amend/edit-merit.ts";
import { buildCertificatesDocument } from "#functions/decisions/document/certificates-document.rules.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import { aSignedInRequest, aViewer, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { decisionFixture } from "../decision-fixture.ts";

const own = "Tạo việc làm cho 120 lao động";
const standard = "Đã có thành tích xuất sắc đột xuất trong công tác";

describe("the merit line of a decision", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeAll(async () => {
    deps = await decisionFixture();
  });
  afterAll(() => deps.close());

  const edit = ({ id, awardees }: Decision, form: Record<string, string>, viewer = aViewer("desk")) =>
    editMerit(
      deps,
      aSignedInRequest(viewer, {
        method: "POST",
        params: { id },
        query: new URLSearchParams({ nomination: awardees[0]!.nominationId }),
        form: new URLSearchParams(form),
      }),
    );
  const compose = (decision: Decision, day = "2026-07-01") =>
    composeDecision(deps, decision, { signer: { name: "Nguyễn Văn Ký" }, day, mode: "draft" });
  const storedMerit = async ({ id }: Decision) => (await deps.getDecision(id)).awardees[0]?.merit;

  it("keeps the desk's edit in the draft that replaces a cancelled one", async () => {
    await deps.nominate({ award: "MERIT_BCH", merit: own });
    const draft = async (number: number) => {
      const id = anId("d", number);
      await draftDecisionForGroup(deps, {
        id,
        seasonId: "dot-xuat",
        award: "MERIT_BCH",
        actor: { kind: "system" },
      });
      return deps.getDecision(id);
    };
    const first = await draft(800);
    await edit(first, { merit: "Tạo việc làm cho 150 lao động" });
    await cancelUnsignedDecision(deps, first.id, {
      at: deps.clock.now(),
      why: "by-desk",
      by: { kind: "system" },
    });
    expect((await draft(801)).awardees).toMatchObject([
      { merit: "Tạo việc làm cho 150 lao động", meritEdit: { by: { role: "desk" } } },
    ]);
  });

  it("goes from the nomination to Article 1, the appendix and the certificate", async () => {
    await deps.nominate({ award: "MERIT_CHAIR", merit: own });
    const id = anId("d", 900);
    const actor = { kind: "system" } as const;
    await draftDecisionForGroup(deps, { id, seasonId: "dot-xuat", award: "MERIT_CHAIR", actor });
    const single = await deps.getDecision(id);
    const { articles } = await compose(single);
    expect(articles[0]?.paragraphs[1]).toBe(`Thành tích: ${own}.`);
    expect(articles[1]?.paragraphs[0]).toContain("là 7.590.000 đồng, trích từ Quỹ");

    const seven = await deps.createApproved(7);
    const awardees = [...single.awardees, ...seven.awardees];
    const listed = await compose({ ...single, awardees: awardees.slice(0, 2) });
    expect(listed.articles[0]?.awardees?.map(({ merit }) => merit)).toEqual([own, standard]);
    expect(listed.articles[1]?.paragraphs[0]).toContain("7.590.000 đồng cho mỗi tập thể");
    expect((await compose({ ...single, awardees })).appendix?.rows[0]?.merit).toBe(own);

    const file = { key: "k", versionId: "v", sha256: "a".repeat(64), size: 1 };
    const certificates = buildCertificatesDocument({
      decision: { ...seven, awardees, number: 1, date: "2022-11-10", file },
      season: { kind: "ad-hoc" },
      organisations: [],
      mode: "mock",
      publicUrl: "https://suyton.example",
    });
    expect(certificates?.holders.slice(0, 2).map(({ merit }) => merit)).toEqual([own, undefined]);
  });

  it("is edited by the desk until the signature, and the signer rereads the draft", async () => {
    const decision = await deps.draft([await deps.nominate()]);
    await requestSignature(deps, { decisionId: decision.id, taskToken: "parked" });
    const open = (fields?: Record<string, string>) =>
      signDecision(deps, linkRequestBuilder("sign")(deps.signToken(), fields));
    const readForm = async () => ({
      action: "sign",
      shown: parse(String((await open()).body)).querySelector('[name="shown"]')!.attrs["value"]!,
    });
    const staleForm = await readForm();
    expect((await edit(decision, { merit: " tạo việc làm cho\n120 lao động. " })).status).toBe(303);
    const refused = await open(staleForm);
    expect([refused.status, String(refused.body)]).toEqual([409, expect.stringContaining(own)]);
    expect((await open(await readForm())).status).toBe(303);
    expect((await edit(decision, { merit: "Câu khác" })).status).toBe(409);
    expect(await storedMerit(decision)).toBe(own);

    // The terms of the signing day are stored, so the catalogue no longer affects the text.
    const signed = await compose(await deps.getDecision(decision.id), "2026-07-01");
    expect(signed.bases.join()).toMatch(/Điều lệ.*91\/2017/u);
    expect(signed.articles[1]?.paragraphs[0]).not.toMatch(/\d/u);
  });

  it("refuses a long line and a stale form, and retains the input", async () => {
    const decision = await deps.draft([await deps.nominate()]);
    await edit(decision, { merit: own, seen: "" });
    for (const [merit, seen, status] of [
      ["A".repeat(201), own, 422],
      ["Câu khác", "", 409],
    ] as const) {
      const reply = await edit(decision, { merit, seen });
      const input = parse(String(reply.body)).querySelector("textarea")?.textContent.trim();
      expect([reply.status, input]).toEqual([status, merit]);
    }
    expect(await storedMerit(decision)).toBe(own);
    await edit(decision, { merit: "", seen: own });
    expect(await storedMerit(decision)).toBeUndefined();
  });
});
