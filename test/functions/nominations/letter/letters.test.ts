import { describe, expect, it } from "vitest";
import { drawLetter } from "../../../../functions/adapters/pdf/draw-letter.ts";
import type { Viewer } from "../../../../functions/platform/pure/page-context.ts";
import { printReturnNotice } from "../../../../functions/nominations/letter/print-return-notice.ts";
import type { StageRecord } from "../../../../schemas/stage.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { draftId as id, officerRoutes } from "../../../support/officer-routes.ts";

const here = `/nominations/${id}`;

describe("the notice of return", () => {
  const at = "2022-10-05T03:00:00.000Z";
  const stages: Partial<Record<number, Partial<StageRecord>>> = {
    1: {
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
    2: { kind: "revision", stage: "province-review", openedAt: at },
  };
  const returned = () =>
    officerRoutes({
      state: "returned",
      since: at,
      dossierVersion: 1,
      visit: 2,
      route: [{ name: "province-review", secondsToAnswer: 1 }],
      holder: { role: "officer", organisationId: "htx-po-ko" },
      returnReasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }],
    });
  const asked = async (visit: string, by: Viewer = signedIn("hoa")) => {
    const world = await returned();
    const nominations = {
      ...world.nominations,
      stage: (_id: string, number: number) =>
        Promise.resolve(stages[number] as StageRecord | undefined),
      dossier: () =>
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
    const path = `${here}/returns/${visit}/notice.pdf`;
    return printReturnNotice({ ...world, nominations, drawLetter })(
      visitBy(by, { path, params: { id, visit } }),
    );
  };

  it("is linked from the returned dossier and drawn for its readers, the same again", async () => {
    const { ask } = await returned();
    const link = (await ask("show")).links.find(({ text }) => text.includes("Thông báo trả hồ sơ"));
    expect(link?.href).toBe(`${here}/returns/2/notice.pdf`);
    const first = await asked("2");
    expect(first.headers?.["content-disposition"]).toContain("thong-bao-tra-ho-so-2022-10-05.pdf");
    const again = await asked("2", signedIn("lan"));
    expect(Buffer.compare(Buffer.from(first.body), Buffer.from(again.body))).toBe(0);
  });

  it.each(["1", "3", "0", "-1", "999", "x", ""])("is none for visit «%s»", async (visit) => {
    await expect(asked(visit)).rejects.toMatchObject({ name: "NotFound" });
  });

  it("is none for a stranger", async () => {
    await expect(asked("2", signedIn("khac"))).rejects.toMatchObject({ name: "NotFound" });
  });
});
