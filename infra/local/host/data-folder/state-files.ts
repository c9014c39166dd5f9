import { randomBytes } from "node:crypto";
import { closeSync, fsyncSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import * as z from "zod";
import { errorCodeOf, StartFailure } from "../../errors.ts";
import { renameWithRetries } from "./rename-with-retries.ts";

/** Reads a small text file in UTF-8 or UTF-16. Returns `undefined` if it does not exist. */
export function readTextFile(path: string): string | undefined {
  try {
    return legacyHookDecode(readFileSync(path));
  } catch (error) {
    if (errorCodeOf(error) === "ENOENT") return undefined;
    throw error;
  }
}

/**
 * Replaces a small text file atomically, with owner-only permissions. A crash leaves the old text or the new, never a
 * part.
 */
export function writeFileAtomically(path: string, text: string): void {
  const tempPath = `${path}.draft`;
  const file = openSync(tempPath, "w", 0o600);
  try {
    // On a full disk, `writeSync` can write a part and report no error.
    writeFileSync(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  // A running host calls this too, and must not pause for long.
  renameWithRetries(tempPath, path, 500);
}

/** Returns the secret from which a data folder's access keys are derived, creating it at the first start. */
export function loadOrCreateSecret(folder: string): string {
  const path = join(folder, "secret.txt");
  const saved = readTextFile(path)?.trim();
  if (saved === undefined) {
    const secret = randomBytes(32).toString("hex");
    writeFileAtomically(path, secret);
    return secret;
  }
  if (!/^[0-9a-f]{64}$/.test(saved)) {
    throw new StartFailure(`${path} is corrupt: restore it, or delete it, which voids every presigned address`);
  }
  return saved;
}

const Ports = z.record(z.string(), z.int().min(1).max(65535));

/** Starts a server on its previous port, or on a free one if that is taken or reserved. */
type StartOnSavedPort = <Server extends { readonly url: string }>(
  name: string,
  start: (port: number) => Promise<Server>,
) => Promise<Server>;

/** Returns a starter that stores each server's port in the data folder, so that URLs stay valid after a restart. */
export function withSavedPorts(folder: string): StartOnSavedPort {
  const path = join(folder, "ports.json");
  const saved = readPorts(path);

  return async (name, start) => {
    const port = saved[name] ?? 0;
    const started = await start(port).catch((error: unknown) => {
      const causes = [error, error instanceof Error ? error.cause : undefined];
      // Windows reserves ranges of ports, which can differ after each restart, and then gives EACCES.
      const isPortLost = causes.some((cause) => ["EADDRINUSE", "EACCES"].includes(errorCodeOf(cause) ?? ""));
      if (port === 0 || !isPortLost) throw error;
      return start(0);
    });
    const boundPort = Number(new URL(started.url).port);
    if (boundPort !== port) {
      saved[name] = boundPort;
      writeFileAtomically(path, JSON.stringify(saved));
    }
    return started;
  };
}

/** An unreadable file is ignored: the servers just get new ports. */
function readPorts(path: string): Record<string, number> {
  try {
    return Ports.parse(JSON.parse(readTextFile(path) ?? "{}"));
  } catch {
    return {};
  }
}
