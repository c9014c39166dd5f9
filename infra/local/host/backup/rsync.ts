import { spawnSync } from "node:child_process";
import { isAbsolute } from "node:path";
import { errorCodeOf, StartFailure } from "../../errors.ts";

/** Nobody answers a prompt at night, so a copy by hand must not succeed through one either. */
const remoteShell = "ssh -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=60";

/** The first lines name the cause, and a full disk adds one for each file. */
const maxReasonLength = 600;

export const isRemote = (destination: string): boolean => /^\w[\w.@-]*:[^:]/u.test(destination);

export function assertDestination(destination: string): void {
  // rsync expands wildcards in a remote path even when it protects its arguments.
  const hasWildcard = /[*?[\\\p{Cc}]/u.test(destination);
  if (!hasWildcard && (isRemote(destination) || isAbsolute(destination))) return;
  throw new StartFailure(
    `the copy's destination is "${destination}": it must be USER@HOST:FOLDER or a folder's full path, without * ? [ or \\`,
  );
}

/** Throws `StartFailure` with rsync's own reason. */
export function runRsync(options: readonly string[], from: string, to: string): void {
  // Only where the remote shell would interpret the path, because without this option a leading `~` expands.
  const needsProtection = [from, to].some((path) => isRemote(path) && /[^\w.@:/~-]/u.test(path));
  const args = [...options, ...(needsProtection ? ["--protect-args"] : []), "--", from, to];
  const env = { RSYNC_RSH: remoteShell, ...process.env };

  const { status, signal, stderr, error } = spawnSync("rsync", args, { env, encoding: "utf8" });
  if (status === 0) return;
  if (errorCodeOf(error) === "ENOENT") throw new StartFailure("rsync is not installed: run sudo apt install rsync");
  if (error && !stderr) throw error;

  const reason = stderr.trim().replaceAll(/\s+/gu, " ");
  const shown = reason.length > maxReasonLength ? `${reason.slice(0, maxReasonLength)}…` : reason;
  throw new StartFailure(`rsync ended with ${status ?? signal}: ${shown}`);
}
