import * as z from "zod";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { ClaimedDocumentReader, DecisionDataReader } from "#functions/ports/decisions.ts";
import type { DrawnContent, DrawnContentReader } from "#functions/ports/documents.ts";
import { IssuedDocument } from "#schemas/decision.ts";
import { describeDocumentData } from "#schemas/rules/decisions/produced-document.rules.ts";
import { createInspectionBudget, defaultInspectionLimits } from "../inspection/inspection-budget.ts";
import { findPdfObjects } from "../inspection/pdf/pdf-objects.ts";
import { hasDictName } from "../inspection/pdf/pdf-reader.ts";
import { decompressStream } from "../inspection/pdf/pdf-streams.ts";

/**
 * Extracts the JSON data embedded in a decision PDF. Returns undefined unless there is exactly one valid attachment.
 */
export const readDecisionData: DecisionDataReader = (pdf) => IssuedDocument.safeParse(readEmbeddedJson(pdf)).data;

/** Describes any PDF of this system from its embedded data. */
export const readClaimedDocument: ClaimedDocumentReader = (pdf) => describeDocumentData(readEmbeddedJson(pdf));

/** The schemas of these documents limit lengths that drawing does not, so they would refuse some stored papers. */
export const readDrawnContent: DrawnContentReader = (pdf) =>
  z.custom<DrawnContent>((data) => typeof data === "object").safeParse(readEmbeddedJson(pdf)).data;

function readEmbeddedJson(pdf: Uint8Array): unknown {
  try {
    const budget = createInspectionBudget(defaultInspectionLimits);
    const { streams } = findPdfObjects(Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length), budget);
    const attached = streams.filter(({ dictionary }) => hasDictName(dictionary, "Type", "EmbeddedFile"));
    const [data, ...others] = attached;
    if (!data || others.length > 0) return undefined;
    return JSON.parse(decompressStream(data, budget).toString("utf8"));
  } catch (error) {
    reportHandledError(error, "Read decision data from PDF");
    return undefined;
  }
}
