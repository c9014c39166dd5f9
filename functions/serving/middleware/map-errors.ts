import type middy from "@middy/core";
import type { APIGatewayProxyEventV2 } from "aws-lambda";
import { ActDonePage } from "#functions/platform/act-done.page.tsx";
import type { KeptInput } from "#functions/platform/forms/kept-input.rules.ts";
import { keepInput } from "#functions/platform/forms/kept-input.ts";
import { InvalidInput, UpgradeRunning } from "#functions/platform/pure/errors.ts";
import { minimalPageContext, type PageContext } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { parseCookies, parseHttpEvent } from "#functions/platform/request.ts";
import { prefersJson } from "#schemas/runtime/prefers-json.ts";
import { retryAfterSeconds } from "#schemas/runtime/retry-after.ts";
import { followsOwnAct } from "../http/after-act.ts";
import { createCsrfToken } from "../http/authentication.ts";
import { toHttpResponse, type HttpResponse } from "../http/http-response.ts";
import { problemDetails } from "../http/problem-details.ts";
import { recentLossOf } from "../http/recent-loss.ts";
import { viewerOf } from "../http/request-viewer.ts";
import { siteContactOf } from "../http/site-contact.ts";
import { ProblemPage, type Problem } from "./problem.page.tsx";

/** `negotiated` is an error page, or problem details for a client that prefers JSON. */
export type ErrorFormat = "negotiated" | "json";

type Mapping = {
  readonly status: number;
  readonly problem: Problem;
  /** The code that a program gets, if the page tells more than it needs. */
  readonly code?: Problem;
};

const mappingByErrorName: Readonly<Record<string, Mapping>> = {
  InvalidInput: { status: 400, problem: "invalid-input" },
  Forbidden: { status: 403, problem: "forbidden" },
  NotFound: { status: 404, problem: "not-found" },
  StaleWrite: { status: 409, problem: "stale" },
  IllegalMove: { status: 409, problem: "stale" },
  Altered: { status: 410, problem: "altered" },
  TooLarge: { status: 413, problem: "too-large" },
  Unavailable: { status: 503, problem: "unavailable" },
};

const upgrading: Mapping = { status: 503, problem: "upgrading", code: "unavailable" };

const unexpected: Mapping = { status: 500, problem: "unexpected" };

/** Turns anything thrown into a response. The error's name decides the status. */
export function mapErrors(format: ErrorFormat): middy.MiddlewareObj<APIGatewayProxyEventV2, HttpResponse, unknown> {
  return {
    onError: async (request) => {
      const { event, error } = request;
      const mapping = findMapping(error);

      const wantsJson = format === "json" || prefersJson(event.headers["accept"]);
      const reply = wantsJson
        ? problemDetails(mapping.status, mapping.code ?? mapping.problem)
        : await errorPage(event, mapping);

      const retryAfter = mapping.status === 503 && { "retry-after": String(retryAfterSeconds) };
      request.response = toHttpResponse({ ...reply, headers: { ...reply.headers, ...retryAfter } }, event);
    },
  };
}

function findMapping(error: unknown): Mapping {
  if (!(error instanceof Error)) return unexpected;
  if (error instanceof UpgradeRunning) return upgrading;
  return mappingByErrorName[error.name] ?? unexpected;
}

/** Reads the raw event, because parsing the request may be what failed. */
async function errorPage(event: APIGatewayProxyEventV2, { status, problem }: Mapping): Promise<Reply> {
  const { cookies = [] } = event;
  const language = cookies.some((cookie) => cookie.endsWith("language=en")) ? "en" : "vi";
  const input = await readPostedForm(event);
  const anonymousContext = minimalPageContext(language, siteContactOf(event));

  const isRefused = status === 403 || status === 404;
  if (!isRefused) return htmlReply(anonymousContext, ProblemPage, { problem, input }, status);

  const pageContext = { ...anonymousContext, ...describeSession(event) };
  if (followsOwnAct(event)) return htmlReply(pageContext, ActDonePage, {});

  // A posted form came from our own page, so its address is right, and the sender's access must have changed since.
  return htmlReply(
    pageContext,
    ProblemPage,
    { problem: input ? "role-changed" : problem, input, loss: recentLossOf(event) },
    status,
  );
}

/**
 * A refusal often means that the wrong account is signed in, so its page names the viewer. The path is left out, so
 * that the page is the same for every record.
 */
function describeSession(event: APIGatewayProxyEventV2): Partial<PageContext> {
  const viewer = viewerOf(event);
  if (!viewer) return {};

  const sessionCookie = parseCookies(event)["session"] ?? "";
  return { viewer, path: "", csrfToken: createCsrfToken(sessionCookie) };
}

async function readPostedForm(event: APIGatewayProxyEventV2): Promise<KeptInput | undefined> {
  try {
    return await keepInput(parseHttpEvent(event, { files: true }));
  } catch (error) {
    // A body that is no form has nothing to keep.
    if (error instanceof InvalidInput) return undefined;
    throw error;
  }
}
