import type { manifest } from "#functions/manifest.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import type { ParamNames } from "#schemas/routes/define-route.ts";

type RouteTable = Extract<(typeof manifest)[keyof typeof manifest], { routes: object }>["routes"];

type ToRoutes<Table> = Table extends object
  ? { [Key in keyof Table]: { readonly key: Key; readonly file: Table[Key] } }[keyof Table]
  : never;

type ToParams<Route> = Route extends { readonly key: infer Key } ? Readonly<Record<ParamNames<Key>, string>> : never;

/**
 * The path parameters of the routes that the manifest gives to the handler with this name. A use case that requires a
 * parameter which one of them lacks does not compile.
 */
export type RouteParams<Name extends string> = ToParams<
  Extract<ToRoutes<RouteTable>, { readonly file: `${string}/${Name}.handler.ts` }>
>;

/** Types a request's parameters by its route, which both hosts take from the manifest. */
export const withRouteParams = <Name extends string>(request: ParsedRequest): ParsedRequest<RouteParams<Name>> =>
  // @ts-expect-error -- the gateway supplies every parameter of the route that it matched.
  request;
