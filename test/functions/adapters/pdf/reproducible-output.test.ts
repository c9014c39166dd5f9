// @module-tag premerge

import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import * as mupdf from "mupdf";
import { describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { drawMinutes } from "#functions/adapters/pdf/draw-minutes.ts";
import { bundleForLambda } from "#infra/aws/lambda-bundles.ts";
import { fontsFolder } from "#infra/installation.ts";
import { councilMinutes } from "#test/support/sample-minutes.ts";
import { flagDecision, medalDecision, vietnameseLetters } from "./sample-decisions.ts";
import { templates } from "./templates.ts";

const run = promisify(execFile);
const sha256 = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");

const bytesEqual = (a: Uint8Array, b: Uint8Array) => Buffer.compare(a, b) === 0;

describe("rendering a document again", () => {
  it("gives identical bytes regardless of what was rendered in between", async () => {
    const first = await drawDecision(flagDecision());
    const minutes = await drawMinutes(councilMinutes(15, 10));
    await drawDecision(medalDecision(40));
    await drawDecision(flagDecision({ subject: vietnameseLetters.join(" ") }));
    expect(bytesEqual(await drawDecision(flagDecision()), first)).toBe(true);
    expect(bytesEqual(await drawMinutes(councilMinutes(15, 10)), minutes)).toBe(true);
  });

  it("gives different bytes when one letter differs", async () => {
    const first = await drawDecision(flagDecision());
    const other = await drawDecision(flagDecision({ place: "Hà Nộị" }));
    expect(bytesEqual(first, other)).toBe(false);
  });

  it("gives identical bytes from a Lambda bundle in other processes and time zones", async () => {
    const folder = await mkdtemp(join(tmpdir(), "paper-"));
    try {
      await bundleForLambda(join(import.meta.dirname, "print-digests.ts"), folder);
      const expectedLines = await Promise.all(
        Object.entries(templates).map(async ([name, draw]) => `${name} ${sha256(await draw())}\n`),
      );
      for (const TZ of ["America/Los_Angeles", "Pacific/Kiritimati"]) {
        const env = {
          PATH: process.env["PATH"],
          TZ,
          FONTS_FOLDER: fontsFolder,
          LANG: "tr_TR.UTF-8",
        };
        const { stdout } = await run(process.execPath, [join(folder, "index.js")], { env });
        expect(stdout).toBe(expectedLines.join(""));
      }
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  it("stays under 40 KB for one page and 115 KB for 419 awardees, including tags and data", async () => {
    expect((await drawDecision(flagDecision())).length).toBeLessThan(40_000);
    expect((await drawDecision(medalDecision(419))).length).toBeLessThan(115_000);
  });
});

describe("the PDF metadata of a decision", () => {
  it("has title, subject, author and date in the Info dictionary and XMP", async () => {
    const pdf = await drawDecision(flagDecision());
    const document = mupdf.Document.openDocument(pdf, "application/pdf");
    expect(document.getMetaData("info:Title")).toBe("Quyết định số 05/QĐ-LMHTXVN");
    expect(document.getMetaData("info:Subject")).toBe(flagDecision().subject);
    expect(document.getMetaData("info:Author")).toBe("LIÊN MINH HỢP TÁC XÃ VIỆT NAM");
    expect(document.getMetaData("info:CreationDate")).toBe("D:20230108000000+07'00'");

    const file = Buffer.from(pdf);
    const packet = file.subarray(file.indexOf("<?xpacket begin"), file.indexOf("<?xpacket end"));
    expect(packet.toString("utf8")).toContain("Quyết định số 05/QĐ-LMHTXVN");
    expect(packet.toString("utf8")).toContain("<xmp:CreateDate>2023-01-08T00:00:00+07:00<");
  });

  it("has no date and no signature field in a draft", async () => {
    const draft = flagDecision({ mode: "draft", number: null, date: null });
    const pdf = mupdf.PDFDocument.openDocument(await drawDecision(draft), "application/pdf");
    expect(pdf.getMetaData("info:CreationDate")).toBeFalsy();
    const page = pdf.loadPage(0);
    expect(page instanceof mupdf.PDFPage && page.getWidgets()).toEqual([]);
  });
});
