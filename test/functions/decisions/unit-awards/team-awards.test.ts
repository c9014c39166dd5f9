// @module-tag premerge

import { parse } from "node-html-parser";
import { expect, it, onTestFinished } from "vitest";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { showAwards } from "#functions/decisions/unit-awards/show-awards.handler.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { registryInMemory } from "#test/support/registry-in-memory.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

const unit = { id: "htx-moi", kind: "cooperative", name: "HTX Mới", province: "Kon Tum", from: "2021-01-01" } as const;

it.each([
  ["lists the unit's signed award under another wording", "Hợp tác xã Nông nghiệp Mới", 1],
  ["leaves out a team's, whose name would pass for the unit's former one", "Tổ đóng gói, HTX Mới", 0],
])("a unit's public page %s", async (_what, name, count) => {
  const stored = await decisionFixture();
  onTestFinished(() => stored.close());
  const nominee = { kind: "collective", name, organisationId: unit.id } as const;
  const draft = await stored.draft([await stored.nominate({ nominee })]);
  await stored.decisions.save({ ...draft, state: "approved", approval: anApproval(stored.clock.now()) });
  await issueDecision({ ...stored, mode: "configured" }, { decisionId: draft.id });
  const registry = registryInMemory({ organisations: [{ ...unit, predecessors: [] }] });

  const { body } = await showAwards(
    { ...stored, registry, drawCode: buildQrCode, publicUrl: "https://khen.example" },
    aPageRequest({ path: `/units/${unit.id}/awards`, params: { unit: unit.id } }),
  );

  expect(parse(String(body)).querySelectorAll("tbody a")).toHaveLength(count);
});
