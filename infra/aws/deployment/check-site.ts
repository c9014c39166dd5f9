import { manifest, type FunctionSpec } from "#functions/manifest.ts";
import { expandRoutes } from "#infra/routing/routes.ts";
import { asError } from "./preflight-issue.ts";

/** A GET request, and the function that should answer it. */
type Probe = { readonly name: string; readonly path: string };

const healthPath = "/healthz";

/** API Gateway itself gives up after 30 seconds. */
const timeoutMs = 35_000;

/** The health check, a path that only `$default` matches, and one page of each function. */
export function listProbes(): readonly Probe[] {
  return Object.entries<FunctionSpec>(manifest).flatMap(([name, spec]) => {
    const paths = expandRoutes(spec)
      .filter(({ method }) => method !== "POST")
      .map(({ path }) => path);
    const page = paths.find((path) => !path.includes("{")) ?? paths[0];
    return paths
      .filter((path) => [page, healthPath, "/{path+}"].includes(path))
      .map((path) => ({ name, path: path.replaceAll(/\{.+?\}/gu, "deployment-check") }));
  });
}

/**
 * Requests every probe and describes those that fail. Nobody is signed in and the ids are made up, so a redirect or a
 * 4xx shows that the function loads and runs.
 */
export async function checkSite(endpoint: string): Promise<readonly string[]> {
  const failures: string[] = [];
  // One at a time, because a new account runs only ten functions at once.
  for (const probe of listProbes()) {
    // A failure is tried once more, because a new route or permission may not be in force at the first request.
    const failure = (await findFailure(endpoint, probe)) && (await findFailure(endpoint, probe));
    if (failure) failures.push(`GET ${probe.path} (${probe.name}) ${failure}`);
  }
  return failures;
}

async function findFailure(endpoint: string, { path }: Probe): Promise<string | undefined> {
  try {
    const { status, headers, body } = await fetch(new URL(path, endpoint), {
      redirect: "manual",
      signal: AbortSignal.timeout(timeoutMs),
    });
    await body?.cancel();

    const isWorking = path === healthPath ? status === 200 : status < 500;
    if (isWorking) return undefined;

    const requestId = headers.get("apigw-requestid") ?? "unknown";
    return `answered ${status}. Runbook entry ServerErrors: find apiRequestId ${requestId} in the function's log, or else read "failure" in the access log.`;
  } catch (error) {
    const { message } = asError(asError(error).cause ?? error);
    return `got no answer (${message}). Check this machine's connection to ${endpoint}.`;
  }
}
