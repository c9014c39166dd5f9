import { NotFound } from "#functions/platform/pure/errors.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { loadSiteContact } from "../http/site-contact.ts";
import { refreshCalendar } from "../refresh-calendar.ts";
import { requestOf, type RouteMiddleware } from "./route-event.ts";

/** 32 random bytes in base64url. */
const tokenPattern = /^[\w-]{43}$/;

/** Returns the token in the path of an emailed link, or an empty string. */
export const linkTokenOf = ({ params }: ParsedRequest): string =>
  "link" in params && typeof params.link === "string" ? params.link : "";

/** Responds 404 to a malformed token. The handler checks that the link exists and is still valid. */
export function requireLinkToken(): RouteMiddleware {
  return {
    before: async ({ event }) => {
      await Promise.all([loadSiteContact(event), refreshCalendar()]);

      const token = linkTokenOf(requestOf(event));
      if (!tokenPattern.test(token)) throw new NotFound("The link token is malformed");
    },
  };
}
