import type { ProvinceSubmission } from "../submissions/province-submission.ts";
import { routes } from "./routes.ts";

/** The address of the form that corrects one line of a recorded paper. */
export const correctionPath = ({ id, entries }: Pick<ProvinceSubmission, "entries" | "id">, line: number): string =>
  `${routes.unitEarlierAwards(entries[line]?.nominee?.organisationId ?? "")}?submission=${id}&line=${line}`;

/** The same form, opened to correct a decision's number or date, which any of its lines can do. */
export const numberCorrectionPath = (submission: Pick<ProvinceSubmission, "entries" | "id">, line: number): string =>
  `${correctionPath(submission, line)}&renumber`;
