import { inject } from "../../platform/inject.ts";
import { page } from "../../platform/page.ts";
import { reviewDossier, reviewProviders } from "./serve-review.ts";

export const handler = page({
  name: "review-dossier",
  for: "link",
  run: inject(reviewProviders, reviewDossier),
});
