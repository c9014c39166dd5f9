import * as providers from "#functions/adapters/providers.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { readOperator } from "#functions/platform/setting.ts";
import type { RouteEvent } from "../middleware/route-event.ts";
import { createCsrfToken } from "./authentication.ts";
import { siteContactOf } from "./site-contact.ts";

/** Builds a request's page context. `csrfSecret` is the session cookie or the link token. */
export const buildPageContext = (request: ParsedRequest, csrfSecret: string, event: RouteEvent): PageContext => ({
  language: request.language,
  path: request.path,
  now: providers.clock.get().now(),
  ...(request.method === "POST" && { postedForm: request.form }),
  ...(event.viewer && { viewer: event.viewer }),
  ...(event.oldSignInEmail !== undefined && { oldSignInEmail: event.oldSignInEmail }),
  csrfToken: createCsrfToken(csrfSecret),
  mock: (process.env["SEAL_MODE"] ?? "mock") === "mock",
  ...siteContactOf(event),
  operator: readOperator(),
  demoPeople: process.env["DEMO_PEOPLE"],
});
