import type { APIGatewayProxyEventV2, APIGatewayProxyStructuredResultV2 } from "aws-lambda";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { createRouter, parsePathSegments } from "#infra/local/host/gateway/route-table.ts";
import type { GatewayRoute } from "#infra/routing/gateway-routes.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { findPossibleTargets } from "#test/infra/stack/deployed-routes.ts";
import type { DeployedFunction } from "./assembly.ts";
import type { RuntimeReply } from "./lambda-runtime.ts";

const specs = Object.entries<FunctionSpec>(manifest);
const routes = specs.flatMap(([, spec]) => expandRoutes(spec));
const findRoute = createRouter(manifest);
/** Routes whose whole work is to respond with 404. */
const notFoundRoutes = new Set(["GET /{path+}", "ANY /api/v1"]);

/** Returns the manifest route of a request, with its path parameters. */
export const routeOf = (method: string, path: string) => {
  const match = findRoute(method, parsePathSegments(path) ?? []);
  return match.found === "route" ? match : undefined;
};

type Output = Readonly<Record<string, unknown>>;
const isWaiting = ({ outcome }: Output) => outcome === "waiting";

/** Steps that also succeed when there is nothing to do, and the output that shows real work. */
const showsRealWork: Readonly<Record<string, (output: Output) => boolean>> = {
  EscalateStage: isWaiting,
  EscalateRevision: isWaiting,
  EscalateChair: isWaiting,
  EscalateSignature: isWaiting,
  DraftDecisions: ({ decisionIds }) => Array.isArray(decisionIds) && decisionIds.length > 0,
  IssueDecision: ({ number }) => number !== undefined,
  RecordBounce: ({ noted }) => Number(noted) > 0,
  SweepDeadlines: ({ reminded }) => Number(reminded) > 0,
  CallHooks: ({ taken }) => Number(taken) > 0,
  MigrateData: ({ applied }) => Array.isArray(applied) && applied.length > 0,
  ReviewKeys: ({ acceptedFiles }) => Number(acceptedFiles) > 0,
  VerifyRecord: ({ outcome }) => outcome === "fits",
};

/** A form's own validation answers with these, after every guard and record lookup has passed. */
const formErrorStatuses = new Set([400, 422]);

export type Coverage = ReturnType<typeof createCoverage>;

/**
 * Tracks what the rehearsal has reached. A route is reached when it succeeds, or when it refuses
 * the form's content or the record's state. A function with forms has done real work only once it
 * has accepted one.
 */
export const createCoverage = (
  functions: ReadonlyMap<string, DeployedFunction>,
  deployedRoutes: readonly GatewayRoute[],
) => {
  const faults = new Set<string>();
  const worked = new Set<string>();
  const succeeded = new Set<string>();
  const reached = new Set<string>();
  const peakMb = new Map<string, number>();
  /** The paths that succeeded on the present host. */
  const knownPaths = new Map<string, NonNullable<ReturnType<typeof routeOf>>>();
  let calls = 0;

  const recordRequest = (name: string, event: APIGatewayProxyEventV2, result: unknown) => {
    const { statusCode = 200, headers } = result as APIGatewayProxyStructuredResultV2;
    const { method } = event.requestContext.http;
    const route = routeOf(method, event.rawPath);
    if (!route) return;
    const { routeKey } = route;
    const targets = findPossibleTargets(deployedRoutes, method, event.rawPath).join(" or ");
    if (targets !== name) faults.add(`The template routes ${routeKey} to ${targets}, not ${name}`);
    if (statusCode >= 500) faults.add(`${routeKey} responded with ${statusCode}`);
    const isSentToSignIn = String(headers?.["location"]).startsWith("/sign-in?") && !routeKey.includes("/sign-");
    if (isSentToSignIn) return;
    if (statusCode === 409 || (method === "POST" && formErrorStatuses.has(statusCode))) reached.add(routeKey);
    if (statusCode >= 400 && !(statusCode === 404 && notFoundRoutes.has(routeKey))) return;
    reached.add(routeKey);
    succeeded.add(routeKey);
    knownPaths.set(event.rawPath, route);
    const hasForms = Object.keys(specs.find(([id]) => id === name)?.[1].routes ?? {}).some((key) =>
      key.includes("POST"),
    );
    if (statusCode < 400 && (method === "POST" || !hasForms)) worked.add(name);
  };

  return {
    knownPaths,
    recordCall: (name: string, event: unknown, { result, error, ...usage }: RuntimeReply): void => {
      calls += 1;
      peakMb.set(name, Math.max(peakMb.get(name) ?? 0, usage.peakMb));
      if (error) {
        // The state machine retries a lost race.
        if (error.name !== "StaleWrite") faults.add(`${name} threw ${error.name}: ${error.message}`);
      } else if (typeof event === "object" && event !== null && "rawPath" in event) {
        recordRequest(name, event as APIGatewayProxyEventV2, result);
      } else if (showsRealWork[name]?.((result ?? {}) as Output) ?? true) worked.add(name);
    },
    /** An error entry is a fault, and so is anything that Node itself prints. */
    recordLog: (name: string, line: string): void => {
      const isError = line.includes('"level":"ERROR"') && !line.includes('"StaleWrite"');
      if (isError || !line.startsWith("{")) faults.add(`${name} logged ${line.slice(0, 600)}`);
    },
    recordFault: (fault: string): void => {
      faults.add(fault);
    },
    unreachedRoutes: () => routes.filter(({ key }) => !reached.has(key)),
    summarise: () => ({
      calls,
      functions: functions.size,
      routes: routes.length,
      routesOnlyRefused: [...reached].filter((key) => !succeeded.has(key)),
      largestProcessMb: Math.max(0, ...peakMb.values()),
      idleFunctions: [...functions.keys()].filter((name) => !worked.has(name)),
      unreachedRoutes: routes.map(({ key }) => key).filter((key) => !reached.has(key)),
      faults: [
        ...faults,
        ...[...functions].flatMap(([name, { memoryMb }]) =>
          (peakMb.get(name) ?? 0) > memoryMb ? [`${name} used more than its ${memoryMb} MB`] : [],
        ),
      ],
    }),
  };
};
