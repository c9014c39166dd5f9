import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readTable } from "../../../../functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "../../../../functions/adapters/spreadsheets/write-workbook.ts";
import { downloadDesk } from "../../../../functions/desk/board/download-desk.ts";
import { showDesk } from "../../../../functions/desk/board/show-desk.ts";
import { aViewer, visitBy } from "../../../support/a-request.ts";
import { decisionWorld } from "../../decisions/decision-fixture.ts";

describe("the desk’s list as a spreadsheet", () => {
  let world: Awaited<ReturnType<typeof decisionWorld>>;
  beforeAll(async () => {
    world = await decisionWorld();
    for (const name of ["HTX Đăk La", "HTX Quý Anh", "HTX Diên Hồng"]) {
      await world.nominate({
        nominee: { kind: "collective", name, organisationId: "htx-quy-anh" },
      });
    }
  });
  afterAll(() => world.close());

  const viewer = async () => ({
    ...aViewer(),
    seats: await world.registry.seatsOf("desk", "2022-11-10"),
  });
  const rowsOf = async (query: string, most?: number) => {
    const asked = visitBy(await viewer(), { query: new URLSearchParams(query) });
    const reply = await downloadDesk({ ...world, makeWorkbook: writeWorkbook }, most)(asked);
    const read = await readTable(reply.body as Uint8Array);
    return read.outcome === "read" ? read.rows.map(({ cells }) => cells) : [];
  };

  it("has a row for each nomination, in the order of the board", async () => {
    const names = (await rowsOf("")).map(([name]) => name);
    const page = String((await showDesk(world)(visitBy(await viewer(), { path: "/desk" }))).body);
    const shown = ["HTX Đăk La", "HTX Quý Anh", "HTX Diên Hồng"].toSorted(
      (one, other) => page.indexOf(`>${one}<`) - page.indexOf(`>${other}<`),
    );
    expect(names.filter((name) => String(name).startsWith("HTX"))).toEqual(shown);
    expect(page).toContain('href="/desk/sheet.xlsx"');
  });

  it("is narrowed as the board is, by a name without its marks too", async () => {
    const found = await rowsOf("name=dak la");
    expect(found.at(-1)?.[0]).toBe("HTX Đăk La");
    expect(JSON.stringify(found)).not.toContain("Quý Anh");
  });

  it("says where it was cut", async () => {
    expect(JSON.stringify(await rowsOf("", 2))).toContain("Bảng chỉ có 2 hồ sơ đầu tiên");
    expect(JSON.stringify(await rowsOf("", 3))).not.toContain("Bảng chỉ có");
  });

  it("is the same as CSV, whatever a name holds", async () => {
    await world.nominate({
      nominee: { kind: "collective", name: '=1+1, "Măng", HTX', organisationId: "htx-quy-anh" },
    });
    const query = new URLSearchParams("as=csv");
    const asked = visitBy(await viewer(), { query });
    const reply = await downloadDesk({ ...world, makeWorkbook: writeWorkbook })(asked);
    expect(reply.headers).toMatchObject({ "content-type": "text/csv; charset=utf-8" });
    const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(reply.body as Uint8Array);
    expect(text.startsWith("\uFEFF")).toBe(true);
    expect(text).toContain(`\r\n"'=1+1, ""Măng"", HTX",`);
    const read = await readTable(reply.body as Uint8Array);
    const rows = read.outcome === "read" ? read.rows.map(({ cells }) => cells) : [];
    const sheet = await rowsOf("");
    expect(rows.map(([name]) => name)).toEqual(sheet.slice(-rows.length).map(([name]) => name));
  });

  it("is for the desk alone", async () => {
    await expect(
      downloadDesk({ ...world, makeWorkbook: writeWorkbook })(visitBy(aViewer("officer"))),
    ).rejects.toMatchObject({ name: "Forbidden" });
  });
});
