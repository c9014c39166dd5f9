import { keepInput } from "#functions/platform/forms/kept-input.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { htmlReply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { readSetting } from "#functions/platform/setting.ts";
import { isValidCsrfToken } from "../http/authentication.ts";
import { buildPageContext } from "../http/build-page-context.ts";
import { ResendPage } from "./resend.page.tsx";
import { requestOf, type RouteMiddleware } from "./route-event.ts";

/** Rejects a POST that the browser marks as coming from another site. */
export function rejectCrossSitePost(): RouteMiddleware {
  return {
    before: ({ event }) => {
      const request = requestOf(event);
      if (request.method === "POST" && isCrossSite(request)) {
        throw new Forbidden("The form was posted from another site");
      }
    },
  };
}

/**
 * Rejects a POST whose `nonce` field is not a CSRF token derived from the caller's secret. A form from an earlier
 * session is offered for sending again.
 */
export function verifyCsrfToken(getSecret: (request: ParsedRequest) => string): RouteMiddleware {
  return {
    before: async ({ event }) => {
      const request = requestOf(event);
      const secret = getSecret(request);
      const token = request.form.get("nonce");
      if (request.method !== "POST" || isValidCsrfToken(secret, token)) return undefined;

      const mayBeFromEarlierSession = event.viewer !== undefined && token !== null;
      const kept = mayBeFromEarlierSession ? await keepInput(request) : undefined;
      if (!kept) throw new Forbidden("The CSRF token is missing or invalid");

      return htmlReply(buildPageContext(request, secret, event), ResendPage, { kept }, 403);
    },
  };
}

function isCrossSite({ headers }: ParsedRequest): boolean {
  if (headers["sec-fetch-site"] === "cross-site") return true;

  const origin = headers["origin"];
  // Our referrer policy makes browsers send `Origin: null` for our own forms.
  if (origin === undefined || origin === "null") return false;
  return origin !== new URL(readSetting("PUBLIC_URL")).origin;
}
