// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { nameForDownload } from "#functions/nominations/documents/files.rules.ts";
import { DocumentFolds } from "#functions/nominations/dossier/view/document-folds.page.tsx";
import { openReviewedFile } from "#functions/nominations/review/files/open-reviewed-file.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { renderPage } from "#test/support/render-component.tsx";
import { stubDeps } from "#test/support/stub-deps.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let token = "";
beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
  token = deps.tokens("lan", 1).at(-1)!;
});
afterEach(() => deps.close());

it("names a person's post and cooperative under her name", async () => {
  const before = await deps.nomination(1);
  const nominee = { ...before.nominee, kind: "individual", name: "Siu Thị Lanh", position: "Kế toán" } as const;
  await deps.nominations.save({ before, after: { ...before, nominee }, events: [] });
  const unit = (await deps.registry.findOrganisation(before.ownerId))!;

  const page = parse(String((await reviewDossier(deps, aReviewRequest(token))).body));

  expect(page.querySelector("h1 + p")?.text).toContain(`Kế toán · ${unit.name}`);
});

it("downloads an upload with its dossier's reference first", async () => {
  const file = (await deps.nominations.listFiles(anId("n", 1)))[0]!;

  const reply = await openReviewedFile(
    stubDeps({ ...deps, files: { createViewUrl: ({ name }) => Promise.resolve(`/${encodeURI(name)}`) } }),
    aReviewRequest(token, undefined, { file: file.id }),
  );

  expect(reply.headers["location"]).toBe(encodeURI(`/22-0001 ${file.name}`));
});

it("keeps the name of a draft's file, of a generated one, and of one that has the reference", () => {
  const confirmed = { by: "Lê An", email: "an@example.org", at: "2022-10-03T02:00:00.000Z" };
  expect(nameForDownload({ name: "a.pdf" }, undefined).name).toBe("a.pdf");
  expect(nameForDownload({ name: "a.pdf", confirmed }, "22-0013").name).toBe("a.pdf");
  expect(nameForDownload({ name: "22-0013 a.pdf" }, "22-0013").name).toBe("22-0013 a.pdf");
});

it("says why a HEIC photo is not shown", () => {
  const files = [anAcceptedFile(anId("n", 1), "achievement-report", { type: "heic", name: "bao-cao.heic" })];
  expect(renderPage(DocumentFolds, { files, at: "/files", achievements: "", opensReport: true })).toContain(
    "HEIC nên không hiện được",
  );
});
