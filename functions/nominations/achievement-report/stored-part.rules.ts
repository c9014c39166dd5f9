import type { Nomination } from "#schemas/nominations/nomination.ts";
import { getNominationDetails } from "../dossier/editing.rules.ts";
import { type ReportPart, serializeReportPart } from "./parts.rules.ts";
import { getReportAnswers } from "./report.rules.ts";

export const serializeStoredPart = (part: ReportPart, nomination: Nomination, year: number): string =>
  serializeReportPart(
    part,
    getReportAnswers(nomination, year),
    getNominationDetails(nomination),
    nomination.merit ?? "",
    nomination.nominee.salutation,
  );
