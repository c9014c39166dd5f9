import { readSynthesisedResources } from "#infra/aws/deployment/stack-resources.ts";
import type { GatewayRoute } from "#infra/routing/gateway-routes.ts";

/** Reads the routes of a cloud assembly, and follows each through its integration to a function. */
export async function readDeployedRoutes(
  readFile: (name: string) => Promise<string>,
  stackName = "suy-ton",
): Promise<GatewayRoute[]> {
  const resources = await readSynthesisedResources(stackName, readFile);
  return [...resources]
    .filter(([, { Type }]) => Type === "AWS::ApiGatewayV2::Route")
    .map(([id, { Properties }]) => {
      const [stackId = ""] = id.split("/");
      const integration = resources.get(`${stackId}/${referenceIn(Properties["Target"])}`);
      const parameters = resources.get(stackId)?.Properties["Parameters"] as Record<string, unknown>;
      const arn = parameters[referenceIn(integration?.Properties["IntegrationUri"])];
      const [, name = "nothing"] = /"Functions(\w+)Function[0-9A-F]{8}"/u.exec(JSON.stringify(arn)) ?? [];
      return { key: Properties["RouteKey"] as string, name };
    });
}

function referenceIn(value: unknown): string {
  return /"Ref":"(\w+)"/u.exec(JSON.stringify(value))?.[1] ?? "";
}

/**
 * The functions that API Gateway may choose, by "Routing API requests" in its developer guide: a
 * full match, else a greedy match, else `$default`. Among full matches of one method, the guide's
 * example prefers a literal to a parameter. Every other tie is left open.
 */
export function findPossibleTargets(
  gatewayRoutes: readonly GatewayRoute[],
  method: string,
  path: string,
): readonly string[] {
  const matching = gatewayRoutes.flatMap(({ key, name }) => {
    const [routeMethod = "", pattern = ""] = key.split(" ");
    const source = pattern.replace(/\{\w+\+\}/u, ".+").replaceAll(/\{\w+\}/gu, "[^/]+");
    const regex = new RegExp(`^${source}$`, "u");
    const matches = [method, "ANY"].includes(routeMethod) && regex.test(path);
    return matches ? [{ name, routeMethod, pattern, regex }] : [];
  });
  const full = matching.filter(({ pattern }) => !pattern.endsWith("+}"));
  const bestMatches = full.filter(
    (wide) =>
      !full.some(
        (narrow) =>
          narrow !== wide &&
          narrow.routeMethod === method &&
          wide.routeMethod === method &&
          wide.regex.test(narrow.pattern),
      ),
  );
  const fallback = gatewayRoutes.filter(({ key }) => key === "$default");
  const chosen = [bestMatches, matching, fallback].find((routes) => routes.length > 0) ?? [];
  return [...new Set(chosen.map(({ name }) => name))];
}
