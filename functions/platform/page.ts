import { httpHandler, type HttpHandler } from "./http-handler.ts";
import { rejectCrossSitePost, verifyCsrfToken } from "./middleware/csrf.ts";
import { linkTokenOf, requireLinkToken } from "./middleware/link-token.ts";
import { parseRequest, parseUpload } from "./middleware/parse-request.ts";
import { requestOf, type RouteEvent, type RouteMiddleware } from "./middleware/route-event.ts";
import { loadSession, requireSignIn, sessionCookieOf } from "./middleware/session.ts";
import type { Frame, Viewer } from "./pure/page-context.ts";
import type { Reply } from "./reply.ts";
import type { Asked } from "./request.ts";
import { helpLine } from "./setting.ts";
import { nonceFor } from "./visitor.ts";

/** A parsed request with the context needed to render a page for it. */
export type Visit = Asked & { readonly frame: Frame };

/** A request by a signed-in person. */
export type SignedInVisit = Visit & { readonly viewer: Viewer };

type Spec =
  | {
      readonly name: string;
      readonly for: "everyone";
      /** Accepts a multipart form with a file. */
      readonly files?: true;
      readonly run: Run<Visit>;
    }
  | {
      readonly name: string;
      readonly for: "signed-in";
      readonly files?: true;
      /** Prefetches the one record that the URL names while the session is being looked up. */
      readonly ahead?: (request: Asked) => Promise<unknown>;
      readonly run: Run<SignedInVisit>;
    }
  | {
      readonly name: string;
      readonly for: "link";
      readonly run: Run<Visit & { readonly token: string }>;
    };

type Run<Request> = (request: Request) => Promise<Reply>;

/**
 * Makes the Lambda handler of a page. `for` selects the middlewares that guard it; `httpHandler`
 * adds logging, security headers, error mapping and the timeout.
 *
 * @example
 * export const handler = page({
 *   name: "show-desk",
 *   for: "signed-in",
 *   run: given({ nominations }, showDesk),
 * });
 */
export const page = (spec: Spec): HttpHandler =>
  httpHandler({
    name: spec.name,
    middlewares: middlewaresFor(spec),
    run: (event) => runPage(spec, event),
  });

const middlewaresFor = (spec: Spec): RouteMiddleware[] => {
  switch (spec.for) {
    case "everyone":
      return [parseRequest({ files: spec.files }), rejectCrossSitePost(), loadSession()];
    case "signed-in":
      return [
        parseRequest({ files: spec.files }),
        rejectCrossSitePost(),
        loadSession(spec.ahead),
        requireSignIn(),
        parseUpload(),
        verifyCsrfToken(sessionCookieOf),
      ];
    case "link":
      return [
        parseRequest(),
        rejectCrossSitePost(),
        requireLinkToken(),
        verifyCsrfToken(linkTokenOf),
      ];
  }
};

const runPage = (spec: Spec, event: RouteEvent): Promise<Reply> => {
  const request = requestOf(event);
  const { viewer } = event;
  const secret = spec.for === "link" ? linkTokenOf(request) : sessionCookieOf(request);
  const frame = pageContext(request, secret, viewer);
  switch (spec.for) {
    case "everyone":
      return spec.run({ ...request, frame });
    case "signed-in":
      if (!viewer) throw new Error(`${spec.name} ran without the requireSignIn middleware`);
      return spec.run({ ...request, frame, viewer });
    case "link":
      return spec.run({ ...request, frame, token: secret });
  }
};

const pageContext = (request: Asked, csrfSecret: string, viewer: Viewer | undefined): Frame => ({
  language: request.language,
  path: request.path,
  posted: request.method === "POST",
  ...(viewer && { viewer }),
  nonce: nonceFor(csrfSecret),
  mock: process.env["SEAL_MODE"] !== "configured",
  helpLine: helpLine(),
  demoPeople: process.env["DEMO_PEOPLE"],
});
