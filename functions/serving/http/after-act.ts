import { createHash } from "node:crypto";
import type { APIGatewayProxyEventV2 } from "aws-lambda";
import type { Reply } from "#functions/platform/reply.ts";
import { parseCookies } from "#functions/platform/request.ts";

/*
 * An act can take away its author's access to the page that confirms it, as when an administrator hands over her seat.
 * A cookie names that page, so that its refusal can become a confirmation.
 */

const lifetimeSeconds = 120;

/** Whether this request follows the redirect of a form that the same session has just sent. */
export const followsOwnAct = (event: APIGatewayProxyEventV2): boolean =>
  event.requestContext.http.method === "GET" &&
  parseCookies(event)["acted"] === hashAddress(event, `${event.rawPath}?${event.rawQueryString}`);

/** Sets the cookie on a form's redirect, and deletes it once the next page has opened. */
export function trackOwnAct(event: APIGatewayProxyEventV2, reply: Reply): Reply {
  const redirectsTo = reply.status === 303 ? reply.headers?.["location"] : undefined;
  const isAct = event.requestContext.http.method === "POST";
  const isAfterAct = followsOwnAct(event);

  // If the page after an act redirects again, the cookie moves on to the next address.
  if (redirectsTo !== undefined && (isAct || isAfterAct)) {
    return withActedCookie(reply, hashAddress(event, redirectsTo), lifetimeSeconds);
  }
  return isAfterAct ? withActedCookie(reply, "", 0) : reply;
}

function withActedCookie(reply: Reply, value: string, maxAge: number): Reply {
  return { ...reply, cookies: [...(reply.cookies ?? []), { name: "acted", value, maxAge }] };
}

function hashAddress(event: APIGatewayProxyEventV2, location: string): string {
  const { pathname, searchParams } = new URL(location, "https://site.invalid");
  const parts = [parseCookies(event)["session"], pathname, [...searchParams]];
  return createHash("sha256").update(JSON.stringify(parts)).digest("base64url").slice(0, 16);
}
