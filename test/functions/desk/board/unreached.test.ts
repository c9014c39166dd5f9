import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { showDecision } from "../../../../functions/decisions/follow/show-decision.ts";
import { requestSignature } from "../../../../functions/decisions/sign/request-signature.ts";
import { recordBounce } from "../../../../functions/desk/sweep/record-bounce.ts";
import { showDesk } from "../../../../functions/desk/board/show-desk.ts";
import { visitBy } from "../../../support/a-request.ts";
import { decisionWorld } from "../../decisions/decision-fixture.ts";

describe("a mail about a decision that came back", () => {
  let world: Awaited<ReturnType<typeof decisionWorld>>;
  beforeAll(async () => {
    world = await decisionWorld();
  });
  afterAll(() => world.close());

  it("stands on the decision and on the desk’s board, with what helps", async () => {
    const { id } = await world.draft([await world.nominate()]);
    await requestSignature(world)({ decisionId: id, taskToken: "token" });
    const person = (await world.registry.person("desk"))!;
    const viewer = { person, seats: await world.registry.seatsOf("desk", "2022-11-10") };
    const pages = async () => [
      String((await showDesk(world)(visitBy(viewer, { path: "/desk" }))).body),
      String((await showDecision(world)(visitBy(viewer, { params: { id } }))).body),
    ];
    for (const page of await pages()) expect(page).not.toContain("Thư chưa tới");
    const asked = world.mails.find(({ kind }) => kind === "sign-asked");
    await recordBounce(world)({ mailId: asked?.id ?? "" });
    for (const page of await pages()) {
      expect(page).toContain(`Thư chưa tới: ${asked?.to.name}`);
      expect(page).toContain(`action="/decisions/${id}/remind"`);
    }
  });
});
