import type { APIGatewayProxyEventV2 } from "aws-lambda";
import * as providers from "#functions/adapters/providers.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { once } from "#functions/platform/request-cache.ts";
import { parseCookies } from "#functions/platform/request.ts";
import { cookiePrefix } from "#functions/platform/setting.ts";
import { loadViewer } from "#functions/serving/http/authentication.ts";
import { httpHandler } from "#functions/serving/http/http-handler.ts";
import { problemDetails } from "#functions/serving/http/problem-details.ts";
import { refreshCalendar } from "#functions/serving/refresh-calendar.ts";
import { describeApi } from "./describe-api.ts";
import { listAwards } from "./list-awards.ts";
import { listDecisions } from "./list-decisions.ts";
import { listNominations } from "./list-nominations.ts";
import { listSeasons } from "./list-seasons.ts";
import { listSessions } from "./list-sessions.ts";
import { findOperation, type Operation } from "./operation.ts";
import { showDecision } from "./show-decision.ts";
import { showNomination } from "./show-nomination.ts";
import { showSession } from "./show-session.ts";

type ApiRequest = {
  /** `HEAD` is mapped to `GET`; its response is sent without a body. */
  readonly method: string;
  /** URL-decoded path segments. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  /** Loads the signed-in caller. Lazy, so that public operations skip the lookup. */
  readonly viewer: () => Promise<Viewer | undefined>;
};

/** Routes an API request to its operation and returns JSON or a problem details response. */
export const handleApiRequest =
  (operations: readonly Operation[]) =>
  async ({ method, path, query, viewer }: ApiRequest): Promise<Reply> => {
    const [, , ...operationPath] = path; // Skips the `api` and version segments.
    const found = findOperation(operations, method, operationPath);
    if (found.outcome === "nothing") throw new NotFound("No API operation matches the request path");
    if (found.outcome === "other-methods") {
      return problemDetails(405, "method-not-allowed", {}, { allow: found.methods.join(", ") });
    }
    const { operation } = found;
    const result = await operation.serve({
      params: { ...parseQuery(query), ...found.params },
      viewer,
    });
    switch (result.outcome) {
      case "signed-out":
        return problemDetails(401, "signed-out");
      case "bad-parameter":
        return problemDetails(400, "invalid-input", {
          parameter: result.parameter,
          detail: result.detail,
        });
      case "answered":
        return jsonResponse(operation, result.answer);
    }
  };

/**
 * Converts a query string to an object. A repeated parameter becomes an array, which every parameter schema rejects.
 */
const parseQuery = (query: URLSearchParams) =>
  Object.fromEntries(
    [...new Set(query.keys())].map((name) => {
      const [first, ...rest] = query.getAll(name);
      return [name, rest.length === 0 ? first : [first, ...rest]];
    }),
  );

const jsonResponse = ({ cacheSeconds }: Operation, answer: unknown): Reply => ({
  status: 200,
  headers: {
    "content-type": "application/json",
    ...(cacheSeconds !== undefined && { "cache-control": `public, max-age=${cacheSeconds}` }),
  },
  body: JSON.stringify(answer),
});

/** The API's route table. To add an operation, create its file and list it here. */
const operations = once(() => {
  const deps = {
    archive: providers.archive.get(),
    ballotBoxes: providers.ballotBoxes.get(),
    clock: providers.clock.get(),
    decisions: providers.decisions.get(),
    hasher: providers.hasher.get(),
    mailRecords: providers.mailRecords.get(),
    mock: providers.mode.get() === "mock",
    nominations: providers.nominations.get(),
    extractDecisionData: providers.extractDecisionData.get(),
    readSignature: providers.readSignature.get(),
    receipts: providers.receipts.get(),
    registry: providers.registry.get(),
    sessions: providers.sessions.get(),
    signingKey: providers.signingKey.get(),
    stalls: providers.stalls.get(),
  };
  const all: readonly Operation[] = [
    describeApi({ operations: () => all, cookie: `${cookiePrefix()}session` }),
    listAwards(deps),
    listDecisions(deps),
    showDecision(deps),
    listNominations(deps),
    showNomination(deps),
    listSessions(deps),
    showSession(deps),
    listSeasons(deps),
  ];
  return all;
});

function parseApiRequest(event: APIGatewayProxyEventV2): ApiRequest {
  const { method } = event.requestContext.http;
  return {
    method: method === "HEAD" ? "GET" : method,
    path: parsePathSegments(event.rawPath),
    query: new URLSearchParams(event.rawQueryString),
    viewer: () => loadViewer(parseCookies(event)["session"]),
  };
}

function parsePathSegments(path: string): string[] {
  try {
    return path.slice(1).split("/").map(decodeURIComponent);
  } catch (cause) {
    throw new NotFound("The request path has invalid percent-encoding", { cause });
  }
}

export const handler = httpHandler({
  name: "handle-api-request",
  errors: "json",
  middlewares: [{ before: refreshCalendar }],
  run: (event) => handleApiRequest(operations())(parseApiRequest(event)),
});
