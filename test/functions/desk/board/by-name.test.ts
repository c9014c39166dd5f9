import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { keys } from "../../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { showDesk } from "../../../../functions/desk/board/show-desk.ts";
import { withRequestCache } from "../../../../functions/platform/request-cache.ts";
import { localConfig } from "../../../../infra/local/host/local-config.ts";
import { RegistryFile } from "../../../../schemas/registry/registry-file.ts";
import { aSignedInRequest } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskFixture } from "../../../support/desk-fixture.ts";
import { cloneRecords } from "../../../support/many-records.ts";
import { signedInAs } from "../../../support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
const bulkCount = 600;
const withNominee = (name: string) => ({
  nominee: { kind: "collective" as const, name, organisationId: "htx-po-ko" },
});

beforeAll(async () => {
  deps = await deskFixture();
  await deps.nominate(1, withNominee("HTX Nông nghiệp Măng Đen"));
  cloneRecords(deps.databaseFile, bulkCount);
  // The newest nomination is due last.
  deps.setNow("2022-10-20T03:00:00.000Z");
  await deps.nominate(2, withNominee("Hợp tác xã Nông nghiệp Nam Yang"));
});
afterAll(() => deps.close());

/** Returns the nominees on one page of the desk's board, and the query of the next page. */
const searchBoard = async (query: string) => {
  const request = aSignedInRequest(signedInAs("desk"), {
    path: "/desk",
    query: new URLSearchParams(query),
  });
  const page = parse(String((await withRequestCache(() => showDesk(deps, request))).body));
  const links = page.querySelectorAll(".stalls a[href^=/nominations/], tbody th a");
  const next = page.querySelectorAll("main a").find((link) => link.textContent === "Xem tiếp");
  return {
    names: links.map(({ textContent }) => textContent),
    addresses: links.map((link) => link.getAttribute("href")),
    next: next?.getAttribute("href")?.split("?")[1]?.replaceAll("&amp;", "&"),
  };
};

it("finds a nominee by the end of its name on the first page, although hundreds are due earlier", async () => {
  for (const name of ["nam yang", "HTX Nông nghiệp Nam Yang"])
    expect((await searchBoard(`name=${encodeURIComponent(name)}`)).names).toEqual(["Hợp tác xã Nông nghiệp Nam Yang"]);
});

it("lists every match of a common name exactly once across pages", async () => {
  const seen: (string | undefined)[] = [];
  for (let query: string | undefined = "name=mang+den"; query !== undefined;) {
    const { addresses, next } = await searchBoard(query);
    seen.push(...addresses);
    query = next;
  }
  expect([seen.length, new Set(seen).size]).toEqual([bulkCount + 1, bulkCount + 1]);
});

it("finds a nomination that predates the name index after the next registry load, but not a closed one", async () => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const row = keys.nominated((await deps.nomination(2)).seasonId, anId("n", 2));
  await table.write([{ remove: keys.registryLayout() }, { at: row, set: { queuePK: "BEFORE", queueSK: "BEFORE" } }]);
  expect((await searchBoard("name=nam+yang")).names).toEqual([]);
  await deps.importRegistryFile(RegistryFile.parse({}));
  expect((await searchBoard("name=nam+yang")).names).toHaveLength(1);
  const before = await deps.nomination(2);
  const { holder: _nobody, ...open } = before;
  const after = { ...open, state: "closed", ending: "withdrawn" } as const;
  await deps.nominations.save({ before, after, events: [] });
  expect((await searchBoard("name=nam+yang")).names).toEqual([]);
});
