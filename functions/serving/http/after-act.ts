import { createHash } from "node:crypto";
import type { APIGatewayProxyEventV2 } from "aws-lambda";
import type { Reply } from "#functions/platform/reply.ts";
import { parseCookies } from "#functions/platform/request.ts";

/*
 * An act can take away its author's access to the page that confirms it, as when an administrator hands over her seat.
 * A cookie names that page, so that its refusal can become a confirmation.
 */

const lifetimeSeconds = 120;

function hashAddress(event: APIGatewayProxyEventV2, location: string): string {
  const { pathname, searchParams } = new URL(location, "https://site.invalid");
  const parts = [parseCookies(event)["session"], pathname, [...searchParams]];
  return createHash("sha256").update(JSON.stringify(parts)).digest("base64url").slice(0, 16);
}

/** Whether this request follows the redirect of a form that the same session has just sent. */
export const followsOwnAct = (event: APIGatewayProxyEventV2): boolean =>
  event.requestContext.http.method === "GET" &&
  parseCookies(event)["acted"] === hashAddress(event, `${event.rawPath}?${event.rawQueryString}`);

/** Sets the cookie on a form's redirect, and deletes it once the next page has opened. */
export function trackOwnAct(event: APIGatewayProxyEventV2, reply: Reply): Reply {
  const location = reply.status === 303 ? reply.headers?.["location"] : undefined;
  const withCookie = (value: string, maxAge: number): Reply => ({
    ...reply,
    cookies: [...(reply.cookies ?? []), { name: "acted", value, maxAge }],
  });
  const isAfterAct = followsOwnAct(event);
  if (location !== undefined && (isAfterAct || event.requestContext.http.method === "POST"))
    return withCookie(hashAddress(event, location), lifetimeSeconds);
  return isAfterAct ? withCookie("", 0) : reply;
}
