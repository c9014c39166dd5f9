// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { mergeAlliances } from "#functions/registry/merge/merge-alliances.handler.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { registrationForm, setUpCampaign } from "./campaign-fixture.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
let campaign: Awaited<ReturnType<typeof setUpCampaign>>;
beforeEach(async () => {
  deps = await homeFixture();
  campaign = await setUpCampaign(deps);
});
afterEach(() => deps.close());

const voter = "an-lam-dong";
const task = expect.stringContaining("Đăng ký thi đua");

/** Merges Đắk Nông into Lâm Đồng, and returns the preview that the administrator read. */
async function merge(): Promise<string> {
  const post = (more = {}) => {
    const form = new URLSearchParams({
      lead: "lm-lam-dong",
      name: "Liên minh HTX tỉnh Lâm Đồng mới",
      province: "Lâm Đồng",
      from: "2022-01-12",
      reason: "Nghị quyết 202",
      ...more,
    });
    for (const id of ["lm-dak-nong", "lm-lam-dong"]) form.append("members", id);
    return mergeAlliances(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", form }));
  };
  const preview = parsePage(await post()).text;
  await post({ step: "merge" });
  await deps.seats.answer("chu-tich", "agreed");
  deps.setNow("2022-01-12T01:10:00.000Z");
  await sweepDeadlines(deps);
  await sweepDeadlines(deps);
  return preview;
}

it("hands an unsigned pledge to the successor's voter, once, as the preview says", async () => {
  const preview = await merge();
  expect(await deps.rows(voter)).toContainEqual(task);
  expect(deps.mailedTokens("pledge", voter)).toHaveLength(2);
  expect(deps.mailedTokens("pledge", "an-kon-tum")).toHaveLength(1);
  expect((await campaign.byLink(voter, registrationForm)).status).toBe(303);
  expect(await deps.rows(voter)).not.toContainEqual(task);
  expect(preview).toMatch(/Giao ước thi đua năm 2022: chưa liên minh nào ký.*thư mời mới/u);
});

it("closes it if a predecessor has signed, as the preview says", async () => {
  await campaign.byLink("an-dak-nong", registrationForm);
  expect(await merge()).toMatch(/năm 2022: Liên minh HTX tỉnh Đắk Nông đã ký/u);
  deps.setNow("2022-02-28T03:00:00.000Z");
  await sweepDeadlines(deps);
  expect(deps.mailedTokens("pledge", voter)).toHaveLength(1);
});

it("invites a voter again at a corrected address", async () => {
  const people = [{ id: voter, name: "An lam-dong", email: "moi@lamdong.example" }];
  await deps.registry.saveEdit({ people }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
  await sweepDeadlines(deps);
  expect(await deps.rows(voter)).toContainEqual(task);
});
