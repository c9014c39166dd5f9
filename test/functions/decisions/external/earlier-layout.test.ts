// @module-tag premerge

import { expect, it, onTestFinished, vi } from "vitest";
import { signAsProvince as sign } from "#test/support/a-submission.ts";
import { officeFixture } from "./office-fixture.ts";
import { editPage } from "./papers.ts";

/** Downloads the copy to sign from a release that lays the same text out differently. */
async function downloadBeforeUpgrade() {
  const deps = await officeFixture();
  onTestFinished(() => deps.close());
  const office = await deps.approve();

  const draw = deps.drawDecision;
  vi.spyOn(deps, "drawDecision").mockImplementationOnce(async (content) =>
    editPage(await draw(content), (page) => {
      page.translateContent(0, -10);
    }),
  );
  const signed = await sign(await office.download("12"));

  const fileSigned = async () => {
    await office.send(signed, "12");
    return (await deps.getDecision(office.id)).external?.filing?.checked;
  };
  return { office, fileSigned };
}

it("accepts a copy in an earlier layout without a finding", async () => {
  const { fileSigned } = await downloadBeforeUpgrade();
  expect(await fileSigned()).toEqual({ kind: "digital", findings: [] });
});

it("still does so after the desk has asked for the same copy again", async () => {
  const { office, fileSigned } = await downloadBeforeUpgrade();
  await office.draw("12");
  expect(await fileSigned()).toEqual({ kind: "digital", findings: [] });
});
