// @module-tag premerge

import { it, onTestFinished } from "vitest";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { checkEditedSeason } from "./check-edited-season.ts";

it("keeps issued documents, separate records and doable tasks through each kind of edit to the registry", async () => {
  const deps = await voteFixture();
  onTestFinished(deps.close);

  await checkEditedSeason(deps, [
    [
      { kind: "add", name: "HTX Đông Phú", place: "xã Đắk Hà", registrationNumber: "6100 001" },
      { kind: "add", name: "HTX Đồng Phú", place: "xã Đắk Hà", registrationNumber: "" },
      { kind: "add", name: "Hợp tác xã Dong Phu", place: "xã Ia Chim", registrationNumber: "6100 002" },
    ],
    [{ kind: "end role", seat: { role: "council-member", organisation: nationalAllianceId, from: "council-5" } }],
    [{ kind: "rename", name: "HTX Đông Phú" }],
    [{ kind: "rename alliance", name: "Liên minh A" }],
    [{ kind: "end role", seat: { role: "reviewer", organisation: "lm-kon-tum", from: "lan" } }],
    [{ kind: "merge units" }, { kind: "move", place: "xã Ia Chim" }],
    [
      { kind: "rename", name: "Hợp tác xã Dong Phu" },
      { kind: "rename alliance", name: "Liên minh B" },
      { kind: "merge alliances" },
      { kind: "end role", seat: { role: "officer", organisation: "htx-po-ko", from: "hoa" } },
    ],
  ]);
});
