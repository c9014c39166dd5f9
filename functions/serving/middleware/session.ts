import { keepInput } from "#functions/platform/forms/kept-input.ts";
import { minimalPageContext } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadSignIn } from "../http/authentication.ts";
import { buildPageContext } from "../http/build-page-context.ts";
import { rememberViewer } from "../http/request-viewer.ts";
import { loadSiteContact, siteContactOf } from "../http/site-contact.ts";
import { oldSignInHandlers } from "../old-sign-in.rules.ts";
import { refreshCalendar } from "../refresh-calendar.ts";
import { ProblemPage } from "./problem.page.tsx";
import { SessionEndedPage } from "./resend.page.tsx";
import { requestOf, type RouteEvent, type RouteMiddleware } from "./route-event.ts";

/** Returns the session cookie's value, or an empty string. */
export const sessionCookieOf = ({ cookies }: ParsedRequest): string => cookies["session"] ?? "";

/** Looks up the signed-in person and their seats. Most handlers treat an old sign-in as a visitor. */
export function loadSession(handlerName: string): RouteMiddleware {
  return {
    before: async (request) => {
      const [{ recent, old }] = await Promise.all([
        loadSignIn(requestOf(request.event).cookies["session"]),
        loadSiteContact(request.event),
        refreshCalendar(),
      ]);

      const viewer = oldSignInHandlers.has(handlerName) ? (recent ?? old) : recent;
      rememberViewer(request.event, viewer);
      request.event = { ...request.event, viewer, oldSignInEmail: old?.person.email };
    },
  };
}

/**
 * Redirects a signed-out GET to the sign-in page. A client that prefers JSON gets 401 instead, and so does a POST, with
 * a sign-in form that carries its input.
 */
export function requireSignIn(): RouteMiddleware {
  return { before: async ({ event }) => (event.viewer ? undefined : await replyToSignedOut(event)) };
}

async function replyToSignedOut(event: RouteEvent): Promise<Reply> {
  const request = requestOf(event);
  const { method, path, language, wantsJson } = request;
  if (method === "GET" && !wantsJson) return seeOther(`${routes.signIn()}?to=${encodeURIComponent(path)}`);

  const kept = await keepInput(request);
  if (kept) return htmlReply(buildPageContext(request, "", event), SessionEndedPage, { kept }, 401);

  return htmlReply(minimalPageContext(language, siteContactOf(event)), ProblemPage, { problem: "signed-out" }, 401);
}
