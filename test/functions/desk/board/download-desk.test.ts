import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { downloadDesk } from "#functions/desk/board/download-desk.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aViewer, aSignedInRequest } from "#test/support/a-request.ts";

describe("the desk’s list as a spreadsheet", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeEach(async () => {
    deps = await decisionFixture();
    for (const name of ["HTX Đăk La", "HTX Quý Anh", "HTX Diên Hồng"]) {
      await deps.nominate({
        nominee: { kind: "collective", name, organisationId: "htx-quy-anh" },
      });
    }
  });
  afterEach(() => deps.close());

  const viewer = async () => ({
    ...aViewer(),
    seats: await deps.registry.listSeatsByPerson("desk", "2022-11-10"),
  });
  const downloadRows = async (query: string, maxRows?: number) => {
    const request = aSignedInRequest(await viewer(), { query: new URLSearchParams(query) });
    const reply = await downloadDesk({ ...deps, makeWorkbook: writeWorkbook }, request, maxRows);
    const read = await readSpreadsheet(reply.body as Uint8Array);
    return read.outcome === "read" ? read.rows.map(({ cells }) => cells) : [];
  };

  it("has a row for each nomination, in the order of their holder's list", async () => {
    const names = (await downloadRows("")).map(([name]) => name);
    const page = String((await showDesk(deps, aSignedInRequest(await viewer(), { path: "/desk" }))).body);
    const query = new URLSearchParams("holder=reviewer@lm-kon-tum");
    const list = String((await showDesk(deps, aSignedInRequest(await viewer(), { query }))).body);
    const shown = ["HTX Đăk La", "HTX Quý Anh", "HTX Diên Hồng"].toSorted(
      (one, other) => list.indexOf(`>${one}<`) - list.indexOf(`>${other}<`),
    );
    expect(names.filter((name) => typeof name === "string" && name.startsWith("HTX"))).toEqual(shown);
    expect(page).toContain('href="/desk/sheet.xlsx"');
  });

  it("applies the board's filters, including a name without diacritics", async () => {
    const found = await downloadRows("name=dak la");
    expect(found.at(-1)?.[0]).toBe("HTX Đăk La");
    expect(JSON.stringify(found)).not.toContain("Quý Anh");
  });

  it("says when it was truncated", async () => {
    expect(JSON.stringify(await downloadRows("", 2))).toContain("Bảng chỉ có 2 hồ sơ đầu tiên");
    expect(JSON.stringify(await downloadRows("", 3))).not.toContain("Bảng chỉ có");
  });

  it("has the same rows as CSV, with special characters escaped", async () => {
    await deps.nominate({
      nominee: { kind: "collective", name: '=1+1, "Măng", HTX', organisationId: "htx-quy-anh" },
    });
    const query = new URLSearchParams("as=csv");
    const request = aSignedInRequest(await viewer(), { query });
    const reply = await downloadDesk({ ...deps, makeWorkbook: writeWorkbook }, request);
    expect(reply.headers).toMatchObject({ "content-type": "text/csv; charset=utf-8" });
    const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(reply.body as Uint8Array);
    expect(text.startsWith("\uFEFF")).toBe(true);
    expect(text).toContain(`\r\n"'=1+1, ""Măng"", HTX",`);
    const read = await readSpreadsheet(reply.body as Uint8Array);
    const rows = read.outcome === "read" ? read.rows.map(({ cells }) => cells) : [];
    const sheet = await downloadRows("");
    expect(rows.map(([name]) => name)).toEqual(sheet.slice(-rows.length).map(([name]) => name));
  });
});
