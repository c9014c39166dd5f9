import { setTimeout as pause } from "node:timers/promises";
import { StartFailure } from "#infra/local/errors.ts";
import { type Machine, paths, runOrThrow } from "./machine.ts";
import { findStartedSystemId } from "./system-state.ts";

const pollMs = 1000;
const requestTimeoutMs = 30_000;
/** A start may have to migrate ten years of data. */
const startTimeoutMinutes = 15;

export async function createUser(machine: Machine): Promise<void> {
  const { isOk: exists } = await machine.run("id", "suy-ton");
  if (!exists) {
    const options = ["--system", "--user-group", "--home-dir", paths.home, "--shell", "/usr/sbin/nologin"];
    await runOrThrow(machine, "useradd", ...options, "suy-ton");
  }
  // A restore needs this folder before systemd has created it.
  await runOrThrow(machine, "install", "-d", "-o", "suy-ton", "-g", "suy-ton", "-m", "700", paths.home);
}

/** Restarts a running server too, because its settings may have been edited. Returns the system's id. */
export async function startService(machine: Machine, port: number): Promise<string> {
  machine.print("Starting the server …");
  await runOrThrow(machine, "systemctl", "enable", "suy-ton");
  await runOrThrow(machine, "systemctl", "restart", "suy-ton");

  const deadline = AbortSignal.timeout(startTimeoutMinutes * 60_000);
  let clockDoubts = 0;
  while (!deadline.aborted) {
    const health = await probeHealth(port);
    const { isOk: isActive } = await machine.run("systemctl", "is-active", "suy-ton");
    if (!isActive) throw await buildStartFailure(machine, "did not start");
    if (health === "wrong-clock") clockDoubts++;
    // A request that arrives during the checks of a normal start can get this answer once.
    if (clockDoubts > 1) throw await buildStartFailure(machine, "doubts this machine's clock");

    const id = findStartedSystemId(machine);
    if (health === "up" && id !== undefined) return id;
    await pause(pollMs);
  }
  throw await buildStartFailure(machine, `has not answered in ${startTimeoutMinutes} minutes`);
}

async function probeHealth(port: number): Promise<"down" | "up" | "wrong-clock"> {
  try {
    const response = await fetch(`http://127.0.0.1:${port}/healthz`, { signal: AbortSignal.timeout(requestTimeoutMs) });
    if ((await response.text()).includes('"clock-wrong"')) return "wrong-clock";
    return response.ok ? "up" : "down";
  } catch {
    // The server is not listening yet. If it never does, its log says why.
    return "down";
  }
}

async function buildStartFailure(machine: Machine, problem: string): Promise<StartFailure> {
  const { output } = await machine.run("journalctl", "--unit=suy-ton", "--lines=15", "--output=cat", "--no-pager");
  return new StartFailure(`the server ${problem}. Do what its log says, and run setup again:\n${output}`);
}

/** Returns what the operator must do. */
export async function reloadCaddy(machine: Machine): Promise<string[]> {
  const { isOk, output } = await machine.run("systemctl", "reload-or-restart", "caddy");
  if (isOk) return [];
  return [
    `Caddy did not load ${paths.caddyfile}. Read "sudo journalctl -u caddy", and check that no other web server uses ports 80 and 443.\n${output}`,
  ];
}
