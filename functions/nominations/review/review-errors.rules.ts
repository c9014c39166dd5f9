import type { Language } from "../../../schemas/primitives.ts";
import { returnPartTitle, type ReviewError } from "./review.rules.ts";
import { formatScoreError } from "../scores/scores.messages.ts";
import { reviewMessages } from "./review.messages.ts";

/** Formats a validation error of the review form. */
export const formatReviewError = (error: ReviewError, language: Language): string => {
  const { problem, part, points } = error;
  const { errors, reject } = reviewMessages[language];
  const title = part === undefined ? reject.reason : returnPartTitle(part, language);
  switch (problem) {
    case "points":
      return points ? formatScoreError(points, language) : "";
    case "reason-missing":
    case "reason-long":
      return errors[problem](title);
    case "choose":
    case "score":
    case "nothing-to-mend":
    case "reject-reason":
      return errors[problem];
  }
};
