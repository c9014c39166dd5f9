// @module-tag premerge

import { expect, it } from "vitest";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { programFixture } from "./program-fixture.ts";

it("reads a draft with a key within a page's limits", async () => {
  const meter = inProcessReadMeter();
  const deps = await programFixture(meter.through);
  const key = await deps.makeKey("hoa");
  const create = async (fields: object) => {
    const { status, json } = await deps.call(key, "/drafts", { season: "dot-xuat", ...fields });
    expect(status).toBe(200);
    return `/drafts/${String(json["id"])}`;
  };
  const flag = await create({ externalId: "1", award: "FLAG_VCA", who: "unit" });
  const person = { who: "person", personName: "A Blong", position: "Thủ kho" };
  const certificate = await create({ externalId: "2", award: "MERIT_CHAIR", ...person });

  await expectFewReads(deps, meter, {
    flag: () => deps.call(key, flag),
    certificate: () => deps.call(key, certificate),
    keys: () => deps.askKeys("hoa"),
  });
});
