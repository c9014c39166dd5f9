// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { mailbox, mailboxFormDriver, successorName } from "./mailbox-forms.ts";

let deps: StoredFixture;
let forms: ReturnType<typeof mailboxFormDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  forms = mailboxFormDriver(deps);
});
afterEach(() => deps.close());

async function readRefusal(...request: Parameters<typeof forms.appoint>): Promise<string> {
  return parsePage(await withoutWrites(deps, () => forms.appoint(...request))).text;
}

describe("an appointment at the address of somebody who still holds her role", () => {
  it.each(["lan", "desk"])("tells %s, who cannot hand over, to end the role first, and that works", async (by) => {
    const text = await readRefusal(by);
    expect(text).toMatch(/thôi giữ vai trò.*rồi ghi thêm người kế nhiệm/u);
    expect(text).not.toMatch(/bàn giao/iu);

    await forms.end(by, "hoa", "10/10/2022");
    await forms.appoint(by);
    expect(await forms.listHolders()).toContain(`${successorName}, ${mailbox}`);
  });

  it("tells an administrator to hand over", async () => {
    expect(await readRefusal("admin")).toContain("rồi bàn giao");
  });

  it("tells the chairman, who can end no role, to enter another address for an administrator", async () => {
    const { email } = signedInAs("admin").person;
    const seat = { role: "administrator", organisationId: nationalAllianceId } as const;
    expect(await readRefusal("chu-tich", { email }, seat)).toContain("ghi một địa chỉ khác");
  });
});

it.each([
  ["lan", false],
  ["admin", true],
])("the forms that end a role and correct a record speak to %s of a hand-over: %s", async (by, canHandOver) => {
  const viewer = await forms.viewer(by);
  const pages = [
    await endRole(deps, aSignedInRequest(viewer, { params: { role: "officer", organisation: "htx-po-ko" } })),
    await correctPerson(deps, aSignedInRequest(viewer, { params: { person: "hoa" } })),
  ];
  expect(pages.map((page) => /bàn giao/iu.test(parsePage(page).text))).toEqual([canHandOver, canHandOver]);
});
