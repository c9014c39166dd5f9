import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showDecision } from "../../../../functions/decisions/follow/show-decision.ts";
import { requestSignature } from "../../../../functions/decisions/sign/request-signature.ts";
import { signDecision } from "../../../../functions/decisions/sign/sign-decision.ts";
import { nationalAllianceId } from "../../../../schemas/catalogue/national-alliance.ts";
import type { Nomination } from "../../../../schemas/nomination.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { aVisit, visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { decisionWorld } from "../decision-fixture.ts";

let world: Awaited<ReturnType<typeof decisionWorld>>;

const asked = () => world.mails.map(({ kind, to }) => [kind, to.personId]);
const drafted = async (more: Partial<Nomination> = {}) => {
  const { id } = await world.draft([await world.nominate(), await world.nominate(more)]);
  await requestSignature(world)({ decisionId: id, taskToken: "parked" });
  return id;
};
const becomesOfficer = (organisationId: string) =>
  world.registry.load(
    RegistryFile.parse({
      roles: [{ role: "officer", organisationId, personId: "chu-tich", from: "2020-01-01" }],
    }),
  );

beforeEach(async () => {
  world = await decisionWorld();
});
afterEach(() => world.close());

describe("a decision that honours the chairman's own", () => {
  it("is brought to the desk, which has somebody else sign", async () => {
    await becomesOfficer("htx-quy-anh");
    const id = await drafted();
    expect(asked()).toEqual([["sign-recused", "desk"]]);
    const page = await showDecision(world)({ ...visitBy(signedIn("desk")), params: { id } });
    expect(String(page.body)).toContain("Cần người khác ký");
    expect(world.mails[0]?.text.replaceAll("\n", " ")).toContain("tự mình thẩm định: HTX số 1;");
  });

  it("cannot be signed by a link that was mailed before", async () => {
    const id = await drafted();
    const token = world.signToken();
    const visit = { path: `/sign/${token}` };
    const page = String((await signDecision(world)({ ...aVisit(visit), token })).body);
    const shown = /name="shown" value="([^"]+)"/.exec(page)?.[1] ?? "";
    await becomesOfficer("htx-quy-anh");
    const form = new URLSearchParams({ action: "sign", shown });
    const reply = await signDecision(world)({
      ...aVisit({ ...visit, method: "POST", form }),
      token,
    });
    expect(reply.status).toBe(409);
    expect(String(reply.body)).toContain("Người khác phải ký quyết định này");
    expect((await world.found(id)).state).toBe("waiting");
  });

  it("is one that he passed on himself, at the desk", async () => {
    const before = await world.nominate();
    const desk = { role: "desk", organisationId: nationalAllianceId } as const;
    const actor = { kind: "person", personId: "chu-tich", ...desk } as const;
    const facts = { stage: "appraisal" };
    await world.nominations.save({
      before,
      after: before,
      events: [{ kind: "stage-approved", at: world.clock.now(), actor, facts }],
    });
    const { id } = await world.draft([before, await world.nominate()]);
    await requestSignature(world)({ decisionId: id, taskToken: "parked" });
    expect(asked()).not.toContainEqual(["sign-recused", "desk"]);

    await world.registry.load(
      RegistryFile.parse({ roles: [{ ...desk, personId: "chu-tich", from: "2020-01-01" }] }),
    );
    await requestSignature(world)({ decisionId: id, taskToken: "parked" });
    expect(asked()).toContainEqual(["sign-recused", "desk"]);
  });

  it("is one that names himself, also at the national alliance", async () => {
    const kind = "individual" as const;
    await drafted({
      nominee: { kind, name: "NGUYỄN VĂN KÝ", organisationId: nationalAllianceId },
    });
    expect(asked()).toEqual([["sign-recused", "desk"]]);
  });

  it("is none that honours others of the national alliance", async () => {
    const kind = "individual" as const;
    await drafted({ nominee: { kind, name: "Lê Văn Sổ", organisationId: nationalAllianceId } });
    expect(asked()).toEqual([["sign-asked", "chu-tich"]]);
  });
});
