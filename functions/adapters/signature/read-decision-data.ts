import { isDeepStrictEqual } from "node:util";
import * as z from "zod";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { ClaimedDocumentReader, DecisionDataReader } from "#functions/ports/decisions.ts";
import type { DrawnContent, DrawnContentReader } from "#functions/ports/documents.ts";
import { IssuedDocument } from "#schemas/decision.ts";
import { describeDocumentData } from "#schemas/rules/decisions/produced-document.rules.ts";
import {
  createInspectionBudget,
  defaultInspectionLimits,
  type InspectionBudget,
} from "../inspection/inspection-budget.ts";
import { findPdfObjects, type PdfObjects } from "../inspection/pdf/pdf-objects.ts";
import { hasDictName } from "../inspection/pdf/pdf-reader.ts";
import { decompressStream, type PdfStream } from "../inspection/pdf/pdf-streams.ts";

/** Extracts the JSON data embedded in a decision PDF. Returns undefined unless it is that of exactly one decision. */
export const readDecisionData: DecisionDataReader = (pdf) => {
  const [decision, ...others] = readAttachedJson(pdf).flatMap((data) => IssuedDocument.safeParse(data).data ?? []);
  return others.every((other) => isDeepStrictEqual(other, decision)) ? decision : undefined;
};

/** Describes any PDF of this system from its embedded data. Data that another program has attached is skipped. */
export const readClaimedDocument: ClaimedDocumentReader = (pdf) =>
  readAttachedJson(pdf)
    .map(describeDocumentData)
    .find((claim) => claim !== undefined);

/** The schemas of these documents limit lengths that drawing does not, so they would refuse some stored papers. */
export const readDrawnContent: DrawnContentReader = (pdf) =>
  z.custom<DrawnContent>((data) => typeof data === "object").safeParse(readAttachedJson(pdf).at(0)).data;

/** Anybody may send a file to `/verify`, so all its attachments together may be only as large as one part. */
const limits = { ...defaultInspectionLimits, inflatedBytes: defaultInspectionLimits.bufferedBytes };

function readAttachedJson(pdf: Uint8Array): unknown[] {
  try {
    const budget = createInspectionBudget(limits);
    const objects = findPdfObjects(Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length), budget);
    return listAttachments(objects).map((stream) => parseAttachment(stream, budget));
  } catch (error) {
    reportHandledError(error, "Read decision data from PDF");
    return [];
  }
}

export const listAttachments = ({ streams }: PdfObjects): PdfStream[] =>
  streams.filter(({ dictionary }) => hasDictName(dictionary, "Type", "EmbeddedFile"));

/** Throws unless the attachment is JSON. */
export const parseAttachment = (stream: PdfStream, budget: InspectionBudget): unknown =>
  JSON.parse(new TextDecoder().decode(decompressStream(stream, budget)));
