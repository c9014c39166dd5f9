// @module-tag premerge

import { beforeAll, describe, expect, it } from "vitest";
import { drawMinutes } from "#functions/adapters/pdf/draw-minutes.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import { clusterMinutes, councilMinutes, tiedMinutes } from "#test/support/sample-minutes.ts";
import { renderPages, wholePage, type RenderedPage } from "./render-pages.ts";

const renderMinutes = async (minutes: MinutesDocument) => renderPages(await drawMinutes(minutes), 60);

/** Returns all text without whitespace and page numbers, because cells and lines can wrap anywhere. */
const compactText = (pages: readonly RenderedPage[]) =>
  pages
    .map(({ letters }) => letters.map(({ text, top }) => (top < 15 ? "" : text)).join(""))
    .join("")
    .replace(/\s/gu, "");

const stripWhitespace = (text: string) => text.replace(/\s/gu, "");

const expectWithinMargins = (page: RenderedPage) => {
  const ink = page.bounds({ ...wholePage, top: 19, bottom: 282 });
  expect(ink?.left).toBeGreaterThan(29.5);
  expect(ink?.right).toBeLessThan(195);
  expect(ink?.bottom).toBeLessThan(278);
};

describe("printed minutes", () => {
  const minutes = councilMinutes(30, 60);
  let pages: RenderedPage[];
  beforeAll(async () => {
    pages = await renderMinutes(minutes);
  });

  it("show every member, count and conclusion for sixty nominees and thirty members", () => {
    pages.forEach(expectWithinMargins);
    const text = compactText(pages);
    const members = minutes.members.flatMap(({ name, role, unit, deputy = "" }) => [
      name,
      `${role}, ${unit ?? ""}`,
      deputy,
    ]);
    const nominees = minutes.rounds.flatMap(({ lists }) => lists.flatMap((list) => list.nominees));
    expect(nominees).toHaveLength(60);
    const expectedTexts = [...members, ...nominees.map(({ name }) => name), ...minutes.result];
    for (const entry of expectedTexts) expect(text).toContain(stripWhitespace(entry).replace(/[.;]$/u, ""));
    for (const { needed, basis } of nominees) expect(text).toContain(`${needed}/${basis}`);
    expect(text).toMatch(/kýxácnhận\.\/\./u);
  });

  it("repeat the table header on every page and never leave a single row on a page", () => {
    const rowsOf = ({ lines }: RenderedPage) =>
      lines.filter(({ text, left }) => left < 36 && /^\d\d$/u.test(text.trim()));
    const tables = pages.filter((page) => rowsOf(page).length > 0);
    expect(tables.length).toBeGreaterThan(4);
    for (const page of tables) {
      const heads = page.lines.filter(({ text }) => text.trim() === "TT");
      expect(heads[0]!.top).toBeLessThan(rowsOf(page)[0]!.top);
      expect(rowsOf(page).length).toBeGreaterThan(1);
    }
  });

  it("end with the signatures of the secretary, the chair and, for a cluster, all other participants", async () => {
    const text = compactText(await renderMinutes(tiedMinutes()));
    const signatures = text.slice(text.lastIndexOf("THƯKÝ"));
    for (const name of ["Trần Minh Dũng", "Lê Thị Thúy Lượng"]) {
      expect(signatures).toContain(stripWhitespace(name));
    }
    expect(signatures).toContain("CÁCTHÀNHVIÊN");
    expect(signatures).toContain("Lưu:VT,hồsơCụmthiđua.");
    const council = compactText(await renderMinutes(councilMinutes(9, 2)));
    expect(council).not.toContain("CÁCTHÀNHVIÊN");
  });

  it("keep names and reasons of any length inside their cells", async () => {
    const long = "Hợp tác xã nông nghiệp công nghệ cao và dịch vụ tổng hợp ".repeat(5).slice(0, 190);
    const cluster = clusterMinutes();
    const full = await renderMinutes({
      ...cluster,
      members: cluster.members.map((entry) => ({
        ...entry,
        deputy: `${long}, ${"Ẫ".repeat(180)}`,
      })),
      returned: [{ name: long, reasons: [long.repeat(3), "Ẫ".repeat(400)] }],
      coSigners: cluster.coSigners?.map((entry) => ({ ...entry, unit: long })),
    });
    full.forEach(expectWithinMargins);
    expect(compactText(full).split(stripWhitespace(long)).length).toBeGreaterThan(10);
  });
});
