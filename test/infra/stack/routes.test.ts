import type { Context } from "aws-lambda";
import { describe, expect, it } from "vitest";
import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { createRouter, parsePathSegments } from "#infra/local/host/gateway/route-table.ts";
import { createDispatcher } from "#infra/routing/dispatch.ts";
import { deriveGatewayRoutes, maxRoutesPerApi, routesConflict } from "#infra/routing/gateway-routes.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { anHttpEvent } from "#test/functions/platform/an-http-event.ts";
import { findPossibleTargets } from "./deployed-routes.ts";

const gatewayRoutes = deriveGatewayRoutes(manifest);
const deployed: Readonly<Record<string, FunctionSpec>> = manifest;

const possibleTargets = (method: string, path: string) => findPossibleTargets(gatewayRoutes, method, path);

/** Sends a request to a function's dispatcher, whose handlers report their file and parameters. */
const dispatch = (name: string, method: string, path: string): Promise<unknown> => {
  const dispatcher = createDispatcher(
    expandRoutes(deployed[name]!).map((route) => ({
      ...route,
      handler: ({ pathParameters }) => Promise.resolve({ file: route.file, pathParameters }),
    })),
  );
  const event = anHttpEvent(method, path, { pathParameters: { path: "of the gateway" } });
  return dispatcher(event, {} as Context);
};

const requests = Object.entries<FunctionSpec>(manifest).flatMap(([name, spec]) =>
  expandRoutes(spec).flatMap(({ method, path, file }) => {
    const methods = { GET: ["GET", "HEAD"], ANY: ["GET", "HEAD", "POST", "PUT"] }[method];
    return (methods ?? [method]).map((one) => ({ name, method: one, pattern: path, file }));
  }),
);

describe("a manifest route", () => {
  const findRoute = createRouter(manifest);

  it.each(requests)("reaches its handler on both hosts: $method $pattern", async ({ name, method, pattern, file }) => {
    const path = pattern.replaceAll(/\{(\w+)\+?\}/gu, "$1%20%C4%91");
    const parameters = Object.fromEntries([...pattern.matchAll(/\{(\w+)/gu)].map(([, key = ""]) => [key, `${key} đ`]));
    expect(possibleTargets(method, path)).toEqual([name]);
    expect(await dispatch(name, method, path)).toEqual({ file, pathParameters: parameters });
    expect(findRoute(method, parsePathSegments(path) ?? [])).toMatchObject({ name, parameters });
  });
});

describe("the HTTP API", () => {
  it("has no two routes that API Gateway refuses together", () => {
    const keys = gatewayRoutes.map(({ key }) => key);
    const conflicts = keys.flatMap((key, index) =>
      keys.slice(0, index).flatMap((other) => (routesConflict(key, other) ? [[key, other]] : [])),
    );
    expect(conflicts).toEqual([]);
    expect(keys.length).toBeLessThanOrEqual(maxRoutesPerApi);
  });

  it.each([
    ["ANY /ballot/{link}", "ANY /ballot/{path+}", true],
    ["GET /ballot/{link}/opinion", "POST /ballot/{path+}", true],
    ["GET /a/{id}", "GET /a/{id+}", true],
    ["GET /a/{id}/b/{file}", "GET /a/{id}/b/{name}/c", true],
    ["$default", "$default", true],
    ["GET /a/{id}", "ANY /a/{id}", false],
    ["GET /a/{id}", "GET /a/{id}/{file}", false],
    ["GET /a/{id}", "GET /a/new", false],
    ["GET /a/{id}", "GET /b/{link}", false],
    ["GET /{path+}", "$default", false],
  ])("refuses %s beside %s: %s", (key, other, isRefused) => {
    expect([routesConflict(key, other), routesConflict(other, key)]).toEqual([isRefused, isRefused]);
  });

  it("has only path segments that are a whole variable or a plain literal", () => {
    const segments = gatewayRoutes.flatMap(({ key }) => key.split("/").slice(1));
    expect(segments.filter((one) => !/^(\{\w+\+?\}|[\w.-]*)$/u.test(one))).toEqual([]);
  });

  it("spells out the methods of paths that compete", () => {
    const keys = gatewayRoutes.map(({ key }) => key);
    for (const path of ["/nominations/new", "/sessions/new"]) {
      expect(keys).toEqual(expect.arrayContaining([`GET ${path}`, `POST ${path}`]));
      expect(keys).not.toContain(`ANY ${path}`);
    }
  });

  const prefixes = new Set(requests.map(({ pattern }) => pattern.split("/")[1] ?? ""));
  it.each([...prefixes].filter((prefix) => /^\w/u.test(prefix)))(
    "shows the 404 page for an unknown path under /%s",
    async (prefix) => {
      const path = `/${prefix}/a/b/c/d/e/f/g`;
      const [name = "", ...others] = possibleTargets("GET", path);
      expect(others).toEqual([]);
      expect(await dispatch(name, "GET", path)).toMatchObject({
        file: manifest.ReadPages.routes["GET /{path+}"],
      });
      // The page looks up the session.
      expect(deployed[name]?.grants.table).toContain("GetItem");
      expect(deployed[name]?.grants.keys).toContain("verify access");
    },
  );

  it.each([
    ["POST", "/healthz", 405],
    ["DELETE", "/ballot/abc", 405],
    ["POST", "/no/such/page", 404],
    ["GET", "/ballot/%E0%A4%A", 400],
  ])("refuses %s %s with %i", async (method, path, statusCode) => {
    const [name = ""] = possibleTargets(method, path);
    expect(await dispatch(name, method, path)).toMatchObject({ statusCode });
  });
});
