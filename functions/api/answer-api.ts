import type { APIGatewayProxyEventV2 } from "aws-lambda";
import * as providers from "../adapters/providers.ts";
import { httpHandler } from "../platform/http-handler.ts";
import { once } from "../platform/once.ts";
import { problemDetails } from "../platform/problem-details.ts";
import { NotFound } from "../platform/pure/errors.ts";
import type { Viewer } from "../platform/pure/page-context.ts";
import type { Reply } from "../platform/reply.ts";
import { cookiesOf } from "../platform/request.ts";
import { cookiePrefix } from "../platform/setting.ts";
import { viewerOf } from "../platform/visitor.ts";
import { describeApi } from "./describe-api.ts";
import { listAwards } from "./list-awards.ts";
import { listNominations } from "./list-nominations.ts";
import { listSeasons } from "./list-seasons.ts";
import { listSessions } from "./list-sessions.ts";
import { findOperation, type Operation } from "./operation.ts";
import { showDecision } from "./show-decision.ts";
import { showNomination } from "./show-nomination.ts";
import { showSession } from "./show-session.ts";

/** A request by a program. */
type Call = {
  /** `HEAD` is `GET` whose answer is sent without its body. */
  readonly method: string;
  /** The segments of the path, decoded. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  /** Who asks; looked up only where an answer depends on it. */
  readonly viewer: () => Promise<Viewer | undefined>;
};

/** Answers programs from the table of operations. */
export const answerApi =
  (operations: readonly Operation[]) =>
  async ({ method, path, query, viewer }: Call): Promise<Reply> => {
    const [, , ...below] = path; // After `api` and its version.
    const found = findOperation(operations, method, below);
    if (found.outcome === "nothing") throw new NotFound("operation");
    if (found.outcome === "other-methods") {
      return problemDetails(405, "method-not-allowed", {}, { allow: found.methods.join(", ") });
    }
    const { operation } = found;
    const served = await operation.serve({ params: { ...asked(query), ...found.params }, viewer });
    switch (served.outcome) {
      case "signed-out":
        return problemDetails(401, "signed-out");
      case "bad-parameter":
        return problemDetails(400, "invalid-input", {
          parameter: served.parameter,
          detail: served.detail,
        });
      case "answered":
        return json(operation, served.answer);
    }
  };

/** One text for each name; of a name that comes twice, all of them, which no parameter takes. */
const asked = (query: URLSearchParams) =>
  Object.fromEntries(
    [...new Set(query.keys())].map((name) => {
      const [first, ...more] = query.getAll(name);
      return [name, more.length === 0 ? first : [first, ...more]];
    }),
  );

const json = ({ keptFor }: Operation, answer: unknown): Reply => ({
  status: 200,
  headers: {
    "content-type": "application/json",
    ...(keptFor !== undefined && { "cache-control": `public, max-age=${keptFor}` }),
  },
  body: JSON.stringify(answer),
});

/** Everything that programs may ask for. Adding something means a file and a line here. */
const operations = once(() => {
  const world = {
    archive: providers.archive.get(),
    ballotBoxes: providers.ballotBoxes.get(),
    clock: providers.clock.get(),
    decisions: providers.decisions.get(),
    digester: providers.digester.get(),
    mailRecords: providers.mailRecords.get(),
    mock: process.env["SEAL_MODE"] !== "configured",
    nominations: providers.nominations.get(),
    readPaper: providers.readPaper.get(),
    readSignature: providers.readSignature.get(),
    registry: providers.registry.get(),
    sessions: providers.sessions.get(),
    signingKey: providers.signingKey.get(),
  };
  const all: readonly Operation[] = [
    describeApi({ operations: () => all, cookie: `${cookiePrefix()}session` }),
    listAwards(world),
    showDecision(world),
    listNominations(world),
    showNomination(world),
    listSessions(world),
    showSession(world),
    listSeasons(world),
  ];
  return all;
});

const callOf = (event: APIGatewayProxyEventV2): Call => {
  const { method } = event.requestContext.http;
  return {
    method: method === "HEAD" ? "GET" : method,
    path: segmentsOf(event.rawPath),
    query: new URLSearchParams(event.rawQueryString),
    viewer: () => viewerOf(cookiesOf(event)["session"]),
  };
};

const segmentsOf = (path: string): string[] => {
  try {
    return path.slice(1).split("/").map(decodeURIComponent);
  } catch (cause) {
    throw new NotFound("path", { cause });
  }
};

export const handler = httpHandler({
  name: "answer-api",
  errors: "json",
  run: (event) => answerApi(operations())(callOf(event)),
});
