import { inject } from "#functions/platform/inject.ts";
import { page } from "#functions/serving/page.ts";
import { reviewDossier, reviewProviders } from "./serve-review.ts";

export const handler = page({
  name: "review-dossier",
  for: "link",
  run: inject(reviewProviders, reviewDossier),
});
