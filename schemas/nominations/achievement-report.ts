import * as z from "zod";

/**
 * A report figure as entered, for the award year and the year before. Input that is not a valid number is stored too.
 */
export const ReportFigureInput = z.object({ now: z.string().max(60), before: z.string().max(60) });
export type ReportFigureInput = z.infer<typeof ReportFigureInput>;

/** The form input of an achievement report, by the keys of its outline's questions and figures. */
export const AchievementReportInput = z.object({
  /** The year that the figures cover. */
  year: z.int(),
  texts: z.record(z.string(), z.string()),
  figures: z.record(z.string(), ReportFigureInput),
});
export type AchievementReportInput = z.infer<typeof AchievementReportInput>;
