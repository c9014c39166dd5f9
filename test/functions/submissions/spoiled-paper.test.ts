// @module-tag premerge

import { expect, it } from "vitest";
import { concernMessages } from "#functions/nominations/concerns/concerns.messages.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { submissionFixture } from "./submission-fixture.ts";

it("names a withdrawn dossier on the drawn paper that it spoils", async ({ onTestFinished }) => {
  const deps = await submissionFixture();
  onTestFinished(() => deps.close());
  const nomination = await deps.saveAtDispatch({ id: anId("n", 1) });
  const id = await deps.drawProposal("lan", nomination, { number: "1", addressee: "Chủ tịch tỉnh" });
  const warning = /Xin chưa trình ký.*không còn được xét:\s*HTX Pô Kô/su;
  expect(parsePage(await deps.request("lan", id)).text).not.toMatch(warning);
  const before = (await deps.nominations.find(nomination.id))!;
  await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "withdrawn" }, events: [] });
  const { text } = parsePage(await deps.request("lan", id));
  expect(text).toMatch(warning);
  expect(text).not.toContain(concernMessages.vi.checked);
});
