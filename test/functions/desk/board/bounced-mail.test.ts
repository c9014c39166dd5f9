import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";

describe("a bounced email about a decision", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeAll(async () => {
    deps = await decisionFixture();
  });
  afterAll(() => deps.close());

  it("is shown on the decision, which can resend it, and once on the board, which offers no reminder", async () => {
    const { id } = await deps.draft([await deps.nominate()]);
    await requestSignature(deps, { decisionId: id, taskToken: "token" });
    const person = (await deps.registry.findPerson("desk"))!;
    const viewer = { person, seats: await deps.registry.listSeatsByPerson("desk", "2022-11-10") };
    const pages = async () => [
      String((await showDesk(deps, aSignedInRequest(viewer, { path: "/desk" }))).body),
      String((await showDecision(deps, aSignedInRequest(viewer, { params: { id } }))).body),
    ];
    for (const page of await pages()) expect(page).not.toContain("Thư chưa tới");
    const signatureMail = deps.mails.find(({ kind }) => kind === "sign-asked");
    await recordBounce(deps, { mailId: signatureMail?.id ?? "" });
    const [board = "", decision] = await pages();
    expect(decision).toContain(`Thư chưa tới: ${signatureMail?.to.name}`);
    expect(decision).toContain(`action="/decisions/${id}/remind"`);
    expect(board.match(/Thư chưa tới|không tới nơi|bị trả lại/gu)).toEqual(["Thư chưa tới"]);
    expect(board).not.toContain("/remind");
  });
});
