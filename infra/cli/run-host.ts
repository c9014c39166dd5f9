import { isEnvironmentError, describeError } from "#infra/local/errors.ts";
import { adviseSystemId, assertOwnData } from "#infra/local/host/data-folder/system-id.ts";
import { routeUncaughtErrors } from "#infra/local/host/functions/guard-process.ts";
import { startHost, type Host } from "#infra/local/host/host.ts";
import { readPort } from "#infra/local/host/settings.ts";
import type { UnfinishedDemo } from "#infra/scenarios/demo/scenarios.ts";
import {
  appointAdministrator,
  demoStartMs,
  finishDemo,
  loadBaseRegistry,
  loadDemoProvince,
  loadDemoRegistry,
} from "#infra/scenarios/demo/start-demo.ts";

const shutdownTimeoutSeconds = 8;

/** Runs the embedded host, configured from the environment, until a stop signal or a fatal error. */
export async function runHost(): Promise<void> {
  let isShuttingDown = false;
  let starting: Promise<Host> | undefined;

  const shutDown = (code: number) => {
    if (isShuttingDown) return;
    isShuttingDown = true;
    process.exitCode = code;
    const stop = () => process.exit(code);
    setTimeout(stop, shutdownTimeoutSeconds * 1000).unref();
    // Let a start in progress finish, because only the started host can be closed.
    void Promise.resolve(starting)
      .then((host) => host?.close())
      .then(stop, stop);
  };
  const onFatalError = (error: unknown) => {
    if (!isShuttingDown) console.error(`suy-ton: ${describeError(error)}`);
    // An unexpected error is a bug, so print its stack too.
    if (!isShuttingDown && !isEnvironmentError(error)) console.error(error);
    shutDown(1);
  };
  for (const signal of ["SIGTERM", "SIGINT", "SIGHUP"] as const) {
    process.on(signal, () => {
      // Operators and log rotation send a service SIGHUP, and systemd restarts none that it ends.
      if (signal === "SIGHUP" && isServer()) console.error("suy-ton: SIGHUP ignored; restart to load new settings");
      else shutDown(0);
    });
  }
  routeUncaughtErrors(onFatalError);
  // The data folder holds emailed links, tokens and keys, so only this user may read it.
  process.umask(0o077);
  // The parent may close the pipe after reading the first line; keep running.
  for (const output of [process.stdout, process.stderr]) output.on("error", () => undefined);

  try {
    const dataDir = process.env["DATA_DIR"] ?? ".local";
    const port = readPort(process.env);
    assertOwnData(dataDir, process.env);
    const serverMode = await loadServerMode(dataDir, port);
    const clockStart = serverMode || process.env["DEMO"] === "0" ? {} : { clockStart: demoStartMs };
    starting = startHost({ dataDir, port, serverMode, onFatalError, ...clockStart });
    // Loaded meanwhile, so that the host never answers a visitor without the tour.
    const [host] = await Promise.all([starting, "clockStart" in clockStart && loadTour()]);
    const played = Promise.withResolvers<undefined>();
    const demo = host.demo ? await openDemo(host, played.promise) : undefined;
    await loadBaseRegistry(host);
    if (host.demo) {
      await loadDemoRegistry(host);
      await loadDemoProvince(host);
    }
    await appointAdministrator(host, process.env["ADMIN_EMAIL"]);
    if (serverMode) printSystemIdAdvice(dataDir);
    // Seed before printing `ready`, so that the first page shows data.
    if (demo) await finishDemo(host, demo, () => isShuttingDown);
    played.resolve(undefined);
    const lines = [`ready ${host.url}`, serverMode ? `site  ${serverMode.publicUrl}` : `mail  ${host.url}/_local/mail`];
    if (host.demo && host.mailbox) lines.push(`tour  ${host.url}/_local/tour`);
    console.log(lines.join("\n"));
  } catch (error) {
    onFatalError(error);
  }
}

function printSystemIdAdvice(dataDir: string): void {
  const advice = adviseSystemId(dataDir, process.env);
  if (advice !== undefined) console.error(`suy-ton: ${advice}`);
}

const loadTour = () =>
  Promise.all([import("#infra/scenarios/demo/scenarios.ts"), import("#infra/scenarios/tour/tour.ts")]);

/** Serves the tour. Returns the demonstration that is still to be played, and says where to watch it. */
async function openDemo(host: Host, played: Promise<void>): Promise<UnfinishedDemo | undefined> {
  const [{ findUnfinishedDemo }, { createTour }] = await loadTour();
  const demo = await findUnfinishedDemo(host);
  // The tour reads the local mailbox, which an external SES endpoint replaces.
  if (host.mailbox) host.extend(createTour(host, demo && { listScenes: demo.listScenes, played }));
  if (!demo) return undefined;
  if (!host.mailbox) {
    console.error("suy-ton: the demonstration is not played, because its people cannot read an external SES's emails");
    return undefined;
  }
  // On stderr, because callers wait for `ready` as the first line of stdout.
  const doing = demo.wasBegun ? "continuing the unfinished demonstration" : "playing the demonstration, once";
  console.error(`suy-ton: open ${host.url} now; ${doing}`);
  return demo;
}

const isServer = () => (process.env["SMTP_URL"] ?? "") !== "";

async function loadServerMode(dataDir: string, port: number) {
  if (!isServer()) return undefined;
  const { prepareServerMode } = await import("#infra/local/host/server/server-mode.ts");
  return prepareServerMode(process.env, { dataDir, port });
}
