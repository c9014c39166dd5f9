import type { LinkPurpose } from "../auth/link.ts";
import { routes } from "./routes.ts";

/** The page that an emailed link of each purpose opens. */
export const linkRoutes: Readonly<Record<LinkPurpose, (token: string) => string>> = {
  review: routes.reviewList,
  ballot: routes.ballot,
  chair: routes.chairLink,
  sign: routes.signLink,
  seat: routes.seatLink,
  unit: routes.unitLink,
  facts: routes.factsLink,
  pledge: routes.pledgeLink,
  scores: routes.scoresLink,
  report: routes.reportLink,
  question: routes.questionLink,
  office: routes.officeLink,
};
