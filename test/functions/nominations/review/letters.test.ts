import { describe, expect, it } from "vitest";
import { drawLetter } from "#functions/adapters/pdf/draw-letter.ts";
import { readDrawnContent } from "#functions/adapters/signature/read-decision-data.ts";
import { printReturnNotice } from "#functions/nominations/letters/print-return-notice.handler.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { type NamedRecord, withFormerFacts } from "#schemas/rules/registry/former-facts.rules.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { draftId as id, officerRoutes } from "#test/support/officer-routes.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const nominationPath = `/nominations/${id}`;

describe("the notice of return", () => {
  const at = "2022-10-05T03:00:00.000Z";
  const stages: Partial<Record<number, Partial<StageRecord>>> = {
    1: {
      holder: { role: "reviewer", organisationId: "lm-kon-tum" },
      kind: "review",
      stage: "province-review",
      answeredAt: at,
      answer: { outcome: "returned", reasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }] },
      answeredBy: {
        kind: "person",
        personId: "lan",
        role: "reviewer",
        organisationId: "lm-kon-tum",
      },
    },
    2: { kind: "revision", stage: "province-review", openedAt: at, due: "2022-10-19T16:59:59.999Z" },
  };
  const setUpReturned = () =>
    officerRoutes({
      state: "returned",
      since: at,
      dossierVersion: 1,
      visit: 2,
      route: [{ name: "province-review", secondsToAnswer: 1 }],
      holder: { role: "officer", organisationId: "htx-po-ko" },
      returnReasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }],
    });
  const papers = [
    { allianceId: "lm-kon-tum", issuerCode: "LMKT", issue: { at: "2022-10-06T03:00:00.000Z" } },
    { allianceId: "lm-kon-tum", issuerCode: "LM", issue: { at: "2022-10-04T03:00:00.000Z" } },
  ];
  const submissions = { listByAlliance: () => Promise.resolve(papers) };
  const requestNotice = async (stageSeq: string, by: Viewer = signedInAs("hoa"), renamedAt?: string) => {
    const deps = await setUpReturned();
    const rename = <Named extends NamedRecord>(record: Named | undefined) =>
      record && renamedAt !== undefined ? withFormerFacts({ ...record, name: "Tên Mới" }, record, renamedAt) : record;
    const registry = {
      ...deps.registry,
      findOrganisation: async (unit: string) => rename(await deps.registry.findOrganisation(unit)),
      findPerson: async (person: string) => rename(await deps.registry.findPerson(person)),
    };
    const nominations = {
      ...deps.nominations,
      findStage: (_id: string, number: number) => Promise.resolve(stages[number] as StageRecord | undefined),
      findDossier: () =>
        Promise.resolve({
          nominationId: id,
          number: 1,
          hash: "a".repeat(64),
          nomineeName: "HTX Pô Kô",
          achievements: "",
          earlierAwards: "",
          fileIds: [],
          submittedAt: "2022-10-04T03:00:00.000Z",
        }),
    };
    const path = `${nominationPath}/returns/${stageSeq}/notice.pdf`;
    return printReturnNotice(
      { ...deps, nominations, registry, submissions, drawLetter },
      aSignedInRequest(by, { path, params: { id, visit: stageSeq } }),
    );
  };

  it("bears the code of the alliance's last paper before the return", async () => {
    const { body } = await requestNotice("2");
    expect(readDrawnContent(body as Uint8Array)).toMatchObject({ code: "TB-LM" });
  });

  it("is linked from the returned dossier and renders identically for every reader", async () => {
    const { ask } = await setUpReturned();
    const link = (await ask("show")).links.find(({ text }) => text.includes("Thông báo trả hồ sơ"));
    expect(link?.href).toBe(`${nominationPath}/returns/2/notice.pdf`);
    const first = await requestNotice("2");
    expect(first.headers?.["content-disposition"]).toContain("thong-bao-tra-ho-so-2022-10-05.pdf");
    const again = await requestNotice("2", signedInAs("lan"));
    expect(Buffer.compare(Buffer.from(first.body), Buffer.from(again.body))).toBe(0);
  });

  it("keeps the names of the day of the return", async () => {
    const renameAt = async (time: string) => Buffer.from((await requestNotice("2", undefined, time)).body);
    const original = Buffer.from((await requestNotice("2")).body);
    expect(original.equals(await renameAt("2022-10-06T03:00:00.000Z"))).toBe(true);
    expect(original.equals(await renameAt("2022-10-04T03:00:00.000Z"))).toBe(false);
  });

  it.each(["1", "3", "0", "-1", "999", "x", ""])("is not found for stage sequence number «%s»", async (stageSeq) => {
    await expect(requestNotice(stageSeq)).rejects.toMatchObject({ name: "NotFound" });
  });

  it("is not found for another unit", async () => {
    await expect(requestNotice("2", signedInAs("khac"))).rejects.toMatchObject({
      name: "NotFound",
    });
  });
});
