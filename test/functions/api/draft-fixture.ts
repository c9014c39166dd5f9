import { expect } from "vitest";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { individualSlots } from "#schemas/catalogue/awards/define-award.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { moveFor } from "#test/support/answer-stage.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { programFixture } from "./program-fixture.ts";

export const nominee = {
  season: "nam-2022",
  award: "MERIT_CHAIR",
  who: "person",
  personName: "A Blong",
  position: "Thủ kho",
};
export const newDraft = { externalId: "hs-1", ...nominee };
export const merit = "Giữ kho 20 năm";

export type Fixture = Awaited<ReturnType<typeof draftFixture>>;

/** Hoa's key has created a draft and written its merit line. */
export async function draftFixture(keyForm = { days: "365" }) {
  const deps = await programFixture();
  const key = await deps.makeKey("hoa", keyForm);
  const id = String((await deps.call(key, "/drafts", newDraft)).json["id"]);
  const path = `/drafts/${id}`;
  await deps.call(key, path, { merit });
  const read = async () => (await deps.nominations.find(id))!;
  const addFiles = async (...files: DossierFile[]) => {
    const before = await read();
    await deps.nominations.save({ before, after: before, events: [], files });
  };
  const submit = async (more = {}) => deps.call(key, `${path}/submit`, { version: (await read()).version, ...more });
  return Object.assign(deps, { key, id, path, read, addFiles, submit });
}

export async function complete(deps: Fixture): Promise<void> {
  await deps.addFiles(...individualSlots.map((slot) => anAcceptedFile(deps.id, slot)));
}

/** Returns the file's id. */
export async function refuseEvidence(deps: Fixture): Promise<string> {
  const file = anAcceptedFile(deps.id, "evidence");
  await deps.addFiles({ ...file, state: "refused", reason: "damaged", details: [] });
  return file.id;
}

export async function send(deps: Fixture): Promise<void> {
  await complete(deps);
  expect((await deps.submit()).json).toMatchObject({ state: "in-stage" });
}

export async function sendAndReturn(deps: Fixture): Promise<void> {
  await send(deps);
  const step = { nominationId: deps.id, current: 0, taskToken: "token" };
  await openStage(deps, { ...step, visit: 1 });
  const move = moveFor({ outcome: "returned", reasons: [{ reason: "Báo cáo chưa ký." }] });
  await recordAnswerAndResume(deps, { nominationId: deps.id, visit: 1, actor: { kind: "system" }, move });
  await awaitRevision(deps, { ...step, visit: 2 });
}

export async function correctOnPage(deps: Fixture, fields: Record<string, string>): Promise<void> {
  const posted = { method: "POST", params: { id: deps.id }, form: new URLSearchParams(fields) } as const;
  await describeNomination(deps, aSignedInRequest(signedInAs("hoa"), posted));
}
