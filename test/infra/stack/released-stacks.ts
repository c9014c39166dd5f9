import { readFileSync } from "node:fs";

type Release = {
  readonly resources: Readonly<Record<string, unknown>>;
  /** Route keys by logical id, in the product stack and in its nested stack. */
  readonly routes: Readonly<Record<string, string>>;
  readonly nestedRoutes: Readonly<Record<string, string>>;
};

/**
 * From each release's synthesised template: the routes, the deployment steps, and the stateful
 * resources with their indexes and the properties that cannot change in place. Add each new release.
 */
const releases = JSON.parse(readFileSync(new URL("released-stacks.json", import.meta.url), "utf8")) as Readonly<
  Record<string, Release>
>;

export const releaseNames = Object.keys(releases);

/** The templates of a release, reduced to what decides an upgrade. */
export function releasedTemplates(name: string): { main: string; nested: string } {
  const { resources, routes, nestedRoutes } = releases[name]!;
  return {
    main: JSON.stringify({ Resources: { ...resources, ...toResources(routes) } }),
    nested: JSON.stringify({ Resources: toResources(nestedRoutes) }),
  };
}

function toResources(routes: Release["routes"]) {
  return Object.fromEntries(
    Object.entries(routes).map(([id, RouteKey]) => [
      id,
      { Type: "AWS::ApiGatewayV2::Route", Properties: { RouteKey } },
    ]),
  );
}
