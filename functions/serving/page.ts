import { confirmDraftSent, withoutDraftId } from "#functions/platform/forms/draft.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { isOnRecord } from "#functions/platform/own-writes.ts";
import type { Audience } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";
import type { PageContext, Viewer } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { trackOwnAct } from "./http/after-act.ts";
import { buildPageContext } from "./http/build-page-context.ts";
import { httpHandler, type HttpHandler } from "./http/http-handler.ts";
import { rememberRecentLoss } from "./http/recent-loss.ts";
import { type RouteParams, withRouteParams } from "./http/route-params.ts";
import { admitViewer, requireAudience } from "./middleware/audience.ts";
import { rejectCrossSitePost, verifyCsrfToken } from "./middleware/csrf.ts";
import { linkTokenOf, requireLinkToken } from "./middleware/link-token.ts";
import { parseRequest, parseUpload } from "./middleware/parse-request.ts";
import { requestOf, type RouteEvent, type RouteMiddleware } from "./middleware/route-event.ts";
import { loadSession, requireSignIn, sessionCookieOf } from "./middleware/session.ts";

export type PageRequest<Params = object> = ParsedRequest<Params> & {
  readonly pageContext: PageContext;
};

export type SignedInRequest<Params = object> = PageRequest<Params> & { readonly viewer: Viewer };

/** A request by a member of the route's audience, with the seat that admitted them. */
export type AuthorisedRequest<Params = object> = SignedInRequest<Params> & {
  readonly seat: PersonRole;
};

type PageSpec<Name extends string, Params = RouteParams<NoInfer<Name>>> =
  | {
      readonly name: Name;
      readonly for: "everyone";
      /** Accepts a multipart form with a file. */
      readonly files?: true;
      /** A public form must not reveal whether it wrote. */
      readonly takesAnswers?: never;
      readonly run: Run<PageRequest<Params>>;
    }
  | {
      readonly name: Name;
      readonly for: Audience;
      readonly files?: true;
      /**
       * Each POST answers something that another may have settled. A redirect then becomes `notRecorded`, unless the
       * request has written a record or called `markOnRecord`.
       */
      readonly takesAnswers?: true;
      readonly run: Run<AuthorisedRequest<Params>>;
    }
  | {
      readonly name: Name;
      /** For a page that shows only what belongs to the viewer, who may hold no role. */
      readonly for: "anyone-signed-in";
      readonly files?: true;
      readonly takesAnswers?: true;
      readonly run: Run<SignedInRequest<Params>>;
    }
  | {
      readonly name: Name;
      readonly for: "link";
      readonly files?: true;
      readonly takesAnswers?: true;
      readonly run: Run<PageRequest<Params> & { readonly token: string }>;
    };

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
export function page<Name extends string>(spec: PageSpec<Name>): HttpHandler {
  return httpHandler({
    name: spec.name,
    middlewares: middlewaresFor(spec),
    remembersWrites: spec.for !== "everyone",
    run: (event) =>
      servePage(spec, event).catch(async (error: unknown) => {
        // An email may name a link or a record that a restore has lost.
        if (error instanceof NotFound) await rememberRecentLoss(event);
        throw error;
      }),
  });
}

function middlewaresFor<Name extends string>(spec: PageSpec<Name>): RouteMiddleware[] {
  const common = [parseRequest({ files: spec.files }), rejectCrossSitePost()];
  if (spec.for === "everyone") return [...common, loadSession(spec.name)];
  if (spec.for === "link") return [...common, requireLinkToken(), parseUpload(), verifyCsrfToken(linkTokenOf)];

  const roleCheck = spec.for === "anyone-signed-in" ? [] : [requireAudience(spec.for)];
  return [
    ...common,
    loadSession(spec.name),
    requireSignIn(),
    ...roleCheck,
    parseUpload(),
    verifyCsrfToken(sessionCookieOf),
  ];
}

async function servePage<Name extends string>(spec: PageSpec<Name>, event: RouteEvent): Promise<Reply> {
  const request = requestOf(event);
  const ownRequest = buildPageRequest(spec, event);
  const ownReply = await runPage(spec, event, ownRequest);
  const checked = spec.takesAnswers ? await refuseFalseSuccess(ownRequest, ownReply) : ownReply;
  const reply = confirmDraftSent(request.form, checked);

  const isSignedInRoute = spec.for !== "everyone" && spec.for !== "link";
  return isSignedInRoute ? trackOwnAct(event, keepFilterOnRedirect(request, reply)) : reply;
}

function buildPageRequest<Name extends string>(
  spec: PageSpec<Name>,
  event: RouteEvent,
): PageRequest<RouteParams<Name>> {
  const parsed = withRouteParams<Name>(requestOf(event));
  const request = { ...parsed, form: withoutDraftId(parsed.form) };
  const secret = spec.for === "link" ? linkTokenOf(requestOf(event)) : sessionCookieOf(request);
  return { ...request, pageContext: buildPageContext(request, secret, event) };
}

/** Calls the page's own function, with the request that its kind of audience gets. */
function runPage<Name extends string>(
  spec: PageSpec<Name>,
  event: RouteEvent,
  request: PageRequest<RouteParams<Name>>,
): Promise<Reply> {
  if (spec.for === "everyone") return spec.run(request);
  if (spec.for === "link") return spec.run({ ...request, token: linkTokenOf(requestOf(event)) });

  const { viewer } = event;
  if (!viewer) throw new Error(`${spec.name} ran without the requireSignIn middleware`);
  if (spec.for === "anyone-signed-in") return spec.run({ ...request, viewer });
  return spec.run({ ...request, viewer, seat: admitViewer(spec.for, viewer) });
}

/** A redirect tells the user that her form counted, and deletes its draft. */
async function refuseFalseSuccess({ method, pageContext }: PageRequest, reply: Reply): Promise<Reply> {
  const location = reply.headers?.["location"];
  const isFalseSuccess = method === "POST" && location !== undefined && !isOnRecord();
  return isFalseSuccess ? await notRecorded(pageContext, location) : reply;
}

function keepFilterOnRedirect(request: Pick<ParsedRequest, "method" | "path">, reply: Reply): Reply {
  const location = reply.headers?.["location"];
  if (request.method !== "POST" || location === undefined) return reply;
  return { ...reply, headers: { ...reply.headers, location: keepListFilter(location, request) } };
}
