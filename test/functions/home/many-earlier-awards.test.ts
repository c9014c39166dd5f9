import { afterAll, beforeAll, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { maxRows } from "#functions/work/records/query-lists.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { homeFixture } from "./home-fixture.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;

/** Lâm Đồng's entries fill what a home page reads, and Kon Tum's comes after them. */
beforeAll(async () => {
  deps = await homeFixture();
  for (let number = 1; number <= maxRows.earlierAwards; number += 1)
    await deps.enterEarlierAward(number, { organisationId: "htx-quy-anh" });
  await deps.enterEarlierAward(maxRows.earlierAwards + 1);
});
afterAll(() => deps.close());

const openHome = async (personId: string) =>
  parsePage(await showHome(deps, aPageRequest({ path: "/" }, signedInAs(personId))));

it.each(["lan", "desk"])("leads %s to the earlier awards that her home page has not read", async (personId) => {
  const { text, links } = await openHome(personId);
  expect(text).toContain("Có thể có việc chờ ông/bà");
  expect(links.map(({ href }) => href)).toContain("/earlier-awards");
});

it("says nothing of them to somebody who confirms none", async () => {
  expect((await openHome("hoa")).text).not.toContain("chờ xác nhận");
});
