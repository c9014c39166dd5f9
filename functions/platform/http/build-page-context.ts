import * as providers from "../../adapters/providers.ts";
import { createCsrfToken } from "./authentication.ts";
import type { PageContext, Viewer } from "../pure/page-context.ts";
import type { ParsedRequest } from "../request.ts";
import { readHelpLine, readOperator, readOwnAlliance } from "../setting.ts";

/** Builds a request's page context. `csrfSecret` is the session cookie or the link token. */
export const buildPageContext = (
  request: ParsedRequest,
  csrfSecret: string,
  viewer: Viewer | undefined,
): PageContext => ({
  language: request.language,
  path: request.path,
  now: providers.clock.get().now(),
  ...(request.method === "POST" && { postedForm: request.form }),
  ...(viewer && { viewer }),
  csrfToken: createCsrfToken(csrfSecret),
  mock: process.env["SEAL_MODE"] !== "configured",
  helpLine: readHelpLine(),
  operator: readOperator(),
  ownAlliance: readOwnAlliance(),
  demoPeople: process.env["DEMO_PEOPLE"],
});
