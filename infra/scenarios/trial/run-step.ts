import { subscribe, unsubscribe } from "node:diagnostics_channel";
import * as z from "zod";
import { type FunctionName, type FunctionSpec, manifest } from "#functions/manifest.ts";
import { asError } from "#infra/aws/deployment/preflight-issue.ts";
import type { DeployedTrial } from "#infra/aws/trial/deployed-trial.ts";
import { createMatcher, parsePathSegments } from "#infra/routing/router.ts";
import { expandRoutes } from "#infra/routing/routes.ts";

/** Its message is the whole report for the operator. */
export class StepFailure extends Error {
  override readonly name = "StepFailure";
}

/** `functions` do the step's work, in this order. A failure names them unless a page shows its own. */
export type RunStep = <Result>(
  name: string,
  functions: readonly FunctionName[],
  run: () => Promise<Result>,
) => Promise<Result>;

const findRoute = createMatcher(
  Object.entries<FunctionSpec>(manifest).flatMap(([name, spec]) =>
    expandRoutes(spec).map((route) => ({ ...route, name })),
  ),
);

/** Node's `fetch` publishes every response here, whichever driver made the request. */
const responseChannel = "undici:request:headers";
const Exchange = z.object({
  request: z.object({ origin: z.coerce.string(), method: z.string(), path: z.string() }),
  response: z.object({ statusCode: z.int() }),
});

const maxCauseChars = 600;

export function createStepRunner(trial: DeployedTrial, print: (line: string) => void): RunStep {
  return async (name, functions, run) => {
    const startedAt = performance.now();
    const printResult = (result: string) => {
      const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
      print(`${result.padEnd(6)} ${seconds.padStart(6)} s  ${name}`);
    };
    let suspects: readonly string[] = functions;
    const onResponse = (message: unknown) => {
      const { request, response } = Exchange.parse(message);
      if (!request.origin.startsWith(trial.url)) return;
      const path = parsePathSegments(new URL(request.path, trial.url).pathname);
      const match = findRoute(request.method, path ?? []);
      suspects = response.statusCode >= 500 && match.found === "route" ? [match.route.name] : functions;
    };
    subscribe(responseChannel, onResponse);
    try {
      const result = await run();
      printResult("ok");
      return result;
    } catch (error) {
      printResult("FAILED");
      const { message, cause } = asError(error);
      const reason = cause === undefined ? message : `${message} (${asError(cause).message})`;
      const lines = [
        `The step "${name}" failed: ${reason.replaceAll(/\s+/gu, " ").slice(0, maxCauseChars)}`,
        ...suspects.map((one) => `  Function ${one}, log group ${trial.findLogGroup(one)}`),
        "  Read a log with: aws logs tail LOG_GROUP --since 1h",
      ];
      throw new StepFailure(lines.join("\n"), { cause: error });
    } finally {
      unsubscribe(responseChannel, onResponse);
    }
  };
}
