import type { ProvinceSubmission } from "../submissions/province-submission.ts";
import { routes } from "./routes.ts";

/** The address of the form that corrects one line of a recorded paper. */
export const correctionPath = ({ id, entries }: Pick<ProvinceSubmission, "entries" | "id">, line: number): string =>
  `${routes.unitEarlierAwards(entries[line]?.nominee?.organisationId ?? "")}?submission=${id}&line=${line}`;
