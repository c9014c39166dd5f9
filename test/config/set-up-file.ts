/*
 * Vitest loads a setup file again for each test file, but its imports only once for each worker.
 */

import "./resolve-once.ts";
import "./route-output.ts";
import { afterAll, vi } from "vitest";

// Files share a worker process, so each leaves its environment and globals as it found them.
const originalEnv = { ...process.env };

afterAll(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  for (const name of Object.keys(process.env)) if (!(name in originalEnv)) Reflect.deleteProperty(process.env, name);
  Object.assign(process.env, originalEnv);
});
