import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aProvincialSeason } from "./a-provincial-season.ts";
import { aSignedInRequest } from "./a-request.ts";
import { sampleRegistry, signedInAs } from "./sample-registry.ts";

export const konTumAlliance = { name: "Liên minh HTX tỉnh Kon Tum", province: "Kon Tum" };

type Visit = {
  readonly params?: Readonly<Record<string, string>>;
  readonly query?: string;
  /** Makes it a POST. */
  readonly form?: Readonly<Record<string, string>> | [string, string][] | undefined;
};

/** Builds a request to the national system. */
export const visitNational = (who: string | Viewer, { params = {}, query, form }: Visit = {}) =>
  aSignedInRequest(typeof who === "string" ? signedInAs(who) : who, {
    method: form ? "POST" : "GET",
    params,
    query: new URLSearchParams(query),
    form: new URLSearchParams(form),
  });

/** Builds a request to a system that serves Kon Tum alone. */
export function visitProvince(...visit: Parameters<typeof visitNational>) {
  const request = visitNational(...visit);
  return { ...request, pageContext: { ...request.pageContext, ownAlliance: konTumAlliance } };
}

/** Kon Tum's own season, with the national awards on paper. A registry file cannot hold it. */
export const paperSeason = aProvincialSeason({
  awards: [...aProvincialSeason().awards, "FLAG_VCA_PAPER", "MERIT_BCH_PAPER", "MERIT_CHAIR_PAPER", "MEDAL_COOP_PAPER"],
});

/** A colleague of Lan. */
export const secondReviewer = {
  person: { id: "mai", name: "Y Mai", email: "mai@kontum.example" },
  seats: [{ role: "reviewer", organisationId: "lm-kon-tum", personId: "mai", from: "2020-01-01" }],
} as const satisfies Viewer;

export const secondReviewerFile = RegistryFile.parse({ people: [secondReviewer.person], roles: secondReviewer.seats });

export const registryWithoutClusters = RegistryFile.parse({ ...sampleRegistry, clusters: [] });
