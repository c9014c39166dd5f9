import { routes } from "../../../schemas/routes/routes.ts";
import { reportHandledError } from "../report-failure.ts";
import { ProblemPage } from "../problem.page.tsx";
import { seeOther, htmlReply } from "../reply.ts";
import type { ParsedRequest } from "../request.ts";
import { readHelpLine } from "../setting.ts";
import { loadViewer } from "../http/authentication.ts";
import { requestOf, type RouteMiddleware } from "./route-event.ts";
import { buildPageContext } from "../http/build-page-context.ts";
import { keepInput } from "../forms/kept-input.ts";
import { SessionEndedPage } from "../forms/resend.page.tsx";
import { minimalPageContext } from "../pure/page-context.ts";

/** Returns the session cookie's value, or an empty string. */
export const sessionCookieOf = ({ cookies }: ParsedRequest): string => cookies["session"] ?? "";

/**
 * Looks up the signed-in person and their seats. `prefetch` fills the request cache during the
 * lookup, and only for a caller who sent a session cookie.
 */
export const loadSession = (
  prefetch?: (request: ParsedRequest) => Promise<unknown>,
): RouteMiddleware => ({
  before: async (request) => {
    const parsed = requestOf(request.event);
    const cookie = parsed.cookies["session"];
    // A failed read is not cached, so the page's own read repeats it and reports the error.
    if (prefetch && cookie !== undefined)
      prefetch(parsed).catch((error: unknown) => {
        reportHandledError(error, "Prefetch record");
      });
    request.event = {
      ...request.event,
      viewer: await loadViewer(cookie),
    };
  },
});

/**
 * Redirects a signed-out GET to the sign-in page. A client that prefers JSON gets 401 instead, and
 * so does a POST, with a sign-in form that carries its input.
 */
export const requireSignIn = (): RouteMiddleware => ({
  before: async ({ event }) => {
    if (event.viewer) return undefined;
    const request = requestOf(event);
    const { method, path, language, wantsJson } = request;
    if (method === "GET" && !wantsJson)
      return seeOther(`${routes.signIn()}?to=${encodeURIComponent(path)}`);
    const kept = await keepInput(request);
    if (kept) {
      const pageContext = buildPageContext(request, "", undefined);
      return htmlReply(pageContext, SessionEndedPage, { kept }, 401);
    }
    return htmlReply(
      minimalPageContext(language, readHelpLine()),
      ProblemPage,
      { problem: "signed-out" },
      401,
    );
  },
});
