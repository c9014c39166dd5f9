import type { PersonRole } from "../../schemas/registry/registry.ts";
import { httpHandler, type HttpHandler } from "./http/http-handler.ts";
import { admitViewer, requireAudience } from "./middleware/audience.ts";
import { rejectCrossSitePost, verifyCsrfToken } from "./middleware/csrf.ts";
import { linkTokenOf, requireLinkToken } from "./middleware/link-token.ts";
import { parseRequest, parseUpload } from "./middleware/parse-request.ts";
import { requestOf, type RouteEvent, type RouteMiddleware } from "./middleware/route-event.ts";
import { loadSession, requireSignIn, sessionCookieOf } from "./middleware/session.ts";
import type { Audience } from "./pure/audiences.ts";
import type { PageContext, Viewer } from "./pure/page-context.ts";
import type { Reply } from "./reply.ts";
import type { ParsedRequest } from "./request.ts";
import { buildPageContext } from "./http/build-page-context.ts";
import { confirmDraftSent, withoutDraftId } from "./forms/draft.ts";

export type PageRequest = ParsedRequest & { readonly pageContext: PageContext };

export type SignedInRequest = PageRequest & { readonly viewer: Viewer };

/** A request by a member of the route's audience, with the seat that admitted them. */
export type AuthorisedRequest = SignedInRequest & { readonly seat: PersonRole };

type PageSpec = PageAccess & {
  /**
   * Prefetches the items that the page last read for this visitor. Not for a handler that must read
   * an item after something else, such as a version after the rows that it covers.
   */
  readonly usesReadHints?: true;
};

type PageAccess =
  | {
      readonly name: string;
      readonly for: "everyone";
      /** Accepts a multipart form with a file. */
      readonly files?: true;
      readonly run: Run<PageRequest>;
    }
  | {
      readonly name: string;
      readonly for: Audience;
      readonly files?: true;
      readonly prefetch?: Prefetch;
      readonly run: Run<AuthorisedRequest>;
    }
  | {
      readonly name: string;
      /** For a page that shows only what belongs to the viewer, who may hold no role. */
      readonly for: "anyone-signed-in";
      readonly files?: true;
      readonly prefetch?: Prefetch;
      readonly run: Run<SignedInRequest>;
    }
  | {
      readonly name: string;
      readonly for: "link";
      readonly files?: true;
      readonly run: Run<PageRequest & { readonly token: string }>;
    };

/** Reads one record, such as the one that the URL names, while the session is being looked up. */
type Prefetch = (request: ParsedRequest) => Promise<unknown>;

type Run<Request> = (request: Request) => Promise<Reply>;

/**
 * Makes the Lambda handler of a page. `for` says who may call it, and selects the middlewares
 * that enforce that; `httpHandler` adds logging, security headers, error mapping and the timeout.
 *
 * @example
 * export const handler = page({
 *   name: "show-desk",
 *   for: audiences.desk,
 *   run: inject([providers.nominations], showDesk),
 * });
 */
export const page = (spec: PageSpec): HttpHandler =>
  httpHandler({
    name: spec.name,
    middlewares: middlewaresFor(spec),
    usesReadHints: spec.usesReadHints,
    run: async (event) => confirmDraftSent(requestOf(event).form, await runPage(spec, event)),
  });

const middlewaresFor = (spec: PageSpec): RouteMiddleware[] => {
  if (spec.for === "everyone")
    return [parseRequest({ files: spec.files }), rejectCrossSitePost(), loadSession()];
  if (spec.for === "link") {
    return [
      parseRequest({ files: spec.files }),
      rejectCrossSitePost(),
      requireLinkToken(),
      parseUpload(),
      verifyCsrfToken(linkTokenOf),
    ];
  }
  return [
    parseRequest({ files: spec.files }),
    rejectCrossSitePost(),
    loadSession(spec.prefetch),
    requireSignIn(),
    ...(spec.for === "anyone-signed-in" ? [] : [requireAudience(spec.for)]),
    parseUpload(),
    verifyCsrfToken(sessionCookieOf),
  ];
};

const runPage = (spec: PageSpec, event: RouteEvent): Promise<Reply> => {
  const parsed = requestOf(event);
  const request = { ...parsed, form: withoutDraftId(parsed.form) };
  const { viewer } = event;
  const secret = spec.for === "link" ? linkTokenOf(request) : sessionCookieOf(request);
  const pageContext = buildPageContext(request, secret, viewer);
  if (spec.for === "everyone") return spec.run({ ...request, pageContext });
  if (spec.for === "link") return spec.run({ ...request, pageContext, token: secret });
  if (!viewer) throw new Error(`${spec.name} ran without the requireSignIn middleware`);
  if (spec.for === "anyone-signed-in") return spec.run({ ...request, pageContext, viewer });
  return spec.run({ ...request, pageContext, viewer, seat: admitViewer(spec.for, viewer) });
};
