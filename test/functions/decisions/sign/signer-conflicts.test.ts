import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;

const sentMails = () => deps.mails.map(({ kind, to }) => [kind, to.personId]);
const draftAndRequestSignature = async (overrides: Partial<Nomination> = {}) => {
  const { id } = await deps.draft([await deps.nominate(), await deps.nominate(overrides)]);
  await requestSignature(deps, { decisionId: id, taskToken: "parked" });
  return id;
};
const makeChairmanOfficerOf = (organisationId: string) =>
  deps.importRegistryFile(
    RegistryFile.parse({
      roles: [{ role: "officer", organisationId, personId: "chu-tich", from: "2020-01-01" }],
    }),
  );

beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

describe("a decision in which the chairman has a conflict of interest", () => {
  it("is referred to the desk to find another signer", async () => {
    await makeChairmanOfficerOf("htx-quy-anh");
    const id = await draftAndRequestSignature();
    expect(sentMails()).toEqual([["sign-recused", "desk"]]);
    const page = await showDecision(deps, {
      ...aSignedInRequest(signedInAs("desk")),
      params: { id },
    });
    expect(String(page.body)).toContain("Cần người khác ký");
    expect(deps.mails[0]?.text.replaceAll("\n", " ")).toContain("tự mình thẩm định: HTX số 1;");
  });

  it("cannot be signed with a link emailed before the conflict arose", async () => {
    const id = await draftAndRequestSignature();
    const token = deps.signToken();
    const visit = { path: `/sign/${token}` };
    const page = String((await signDecision(deps, { ...aPageRequest(visit), token })).body);
    const shown = /name="shown" value="([^"]+)"/.exec(page)?.[1] ?? "";
    await makeChairmanOfficerOf("htx-quy-anh");
    const form = new URLSearchParams({ action: "sign", shown });
    const reply = await signDecision(deps, {
      ...aPageRequest({ ...visit, method: "POST", form }),
      token,
    });
    expect(reply.status).toBe(409);
    expect(String(reply.body)).toContain("Người khác phải ký quyết định này");
    expect((await deps.getDecision(id)).state).toBe("waiting");
  });

  it("includes one whose nomination he approved while holding the desk seat", async () => {
    const before = await deps.nominate();
    const desk = { role: "desk", organisationId: nationalAllianceId } as const;
    const actor = { kind: "person", personId: "chu-tich", ...desk } as const;
    const facts = { stage: "appraisal" };
    await deps.nominations.save({
      before,
      after: before,
      events: [{ kind: "stage-approved", at: deps.clock.now(), actor, facts }],
    });
    const { id } = await deps.draft([before, await deps.nominate()]);
    await requestSignature(deps, { decisionId: id, taskToken: "parked" });
    expect(sentMails()).not.toContainEqual(["sign-recused", "desk"]);

    await deps.importRegistryFile(
      RegistryFile.parse({ roles: [{ ...desk, personId: "chu-tich", from: "2020-01-01" }] }),
    );
    await requestSignature(deps, { decisionId: id, taskToken: "parked" });
    expect(sentMails()).toContainEqual(["sign-recused", "desk"]);
  });

  it("includes one that names him, even at the national alliance", async () => {
    const kind = "individual" as const;
    await draftAndRequestSignature({
      nominee: { kind, name: "NGUYỄN VĂN KÝ", organisationId: nationalAllianceId },
    });
    expect(sentMails()).toEqual([["sign-recused", "desk"]]);
  });

  it("does not include one that honours other staff of the national alliance", async () => {
    const kind = "individual" as const;
    await draftAndRequestSignature({
      nominee: { kind, name: "Lê Văn Sổ", organisationId: nationalAllianceId },
    });
    expect(sentMails()).toEqual([["sign-asked", "chu-tich"]]);
  });
});
