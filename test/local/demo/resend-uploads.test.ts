// @module-tag premerge

import { expect, it } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { draftNomination, uploadFiles, waitForFileChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { resendUnscannedFiles } from "#infra/scenarios/trial/resend-uploads.ts";
import { buildProposal } from "#test/journeys/support/create-nomination.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";

const scanLagMs = 3_600_000;

it("the trial replaces an upload that has no scan result, and leaves a scanned one", async () => {
  await using host = await startSeasonHost({ env: { SCAN_LAG_MS: String(scanLagMs) } });
  const proposal = buildProposal({ person: "Siu Chờ" });
  const id = await draftNomination(host.url, proposal);
  const dossier = [host.url, id, proposal.officer, proposal.files.filter(({ slot }) => slot === "minutes")] as const;
  const listPending = async () => {
    const { html } = await (await signedInBrowser(host.url, proposal.officer)).open(`/nominations/${id}/files`);
    return html.match(/data-pending="[^"]+"/gu) ?? [];
  };
  const resend = () => resendUnscannedFiles(...dossier, { intervalMs: 0, timeoutMs: 0 });

  await uploadFiles(...dossier);
  const [first] = await listPending();
  await resend();
  expect(await listPending()).toEqual([expect.not.stringContaining(first!)]);

  await host.advanceTime(scanLagMs);
  await waitForFileChecks(...dossier);
  await resend();
  expect(await listPending()).toEqual([]);
});
