import { routes } from "#schemas/routes/routes.ts";

/**
 * The results of asking for a link. `sentFirst`: only the most urgent items got an email. `queued`: the mail service
 * did not accept the email yet.
 */
export const resendOutcomes = ["sent", "sentFirst", "queued", "gone", "tooOften"] as const;
export type ResendOutcome = (typeof resendOutcomes)[number];

export const homeNoticeUrl = (outcome: ResendOutcome): string => `${routes.home()}?said=${outcome}`;
