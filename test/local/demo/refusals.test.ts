// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { draftNomination, submitNomination, uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { buildProposal } from "#test/journeys/support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "#test/journeys/support/season-host.ts";

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost();
});
afterAll(() => host[Symbol.asyncDispose]());

it("a driver quotes the page that offers no form to submit", async () => {
  const proposal = buildProposal({ person: "Siu Thiếu" });
  const id = await draftNomination(host.url, proposal);
  await expect(submitNomination(host.url, id, proposal.officer)).rejects.toThrow(/failed: .*Biên bản/u);
});

it("a driver quotes the refusal of a file, and sends that file again when it is repeated", async () => {
  const proposal = buildProposal({ person: "Siu Hỏng" });
  const id = await draftNomination(host.url, proposal);
  const minutes = proposal.files.find(({ slot }) => slot === "minutes")!;
  const upload = (bytes: Uint8Array) => uploadAndWaitForChecks(host.url, id, proposal.officer, [{ ...minutes, bytes }]);
  await expect(upload(minutes.bytes.slice(0, 200))).rejects.toThrow(`Không nhận được tệp “${minutes.fileName}”`);
  await expect(upload(minutes.bytes)).resolves.toBeUndefined();
});
