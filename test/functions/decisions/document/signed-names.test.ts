import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { fingerprintDraft } from "#functions/decisions/sign/draft-fingerprint.rules.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { aSignedInRequest, aViewer, linkRequestBuilder } from "#test/support/a-request.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
  deps.setNow("2026-12-28T03:00:00.000Z");
});
afterAll(() => deps.close());

const desk = aViewer("desk");
const rename = (name: string, viewer = desk) =>
  editOrganisation(
    deps,
    aSignedInRequest(viewer, {
      method: "POST",
      params: { organisation: "lm-lam-dong" },
      form: new URLSearchParams({ name, reason: "Theo nghị quyết mới" }),
    }),
  );
const moveUnit = async (place: string) =>
  deps.registry.saveEdit(
    { organisations: [{ ...(await deps.registry.findOrganisation("htx-quy-anh")), place }] },
    { kind: "corrected", actor: { kind: "system" }, facts: {} },
  );
const readPage = async ({ id }: { id: string }) =>
  (await showDecision(deps, aSignedInRequest(desk, { params: { id } }))).body;

it("warns of a district and of unconfirmed laws, and keeps the signed province after a renaming", async () => {
  await moveUnit("xã An Lạc, huyện Di Linh");
  const draft = await deps.draft([await deps.nominate()]);
  await requestSignature(deps, { decisionId: draft.id, taskToken: "parked" });
  const open = (fields?: Record<string, string>) =>
    signDecision(deps, linkRequestBuilder("sign")(deps.signToken(), fields));
  for (const page of [await readPage(draft), (await open()).body]) {
    expect(page).toContain("Huyện Di Linh.");
    expect(page).toContain("368/2026/NĐ-CP");
  }
  await moveUnit("xã An Lạc");
  expect(await readPage(draft)).not.toContain("không còn nữa");
  const shown = parse((await open()).body)
    .querySelector("[name=shown]")
    .getAttribute("value");
  expect((await open({ action: "sign", shown })).status).toBe(303);

  deps.setNow("2026-12-29T03:00:00.000Z");
  expect((await rename("Liên minh HTX thành phố Lâm Đồng")).status).toBe(303);
  const signed = await deps.getDecision(draft.id);
  const paper = await composeDecision(deps, signed, {
    signer: signed.approval,
    day: "2026-12-28",
    mode: "draft",
  });
  expect(fingerprintDraft(paper, deps.hasher).digest).toBe(signed.approval.draft);
  expect(await readPage(signed)).toContain("xã An Lạc, tỉnh Lâm Đồng");
  expect(await readPage(signed)).not.toContain("368/2026");
  expect(await readPage(await deps.draft([await deps.nominate()]))).toContain("xã An Lạc, thành phố Lâm Đồng");
});

it("refuses an alliance's name without a rank or of another province, and its own reviewer", async () => {
  const other = (await deps.registry.listAlliances()).find(({ id }) => id !== "lm-lam-dong");
  for (const name of ["Liên minh HTX Lâm Đồng", `Liên minh HTX TP. ${other.province}`])
    expect((await rename(name)).status).toBe(422);
  const reviewer = {
    ...desk,
    seats: [{ ...desk.seats[0], role: "reviewer", organisationId: "lm-lam-dong" }],
  };
  await expect(rename("Liên minh HTX tỉnh Mới", reviewer)).rejects.toMatchObject({
    name: "Forbidden",
  });
});

it("names an unconfirmed text in the setup checklist from the day on which it applies", async () => {
  const readChecklist = async (now: string) => {
    deps.setNow(now);
    const { body } = await showRegistry(deps, aSignedInRequest(aViewer("administrator"), {}));
    return parse(body).querySelector("[aria-labelledby=setup]").text;
  };
  expect(await readChecklist("2026-09-30T03:00:00.000Z")).not.toContain("368/2026");
  expect(await readChecklist("2026-10-01T03:00:00.000Z")).toContain("368/2026");
});
