// @module-tag premerge

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { decodeSnapshot, largestDifference, renderPageBitmaps } from "./page-images.ts";
import { flagDecision } from "./sample-decisions.ts";
import { templates } from "./templates.ts";

const folder = new URL("pictures/", import.meta.url);
const loadSnapshot = (file: string) => decodeSnapshot(readFileSync(new URL(file, folder)));

/**
 * In fully black pixels per cell. Losing the faintest diacritic causes three times this difference.
 */
const tolerance = 0.1;

describe("visual snapshots of every template", () => {
  it.each(Object.entries(templates))("%s matches its snapshot", async (name, draw) => {
    const pages = renderPageBitmaps(await draw());
    const files = readdirSync(folder).filter((file) => file.replace(/-\d+\.png$/u, "") === name);
    expect(files).toHaveLength(pages.length);
    pages.forEach((page, index) => {
      expect(largestDifference(page, loadSnapshot(`${name}-${index + 1}.png`))).toBeLessThan(tolerance);
    });
  });

  it.each([
    ["Mẫu", "Mâu"],
    ["Nguyễn", "Nguyên"],
    ["Nguyễn", "Nguyển"],
    ["Văn", "Van"],
  ])("detects a wrong diacritic: %s printed as %s", async (right, wrong) => {
    const { signature } = flagDecision();
    const name = signature.name.replace(right, wrong);
    expect(name).not.toBe(signature.name);
    const [page] = renderPageBitmaps(await drawDecision(flagDecision({ signature: { ...signature, name } })));
    expect(largestDifference(page!, loadSnapshot("decision-flag-1.png"))).toBeGreaterThan(3 * tolerance);
  });
});
