import middy from "@middy/core";
import type { APIGatewayProxyEventV2, Context } from "aws-lambda";
import { withLogContext } from "#functions/platform/logger.ts";
import { Unavailable, UpgradeRunning } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { Id } from "#schemas/primitives.ts";
import { prefersJson } from "#schemas/runtime/prefers-json.ts";
import { logInvocation } from "../middleware/log-invocation.ts";
import { mapErrors, type ErrorFormat } from "../middleware/map-errors.ts";
import type { RouteEvent, RouteMiddleware } from "../middleware/route-event.ts";
import { policyHeaders, securityHeaders } from "../middleware/security-headers.ts";
import { isUpgradeRunning } from "../running-upgrade.ts";
import { toHttpResponse, type HttpResponse } from "./http-response.ts";
import { toApiReply } from "./problem-details.ts";
import { withWrittenCookie } from "./written-cookie.ts";

/** A Lambda handler behind API Gateway's HTTP API. */
export type HttpHandler = (event: APIGatewayProxyEventV2, context: Context) => Promise<HttpResponse>;

type Route = {
  readonly name: string;
  readonly errors?: ErrorFormat;
  /** Run in this order before `run`. */
  readonly middlewares?: RouteMiddleware[];
  /**
   * Names the written rows in a cookie. Never for a public form: its reply must not tell whether it wrote anything, as
   * that would reveal who has an account.
   */
  readonly remembersWrites?: boolean;
  readonly run: (event: RouteEvent) => Reply | Promise<Reply>;
};

/** Time reserved for rendering the error page before Lambda times out. */
const timeoutMarginMs = 400;

/**
 * Wraps a route in what all routes share: logging, security headers, error mapping, a timeout, the
 * refusal during an upgrade and the request cache.
 *
 * The route's own middlewares are a second, inner chain. Middy's timeout covers only a chain's
 * handler, and an early response skips the chain's `after` hooks. Nested, a hanging session lookup
 * times out too, and the redirect to sign in still gets its headers and its log entry.
 */
export function httpHandler(route: Route): HttpHandler {
  const { name, errors = "negotiated", middlewares = [], remembersWrites = false, run } = route;

  const inner = middy<RouteEvent, Reply>({ timeoutEarlyInMillis: 0 })
    .use(middlewares)
    .handler(async (event: RouteEvent) => run(event));

  const outer = middy<APIGatewayProxyEventV2, HttpResponse>({
    timeoutEarlyInMillis: timeoutMarginMs,
    timeoutEarlyResponse: () => {
      throw new Unavailable("The request did not finish before the function's timeout");
    },
  })
    .use(logInvocation<HttpResponse>(({ statusCode }) => statusCode))
    .use(securityHeaders())
    .use(policyHeaders())
    .use(mapErrors(errors))
    .handler(async (event: APIGatewayProxyEventV2, context: Context) => {
      if (await isUpgradeRunning()) throw new UpgradeRunning();

      const reply = await withRequestCache(() =>
        withWrittenCookie(event, remembersWrites, () => inner(event, context)),
      );
      const wantsJson = prefersJson(event.headers["accept"]);
      return toHttpResponse(wantsJson ? toApiReply(reply) : reply, event);
    });

  return (event, context) => {
    const logContext = {
      handler: name,
      requestId: context.awsRequestId,
      apiRequestId: event.requestContext.requestId,
      recordId: recordIdIn(event),
    };
    return withLogContext(logContext, async () => outer(event, context));
  };
}

/** The first path parameter that is a generated id. Others may be tokens or text a caller chose. */
const recordIdIn = ({ pathParameters = {} }: APIGatewayProxyEventV2): string | undefined =>
  Object.values(pathParameters).find((value) => Id.safeParse(value).success);
