import { expect, it } from "vitest";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { exemptions } from "./exemptions.ts";
import { pairs } from "./pairs.ts";

const postRoutes = Object.values<FunctionSpec>(manifest)
  .flatMap((spec) => expandRoutes(spec))
  .flatMap(({ method, path }) => (method === "POST" ? path : []));

// A new route needs a row in one of the tables of pairs, or its reason in exemptions.ts.
it("gives every POST route either a contradicting pair or an exemption", () => {
  const paired = new Set(pairs.flatMap(({ routes }) => routes));
  expect([...paired, ...Object.values(exemptions).flat()].toSorted()).toEqual(postRoutes.toSorted());
});
