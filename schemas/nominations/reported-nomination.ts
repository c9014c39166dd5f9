import type * as z from "zod";
import { Nomination } from "./nomination.ts";

/** The fields of a submitted nomination that reports count. Without `ending` it is still in progress. */
export const ReportedNomination = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  nominee: true,
  allianceId: true,
  province: true,
  standing: true,
  ending: true,
  amended: true,
  blocResult: true,
  ownScore: true,
  appraisedScore: true,
});
export type ReportedNomination = z.infer<typeof ReportedNomination>;
